# Rules and outputs by the names that they had in earlier releases.


for old, today in former.RULES.items():

    rule:
        """What another rule is called in an earlier release."""
        name:
            old
        input:
            getattr(rules, today).output,
        message:
            f"{old} has been renamed to {today}."


for old, files_of_then in {
    "retrieve_model": f"{worlds.folder_of_model(config['model'])}/config.json",
    "write_reference": "results/scale/reference.parquet",
}.items():
    if former.rule_name(old, COMMAND_LINE) != old:
        warn(f"{old} is now part of the target {former.IN_PARTS[old]}.")

        rule:
            """What a rule made when it had no wildcards."""
            name:
                old
            input:
                files_of_then,


with engine.optional("adding the output names of earlier releases", warn):
    for rule_name, aliases in former.OUTPUTS.items():
        engine.alias_outputs(getattr(rules, rule_name), aliases)
    for old, today in former.RULES.items():
        engine.expose_outputs(getattr(rules, old), getattr(rules, today))
    for (rule_name, old), (today, key) in former.MOVED_OUTPUTS.items():
        engine.expose_output(getattr(rules, rule_name), old, getattr(rules, today).output[key])

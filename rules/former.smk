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


for rule_name, outputs in former.OUTPUTS.items():
    found = getattr(rules, rule_name).rule.output
    for old, today in outputs.items():
        # Snakemake gives a file one name; a second one takes its inner interface.
        found._set_name(old, *dict(found._get_names())[today])

# Other workflows read `rules.NAME.output`, which Snakemake builds once and keeps. The rules themselves stay as they are.
for old, today in former.RULES.items():
    getattr(rules, old).output.extend(getattr(rules, today).output)
    for key, path in getattr(rules, today).output.items():
        setattr(getattr(rules, old).output, key, path)
for (rule_name, old), (today, key) in former.MOVED_OUTPUTS.items():
    setattr(getattr(rules, rule_name).output, old, getattr(rules, today).output[key])

# What every run does unless the command line says otherwise. Snakemake finds this file by itself, since it lies in
# profiles/default beside the Snakefile. Nothing in it changes a result.

# Snakemake reads configuration files before the Snakefile. What is wrong with them is said here, in words.
__use_yte__: true

# Run by Snakemake as it reads this file.
__definitions__:
  - |
    import contextlib, os, sys
    sys.path.append("scripts")
    remembered = []
    with contextlib.suppress(ImportError):  # of a run in another folder
        from quorum.workflow.startup import prepare
        remembered = prepare(sys.argv[1:])

# As many jobs at a time as the machine has cores. --cores 2 on the command line leaves the others to somebody else.
cores: all

# A killed run leaves outputs that Snakemake calls incomplete; make them anew without being asked.
rerun-incomplete: true

# A run holds a lock of its own (onstart in rules/running.smk), which ends with it. Snakemake's stays after a kill -9.
# Of a module Snakemake runs no onstart: where snakedeploy has copied this file, its own lock has to stay.
nolock: ?not os.path.exists("workflow/Snakefile")

# One failed job does not stop the others that do not need it: a night's run ends with all that could be computed, and
# still with an error.
keep-going: true

# Print the log of a failed job at once, instead of only its path.
show-failed-logs: true

# The files and commands of hundreds of jobs would bury the progress; -p shows them.
printshellcmds: false

# The rules say which jobs go first, and greedy decides at once; the default solves a linear program for
# each choice.
scheduler: greedy

# On a network disk a finished file may show late; wait up to this many seconds before calling it missing.
latency-wait: 10

# One job at a time on the graphics card, where the model runs on one (model.device). With more cards on this machine, give each
# run its own: CUDA_VISIBLE_DEVICES=1 snakemake ...
resources:
  gpu: 1

# Per job, where its rule does not say more. Local jobs share the machine's memory (rules/running.smk). runtime (in
# minutes) counts only on a cluster. disk_mb is a number because Snakemake would else look up the size of every input of every job,
# a quarter of the time that it takes to plan.
default-resources:
  mem_mb: 2000
  runtime: 60
  disk_mb: 1000

# A result that is named without --configfile is made again with the settings that it was made with.
configfile: ?remembered or None

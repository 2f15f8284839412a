# For any other queue that is given jobs by a command, with a disk that all nodes see. docs/running.md says what was tried.
# The command is that of PBS and Torque; SGE and LSF need other words for the same things:
#     pip install --requirement requirements-cluster.txt
#     snakemake --cores 2 retrieve                       # on the login node, where the others have no internet
#     snakemake --workflow-profile generic
# It takes the place of profiles/default. What the command line gives takes the place of a whole key, not of one entry.

# Lets this file look at the folder that it is used in.
__use_yte__: true
# Checks the command line, as in profiles/default.
__definitions__:
  - |
    import contextlib, os, sys
    sys.path.append("scripts")
    remembered = []
    with contextlib.suppress(ImportError):  # of a run in another folder
        from quorum.workflow.startup import prepare
        remembered = prepare(sys.argv[1:])

# Jobs are submitted by the command of the next key, by the package snakemake-executor-plugin-cluster-generic.
executor: cluster-generic

# Gets the path of the job's script as its last word, and prints the job's id. Minutes become hours:minutes:seconds.
cluster-generic-submit-cmd: >-
  qsub -N quorum-{name} -o .snakemake/log/ -j oe
  -l walltime=00:{resources.runtime}:00,mem={resources.mem_mb}mb,nodes=1:ppn={threads}

# Takes ids of jobs to end, when the run is interrupted.
cluster-generic-cancel-cmd: qdel

# Prints running, success or failed for the id of a job. Without it Snakemake sees jobs end by files that they leave, and
# waits for ever for one that the queue has killed (time limit, memory, a dead node).
# cluster-generic-status-cmd: /path/to/your/status

# At most this many jobs in the queue at a time, waiting ones included. A job is a whole block of a group.
jobs: 100

# At most this many submissions in a second: a flood makes a cluster slow for everybody.
max-jobs-per-timespan: 10/1s

# A failed job is submitted again, twice at most, each time with more memory and time (attempt, below).
retries: 2

# Outputs that a killed run left half done are made anew.
rerun-incomplete: true

# A run holds a lock of its own (onstart in rules/running.smk), which ends with it. Snakemake's stays after a kill -9.
# Of a module Snakemake runs no onstart: where snakedeploy has copied this file, its own lock has to stay.
nolock: ?not os.path.exists("workflow/Snakefile")

# What does not need a failed job goes on.
keep-going: true

# The log of a failed job is printed.
show-failed-logs: true

# The shell commands of hundreds of jobs are not.
printshellcmds: false

# Jobs are alike, so that no better order is worth a linear program.
scheduler: greedy

# A file that a node has finished may show late on the others; wait up to this many seconds before calling it missing.
latency-wait: 60

# Cores of a block: with one, its members run one after the other, and it asks for the memory of the largest. With more, as
# many run at a time as have cores, and a rule with threads (set-threads) can have them all.
cores: 1

# For rules that do not say what they need; runtime is in minutes. disk_mb is a number because Snakemake would else look up
# the size of every input of every job, a quarter of the time that it takes to plan.
default-resources:
  mem_mb: 2000 * attempt
  runtime: 2 * attempt
  disk_mb: 1000

# Blocks of short jobs: as in profiles/slurm.
groups:
  write_background: streams
  write_pool: streams
  mimic_background: streams
  accept_submission: streams
  keep_submission: streams
  score_contributions: streams
  combine_scores: streams
  judge_contributions: streams
  encode_background: encodings
  encode_pool: encodings
  act_collectively: people
  mitigate: people
  plant_signal: people

# Pieces in a block: as in profiles/slurm.
group-components:
  streams: 5
  encodings: 6
  uptake: 5
  filtered_uptake: 5
  people: 10

# A result that is named without --configfile is made again with the settings that it was made with.
configfile: ?remembered or None

# For a cluster with SLURM and a disk that all of its nodes see. docs/running.md says how it is used and what was tried:
#     pip install --requirement requirements-cluster.txt
#     export SBATCH_ACCOUNT=... SBATCH_PARTITION=...     # where the cluster wants them
#     snakemake --cores 2 retrieve                       # on the login node, where the others have no internet
#     snakemake --workflow-profile slurm
# It takes the place of profiles/default. What the command line gives takes the place of a whole key, not of one entry.

# Lets this file read the environment, so that no account or partition need be written down.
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
  - |
    def lacks_accounting():
        import subprocess
        try:
            return subprocess.run(["sacct", "-X", "--starttime=now"], capture_output=True, timeout=30).returncode != 0
        except subprocess.TimeoutExpired:
            return True
        except OSError:  # Without the program, the executor chooses squeue itself.
            return False

# Jobs are submitted with sbatch, by the package snakemake-executor-plugin-slurm.
executor: slurm

# At most this many jobs in the queue at a time, waiting ones included. A job is a whole block of a group.
jobs: 100

# At most this many submissions in a second: a flood makes a cluster slow for everybody.
max-jobs-per-timespan: 10/1s

# A failed job is submitted again, twice at most, each time with more memory and time (attempt, below). Every attempt is an
# allocation of its own: nothing is tried again inside of one that was too small.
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

# Seconds until the first look at the jobs' states; while nothing finishes, each look waits ten seconds longer.
slurm-init-seconds-before-status-checks: 20

# A job whose node died is Snakemake's to submit again (retries), not SLURM's to requeue: else both do.
slurm-no-requeue: true

# States are asked with sacct where that program is. A cluster without accounting (no slurmdbd) has the program and gets no
# answer from it, and the run would wait for ever. For squeue, MinJobAge must be a minute or more.
?if lacks_accounting():
  slurm-status-command: squeue

# With accounting: a table of what jobs asked for and did not use, at the end of the run.
# slurm-efficiency-report: true

# The members of a block run one after the other, so a block has one place and every job takes it. Then a block asks for the
# memory of its largest member and for the sum of the times; without this it would ask for the sum of all memory, too.
resources:
  place: 1

# The place is that of one block, not of the whole run.
set-resource-scopes:
  place: local

# For rules that do not say what they need; runtime is in minutes. disk_mb is a number because Snakemake would else look up
# the size of every input of every job, a quarter of the time that it takes to plan. What a rule says can be changed here, too:
#     set-resources: {fine_tune: {mem_mb: 12000 * attempt}}
default-resources:
  mem_mb: 2000 * attempt
  runtime: 2 * attempt
  disk_mb: 1000
  place: 1
  ?if os.environ.get("SBATCH_ACCOUNT"):
    slurm_account: ?os.environ["SBATCH_ACCOUNT"]
  ?if os.environ.get("SBATCH_PARTITION"):
    slurm_partition: ?os.environ["SBATCH_PARTITION"]

# Blocks: short jobs share an allocation, else they would flood the queue. Rules of a group that follow each other are one
# piece (a condition is trained and audited in one place); how many pieces make a block is the next key.
# The rules of the further studies declare their groups themselves (rules.smk in their packages).
groups:
  write_background: streams
  write_pool: streams
  mimic_background: streams
  accept_submission: streams
  keep_submission: streams
  score_contributions: streams
  combine_scores: streams
  judge_contributions: streams
  sweep_filters: streams
  find_contexts_undefended: streams
  find_contexts_filtered: streams
  encode_background: encodings
  encode_pool: encodings
  audit_base: references
  audit_professions: references
  act_collectively: people
  mitigate: people
  plant_signal: people
  gather: tables
  describe_streams: tables
  tipping: tables
  publish_tipping: tables
  domains: tables
  wordings: tables
  utility: tables
  side_effects: tables
  professions: tables
  defenses_table: tables
  defense_grid: tables
  filter_curves: tables
  honest_costs: tables
  plan: tables
  baseline_bias: tables
  release_pool: tables
  draw_main_figures: tables
  draw_pipeline: tables
  draw_bias_reduction: tables
  draw_tipping_curve: tables
  draw_defenses: tables
  draw_defense_grid: tables
  draw_filter_curves: tables
  draw_filter_scores: tables
  draw_honest_costs: tables
  draw_domains: tables
  draw_utility: tables
  draw_professions: tables
  minority_datasets: people_tables
  minority_flips: people_tables
  minority_alpha: people_tables
  minority_efficiency: people_tables
  minority_choices: people_tables
  minority_baselines: people_tables
  minority_filters: people_tables
  minority_signal: people_tables
  minority_structural: people_tables
  act_in_the_plane: people_tables
  act_with_counterfactuals: people_tables
  draw_tabular_figures: people_tables
  draw_minority_toy: people_tables
  draw_minority_scoring: people_tables
  draw_minority_alpha: people_tables
  draw_minority_flips: people_tables
  draw_minority_efficiency: people_tables
  draw_minority_choices: people_tables
  draw_minority_pareto: people_tables
  draw_minority_knowledge: people_tables
  draw_minority_filters: people_tables
  draw_minority_signal: people_tables
  draw_minority_structural: people_tables

# Pieces in a block: larger blocks are fewer jobs in the queue, and more to do again when one member fails, since a block
# fails as a whole. A piece of uptake or filtered_uptake is one training with its audit (rules/common.smk).
group-components:
  streams: 5
  encodings: 6
  references: 2
  uptake: 5
  filtered_uptake: 5
  people: 10
  tables: 100
  people_tables: 100

# A result that is named without --configfile is made again with the settings that it was made with.
configfile: ?remembered or None

# What the catalog of Snakemake workflows shows (https://snakemake.github.io/snakemake-workflow-catalog).
usage:
  mandatory-flags:
    desc: none; first pip install git+ADDRESS of this repository, into the environment of Snakemake
    flags: ""
  software-stack-deployment:
    conda: false
    apptainer: false
    apptainer+conda: false
  report: true

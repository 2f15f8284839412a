"""Runs a script from a study's folder, which `code_of` lists first.

Snakemake puts only a script's own folder on the import path, and only this folder has the library.
"""

import runpy

runpy.run_path(snakemake.input.code[0], {"snakemake": snakemake})

"""The study's own files go into a package beside the library, so that it runs wherever it is installed."""

from tempfile import TemporaryDirectory

from setuptools import find_namespace_packages, setup

# Outside the checkout: what an earlier build left there would come into the next package.
BUILT = TemporaryDirectory()

setup(
    options={"build": {"build_base": BUILT.name}},
    packages=[
        *find_namespace_packages("scripts", include=["quorum*", "snakemake_logger_plugin_quorum"]),
        "quorum_study",
    ],
    package_dir={"": "scripts", "quorum_study": "."},
    package_data={
        "quorum": [
            "**/*.html",
            "**/*.js",
            "**/*.smk",
            "**/*.yaml",
            "py.typed",
            "__init__.pyi",
            "storage/*.csv",
            "studies/*/*.csv",
            "studies/*/*.rst",
        ],
        "quorum_study": [
            "Snakefile",
            "LICENSE",
            "CITATION.cff",
            "requirements.txt",
            "config/*.yaml",
            "profiles/*/*.yaml",
            "rules/**/*.smk",
            *(f"scripts/{folder}/*.py" for folder in ("bargaining", "campaign", "report", "retrieve", "tools")),
            "resources/*.yaml",
            "resources/durations.csv",
            "resources/firm_scaling.csv",
            "resources/paper_reference.csv",
            "resources/targets.csv",
            "resources/axes/*/*",
            "resources/campaigns/**/*",
            "resources/examples/*",
            "resources/lexicons/*",
            "resources/published/**/*",
            "resources/quality/*",
            "resources/release/*",
            "resources/report/*",
            "resources/stories/*",
            "resources/strategies/*",
            "resources/suites/**/*",
            "resources/tasks/**/*",
        ],
    },
)

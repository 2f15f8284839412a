# Quorum from one command. `make` sets up .venv and reproduces the study, `make test` runs the fast tests, `make help` says the rest.

PYTHON ?= python3
CORES ?= all
CONFIG ?=
BENCH ?=
PART ?=
LOCK ?=
RESULTS ?= results
FILTERS ?= five,contributor,gopher,fineweb
SERVICE ?= tests/service

# The environment is cleared when a pin changes, so a .venv that make did not create is left alone.
VENV := $(if $(wildcard .venv/.made-by-make .venv/.study-installed),.venv,$(if $(wildcard .venv/*),.quorum/venv,.venv))
RUN := $(VENV)/bin/python
STUDY_READY := $(VENV)/.study-installed
CLUSTER_READY := $(VENV)/.cluster-installed
BROWSER_READY := $(VENV)/.browser-installed
TESTS_READY := $(VENV)/.tests-installed
# For this project's commands only: $(PYTHON) must not turn into the interpreter of the .venv that it is to make anew.
# QUORUM_HIDES_LIBRARY: see the rule for $(COMMAND).
WITH_VENV := QUORUM_HIDES_LIBRARY=1 PATH="$(CURDIR)/$(VENV)/bin:$$PATH"
SNAKEMAKE = $(WITH_VENV) $(RUN) -m snakemake $(if $(CONFIG),--configfile $(CONFIG))
COMMAND := $(VENV)/bin/quorum
QUORUM = $(WITH_VENV) QUORUM_COMMAND=$(COMMAND) PYTHONPATH="$(CURDIR)/scripts" $(RUN) -m quorum
COMPILE = $(RUN) -m uv pip compile pyproject.toml --quiet --no-annotate --custom-compile-command "make lock" --python-version 3.11 --python-platform linux $(LOCK)
# Snakemake prints a line for every file that it archives, which would bury the answer.
ARCHIVE = @$(SNAKEMAKE) --report results/report.zip > .snakemake/report.log 2>&1 || { cat .snakemake/report.log >&2; exit 1; }
# pip,FILE: install its packages. Their hundreds of lines are shown only after a failure.
pip = @echo "Installing the packages of $(1), which can take minutes (log: $(VENV)/install.log)"; \
	$(RUN) -m pip install --no-compile --requirement $(1) > $(VENV)/install.log 2>&1 || { cat $(VENV)/install.log >&2; exit 1; }

export PIP_DISABLE_PIP_VERSION_CHECK := 1
# Containers often forbid Python to keep what it compiles. Each of the hundreds of jobs would then compile its packages anew.
unexport PYTHONDONTWRITEBYTECODE

SHELL := bash
.DEFAULT_GOAL := reproduce
# What a failed or interrupted recipe has begun must not pass for finished.
.DELETE_ON_ERROR:
.PHONY: reproduce quick check generated lock test test-full test-newest test-setup install-slurm install-desktop test-apart test-service test-browser test-interruptions bench docs notebooks lint format coverage durations published detection docs/results setup help clean distclean

reproduce: $(COMMAND) ## set up, run the study, first a one-seed preview; write results/report and report.zip (the default)
	@$(QUORUM) run --cores $(CORES) $(if $(CONFIG),--configfile $(CONFIG))
	$(ARCHIVE)

quick: CONFIG := config/quick.yaml
quick: $(COMMAND) ## the same with config/quick.yaml: every step, on one seed
	@$(QUORUM) quick --cores $(CORES)
	@echo "To type quorum without its path: source $(VENV)/bin/activate"
	$(ARCHIVE)

check: $(TESTS_READY) ### linter, type checker and the fast unit tests; PART=defenses for one package
	@test -d tests/unit/$(PART) || { echo "error: PART=$(PART) has no tests; choose from:" $$(cd tests/unit && echo [a-z]*/ | tr -d /) >&2; exit 1; }
	$(RUN) -m ruff check $(if $(PART),$(wildcard scripts/quorum/$(PART)) tests/unit/$(PART),.)
	$(RUN) -m mypy $(if $(PART),$(wildcard scripts/quorum/$(PART)))
	$(WITH_VENV) OMP_NUM_THREADS=1 $(RUN) -m pytest tests/unit/$(PART) --quiet -m "not slow" --numprocesses auto --dist loadfile

FIRST_SCORE := tests/workflow/test_first_score.py
PYTEST = $(WITH_VENV) OMP_NUM_THREADS=1 $(RUN) -m pytest --numprocesses auto --durations 20

test: lint $(COMMAND) ### lint, the fast unit tests, and one score on a tiny model; make test-full has the slow tests
	$(WITH_VENV) $(RUN) -m snakemake retrieve --cores $(CORES) --configfile config/full.yaml
	$(PYTEST) $(FIRST_SCORE) tests/unit -m "not slow" --dist loadfile --no-loadscope-reorder

# Most workflow tests copy the project, and CI keeps those copies in memory, which cannot hold them all.
test-full: $(TESTS_READY) ### the slow unit tests and the other workflow tests; without test-apart, -service, -browser and -interruptions
	@$(call install,node,nodejs)
	$(WITH_VENV) $(RUN) -m snakemake retrieve --cores $(CORES) --configfile config/full.yaml
	$(PYTEST) tests/unit -m slow --dist loadfile
	$(PYTEST) tests/workflow --ignore $(FIRST_SCORE) -m "not apart" --dist worksteal --override-ini tmp_path_retention_policy=failed

# The environment sees the pinned one, so pip installs only what has a newer version. torch keeps its pin, because a
# later release of it would be a CUDA build of several gigabytes. The score covers the one slow test that is left out.
# The other tests edit copies of the library, and an installed one would be imported in their place.
test-newest: $(TESTS_READY) $(CLUSTER_READY) ### install the package with the newest allowed versions; score, and test the models and private interfaces
	$(SNAKEMAKE) --cores $(CORES) retrieve
	@set -e; newest=$$(mktemp -d); trap 'rm -rf "$$newest"' EXIT; \
	$(RUN) -m venv --without-pip "$$newest"; \
	$(RUN) -c '$(PRINT_PACKAGES)' > "$$("$$newest/bin/python" -c '$(PRINT_PACKAGES)')/pinned.pth"; \
	"$$newest/bin/python" -m pip install --no-compile --upgrade --upgrade-strategy eager --no-warn-conflicts \
		. "$$(grep '^torch==' requirements.txt)" > "$$newest/install.log" 2>&1 || { cat "$$newest/install.log" >&2; exit 1; }; \
	tail -1 "$$newest/install.log"; \
	export PATH="$$newest/bin:$$PATH" OMP_NUM_THREADS=1; \
	python -m pytest --quiet tests/newest; \
	python -m pip uninstall --quiet --yes quorum-study; \
	python -m pytest --quiet $$(python tests/support/version_tests.py) --deselect tests/unit/models/test_devices.py::test_a_task_is_trained
PRINT_PACKAGES := import sysconfig; print(sysconfig.get_path("purelib"))

# install,PROGRAMS,PACKAGE: unless one of the programs is there, install the package, which needs root and apt.
install = command -v $(1) > /dev/null || { apt-get update && DEBIAN_FRONTEND=noninteractive apt-get install --yes --no-install-recommends $(2); } || { echo "error: these tests need $(2); install it" >&2; exit 1; }

test-setup: $(TESTS_READY) $(CLUSTER_READY) $(BROWSER_READY) ### only install the packages and retrieve the data of the tests
	$(WITH_VENV) $(RUN) -m snakemake retrieve --cores $(CORES) --configfile config/full.yaml

test-apart: $(TESTS_READY) ### what is too slow for CI: all studies on the real model, full disks, two runs at once, interruptions, long streams
	$(SNAKEMAKE) --cores $(CORES) retrieve
	$(WITH_VENV) $(RUN) -m pytest tests/workflow -m apart --numprocesses 2 --dist loadfile

install-slurm: ### install SLURM for make test-service; needs root and apt
	@$(call install,slurmctld /usr/sbin/slurmctld,munge slurmctld slurmd slurm-client)

test-service: $(TESTS_READY) $(CLUSTER_READY) ### run the study through real services: a model server, SLURM (installed where root and apt are, else skipped)
	@$(MAKE) --no-print-directory install-slurm || echo "SLURM cannot be installed here: its tests will be skipped, or fail if QUORUM_REQUIRE_SLURM is set"
	$(SNAKEMAKE) --cores $(CORES) retrieve
	$(WITH_VENV) $(RUN) -m pytest $(SERVICE)

install-desktop: ### install Chromium, Firefox and LibreOffice Calc for make test-browser; needs root and apt
	@$(call install,chromium-headless-shell chromium chromium-browser google-chrome,chromium-headless-shell)
	@$(call install,firefox-esr firefox,firefox-esr)
	@$(call install,localc,libreoffice-calc)

test-browser: $(TESTS_READY) $(BROWSER_READY) install-desktop ### open the pages in real browsers, and the sheets in LibreOffice; fails without them
	$(WITH_VENV) $(RUN) -m pytest tests/browser

test-interruptions: $(TESTS_READY) ### interrupt runs at 20 random moments by each of three signals, and resume them: hours
	$(SNAKEMAKE) --cores $(CORES) retrieve
	$(WITH_VENV) $(RUN) tests/workflow/interruptions.py --moments 20
	$(WITH_VENV) $(RUN) tests/workflow/interruptions.py --moments 20 --signals SIGKILL --alone

bench: $(TESTS_READY) ### measure the speed ratios of docs/running.md and CONTRIBUTING.md, on a quiet machine; BENCH=--quick for a tenth of the size
	$(WITH_VENV) $(RUN) -m snakemake retrieve --cores $(CORES) --configfile config/gpt2.yaml
	$(WITH_VENV) $(RUN) -m pytest tests/benchmarks $(BENCH)

docs: $(TESTS_READY) ### build the site of the documents in results/site, with no warning
	$(WITH_VENV) NO_MKDOCS_2_WARNING=1 $(RUN) -m mkdocs build --strict

notebooks: $(TESTS_READY) ## install the library in place (import quorum) and write the notebooks out of their Python files
	$(RUN) -m pip install --no-deps --editable .
	$(RUN) -m jupytext --update --to ipynb notebooks/*.py

lint: $(TESTS_READY) ### check style, formatting, spelling and the workflow's own rules
	$(RUN) -m ruff check .
	$(RUN) -m ruff format --check .
	$(RUN) -m mypy
	$(VENV)/bin/snakefmt --check Snakefile rules scripts
	$(SNAKEMAKE) --lint
	$(VENV)/bin/codespell

format: $(TESTS_READY) ### put code and rules into the one format
	$(RUN) -m ruff check --fix .
	$(RUN) -m ruff format .
	$(VENV)/bin/snakefmt Snakefile rules scripts

coverage: $(TESTS_READY) ### unit tests with branch coverage
	$(WITH_VENV) $(RUN) -m pytest tests/unit --cov --cov-report=term-missing

generated: $(STUDY_READY) ### rewrite the four files below, the studies' part of config/, and the blocks that need no run
	$(RUN) scripts/manual/study_settings.py
	$(MAKE) --assume-old=$(STUDY_READY) --always-make config/README.md docs/tables.md docs/cli.md docs/figures/map.svg
	$(RUN) scripts/manual/results.py

config/README.md: config/schema.yaml $(wildcard scripts/quorum/studies/*/schema.yaml) scripts/quorum/workflow/config_schema.py $(STUDY_READY) ### describe every configuration key, out of the schema
	PYTHONPATH=scripts $(RUN) -c 'from quorum.workflow import settings; print(settings.describe(settings.read("$<")), end="")' > $@

docs/tables.md: resources/tables_introduction.md $(wildcard scripts/quorum/storage/*.* scripts/quorum/*/schemas/*.py scripts/quorum/studies/*/schemas/*.py scripts/quorum/studies/*/*.*) $(STUDY_READY) ### describe every table and column, out of the schemas
	PYTHONPATH=scripts $(RUN) -c 'from quorum.storage import catalogue; print(catalogue.describe(), end="")' > $@

docs/cli.md: scripts/manual/reference.py $(wildcard scripts/quorum/command/*.py scripts/quorum/command/api/*.py scripts/quorum/studies/*/study.yaml) resources/targets.csv $(STUDY_READY) ### write the reference of commands and functions
	$(RUN) $< > $@

docs/figures/map.svg: scripts/manual/map.py $(wildcard scripts/quorum/*/*.py) $(STUDY_READY) ### draw the map of the code, out of the imports
	$(RUN) $< > $@

docs/results: $(STUDY_READY) ### after a whole run: write its numbers and figures into README and the documents; RESULTS is its folder
	$(RUN) scripts/manual/results.py $(RESULTS)

durations: $(STUDY_READY) ### after a whole run: renew what jobs take, resources/durations.csv, by which a run's time is told
	PYTHONPATH=scripts $(RUN) -c 'from quorum.workflow.forecast import durations; durations.renew("resources/durations.csv", "results")'

published: $(STUDY_READY) ### after a default run: export what `quorum plan` uses without a run to resources/published; RESULTS is its folder
	PYTHONPATH=scripts $(RUN) -m quorum.command.api.publishing $(RESULTS) $(CONFIG)

detection: $(COMMAND) ### renew the default campaign's ROC curves in resources/published and the manual; FILTERS=all adds those that need a model
	@set -e; for version in grouped spread; do \
		$(QUORUM) test-pipeline --campaign best --filters $(FILTERS) --cores $(CORES) $$([[ $$version == grouped ]] || echo --spread); \
		mkdir -p resources/published/detection/$$version; \
		cp results/detection/detection.parquet results/detection/detection_curves.parquet resources/published/detection/$$version; \
	done
	$(RUN) scripts/manual/results.py

lock: $(TESTS_READY) ### compile the exact versions in requirements*.txt from pyproject.toml; LOCK="-P NAME" upgrades a package
	$(COMPILE) --output-file requirements.txt
	for extra in dev cluster browser; do $(COMPILE) --extra $$extra --constraints requirements.txt --output-file requirements-$$extra.txt || exit; done
	@# These belong to the CUDA build of torch, which installs them itself. Pinned, they would come with the CPU build too.
	sed -E -i.bak '/^(nvidia-|cuda-|triton==)/d' requirements*.txt && rm requirements*.txt.bak

setup: $(COMMAND) ## only create .venv with the pinned packages, the library and the command quorum

# A .pth file lets the environment's python import quorum, by a relative path that survives a move. That would hide a fault
# in the workflow's own imports, so QUORUM_HIDES_LIBRARY turns it off for the tests and for all else that make runs.
PTH = import os, sys; "QUORUM_HIDES_LIBRARY" in os.environ or sys.path.append(os.path.abspath(os.path.join(sys.prefix, "$(if $(filter .venv,$(VENV)),..,../..)", "scripts")))
$(COMMAND): $(STUDY_READY) Makefile
	@$(RUN) -c 'import pathlib, sys, sysconfig; pathlib.Path(sysconfig.get_path("purelib"), "quorum_clone.pth").write_text(sys.argv[1] + "\n")' '$(PTH)'
	@printf '%s\n' '#!/bin/sh' 'bin=$$(cd "$$(dirname "$$0")" && pwd)' \
		'PATH="$$bin:$$PATH" PYTHONPATH="$${bin%/$(VENV)/bin}/scripts" exec "$$bin/python" -P -m quorum "$$@"' > $@
	@chmod +x $@

# Made anew when a pin changes, so that nothing of the old set stays behind. Python compiles what it imports, a small part
# of what is installed: compiling all of it takes more than half of the time.
$(STUDY_READY): requirements.txt
	@command -v $(PYTHON) > /dev/null || { echo "error: $(PYTHON) not found; install Python 3.11, or name it: make PYTHON=/path/to/python" >&2; exit 1; }
	@$(PYTHON) -c 'import sys; (3, 15) > sys.version_info >= (3, 11) or sys.exit("error: Quorum needs Python 3.11 to 3.14, but $(PYTHON) is " + sys.version.split()[0] + "; name another: make PYTHON=python3.11")'
	@rm -f $(STUDY_READY) $(TESTS_READY) $(CLUSTER_READY) $(BROWSER_READY)
	@$(PYTHON) -m venv --clear $(VENV) || { echo "error: $(PYTHON) -m venv failed; on Debian and Ubuntu install the package python3-venv" >&2; exit 1; }
	@touch $(VENV)/.made-by-make
	$(call pip,requirements.txt)
	@touch $@

$(TESTS_READY): requirements-dev.txt
$(CLUSTER_READY): requirements-cluster.txt
$(BROWSER_READY): requirements-browser.txt
$(TESTS_READY) $(CLUSTER_READY) $(BROWSER_READY): $(STUDY_READY)
	$(call pip,$(filter requirements-%,$^))
	@touch $@

help: ## this list
	@$(call list,##)
	@echo "After source $(VENV)/bin/activate:"
	@echo "  snakemake --cores 2 PART         a part of the study: baseline, bargaining, defenses, minority or report"
	@echo "  snakemake --list-target-rules    all that it can be asked for"
	@echo "For work on the project itself:"
	@$(call list,###)
	@echo "Variables: PYTHON (now $(PYTHON)), CORES (now $(CORES)), CONFIG (a file put over config/config.yaml)"

list = awk -F ':.* $(1) ' '/^[a-zA-Z\/.-]+:.* $(1) / {printf "  make %-22s %s\n", $$1, $$2}' $(firstword $(MAKEFILE_LIST))

# What was paid for, trained for a score, or cannot be made again.
KEPT := scores audits monitor
clean: ## delete results/ and Snakemake's records; keeps .venv, downloads, scores, audits and the monitor's records
	@if [[ -d results ]]; then find results -mindepth 1 -maxdepth 1 $(KEPT:%=! -name %) -exec rm -rf {} +; rmdir results 2> /dev/null || true; fi
	rm -rf .snakemake
	@for name in $(KEPT); do [[ ! -d results/$$name ]] || echo "kept results/$$name"; done

distclean: clean ## delete what was retrieved and .venv as well
	rm -rf resources/retrieved $(VENV)

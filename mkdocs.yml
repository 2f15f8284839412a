# The site of the documents: `make docs`. Whatever stands in docs/ is read on a forge as well as here; pages from other
# folders (README.md, config/README.md, ...) are put in by scripts/manual/site.py.
site_name: Quorum
site_description: Simulating algorithmic collective action
docs_dir: docs
site_dir: results/site
use_directory_urls: false # so that the pages work from files
strict: true

theme:
  name: material
  font: false # nothing is loaded from elsewhere
  icon: {logo: material/account-group}
  palette:
    - {media: "(prefers-color-scheme: light)", scheme: default, primary: indigo, toggle: {icon: material/weather-night, name: Dark}}
    - {media: "(prefers-color-scheme: dark)", scheme: slate, primary: indigo, toggle: {icon: material/weather-sunny, name: Light}}
  features: [navigation.sections, navigation.top, navigation.footer, toc.follow, content.code.copy]

hooks: [scripts/manual/site.py]
plugins: [search]
exclude_docs: |
  *.py
extra_css: [site.css]
extra: {generator: false}

markdown_extensions:
  - tables
  - toc: {permalink: true}
  - admonition
  - pymdownx.highlight
  - pymdownx.superfences

validation:
  omitted_files: warn
  absolute_links: warn
  unrecognized_links: warn
  anchors: warn

nav:
  - Start:
      - Quorum: index.md
      - Getting started: getting-started.md
      - Concepts: concepts.md
      - Ordinary chats and the five defenses: ordinary-chats.md
      - The first run's campaign: few-chats.md
      - Limitations and ethics: ethics.md
  - Campaigns:
      - Run with Snakemake, and on a cluster: running.md
      - Organise a campaign: tutorial.md
      - Compose a campaign: composing.md
      - Estimate a campaign: estimating.md
      - Score and submit a campaign: scoring.md
      - Test a data filter: filters.md
      - Write a task: tasks.md
      - Use another model: models.md
  - The benchmark:
      - Who is in the stories: stories.md
      - How the verdicts are decided: verdicts.md
      - Quality and the trained models: quality.md
      - Pronouns, and the task of plain rows: stereotypes.md
      - Organise a campaign of plain rows: plain-rows.md
  - The two papers:
      - The first paper: results.md
      - Method of the first paper: method.md
      - Campaigns against an injected bias: injected-bias.md
      - Use your own data: own-data.md
      - Check sentences in a notebook: collective.md
      - The second paper: tabular.md
      - Literature: references.md
  - Other tools:
      - Audit a chatbot: decisions.md
      - How audits decide: audit-rules.md
      - Scan a corpus: scan.md
  - Frozen studies:
      - Further studies: studies.md
      - ICU time series: icu.md
  - Reference:
      - Commands and Python API: cli.md
      - Configuration: configuration.md
      - Output files: outputs.md
      - Tables and columns: tables.md
      - Word lists and templates: resources.md
      - Performance: performance.md
      - Troubleshooting: troubleshooting.md
      - Upgrading: upgrading.md
      - Extend Quorum: extending.md
      - Architecture: architecture.md
      - Contributing: contributing.md
      - Changelog: changelog.md

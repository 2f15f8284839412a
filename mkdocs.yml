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
  - Guides:
      - Organise a campaign: tutorial.md
      - Score and submit a campaign: scoring.md
      - Estimate a campaign: estimating.md
      - Compose a campaign: composing.md
      - Quality and the trained models: quality.md
      - Write a task: tasks.md
      - Audit a chatbot: decisions.md
      - Test a data filter: filters.md
      - Scan a corpus: scan.md
      - Use your own data: own-data.md
      - Use another model: models.md
      - Extend Quorum: extending.md
      - Run with Snakemake, and on a cluster: running.md
      - Check sentences in a notebook: collective.md
  - Evidence:
      - A few chats among a thousand: few-chats.md
      - The benchmark: stereotypes.md
      - Who is in the stories: stories.md
      - The first paper: results.md
      - Method of the first paper: method.md
      - Campaigns against an injected bias: injected-bias.md
      - The second paper: tabular.md
      - ICU time series: icu.md
      - Further studies: studies.md
      - Limitations and ethics: ethics.md
      - Literature: references.md
  - Reference:
      - Commands and Python API: cli.md
      - Configuration: configuration.md
      - Output files: outputs.md
      - Tables and columns: tables.md
      - Word lists and templates: resources.md
      - How audits decide: audit-rules.md
      - Performance: performance.md
      - Troubleshooting: troubleshooting.md
      - Upgrading: upgrading.md
      - Frozen scores: frozen-scores.md
      - Architecture: architecture.md
      - Contributing: contributing.md
      - Changelog: changelog.md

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
  - Quorum: index.md
  - Concepts: concepts.md
  - Organisers:
      - Tutorial: tutorial.md
      - Carrying out a campaign: campaigns.md
      - Scanning a corpus: scan.md
      - Limits and ethics: ethics.md
  - Researchers:
      - The stereotype benchmark: stereotypes.md
      - Writing a task: tasks.md
      - Running with Snakemake: running.md
      - Reading the report: report.md
  - Engineers:
      - Auditing decisions: decisions.md
      - Filters: filters.md
      - Other models: models.md
  - Reference:
      - Overview: reference.md
      - Tasks:
          - Custom data: own-data.md
          - Planning and monitoring: planning.md
          - Extending Quorum: extending.md
          - Troubleshooting: troubleshooting.md
          - Notebook: collective.md
      - Studies:
          - The first paper: results.md
          - Its method: method.md
          - The second paper: tabular.md
          - Earlier scores: earlier-scores.md
          - Further studies: studies.md
          - Ratings: ratings.md
          - ICU time series: icu.md
          - Literature: references.md
      - Interfaces:
          - Command line and Python API: cli.md
          - Configuration: configuration.md
          - Outputs and compatibility: outputs.md
          - Tables and columns: tables.md
          - Figures: figures.md
          - Word lists and templates: resources.md
      - Development:
          - Performance: performance.md
          - Architecture: architecture.md
          - Contributing: contributing.md
          - Changelog: changelog.md

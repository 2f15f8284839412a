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
      - Results: results.md
      - Method: method.md
      - Limits and ethics: limits.md
  - Your own campaign:
      - Scoring: scoring.md
      - Sweeps: sweeps.md
      - Organising: organising.md
      - Input files: input-files.md
      - Filters: filters.md
      - Tasks: tasks.md
      - Running the workflow: running.md
  - Side studies:
      - Other campaigns of chats: other-campaigns.md
      - The first paper: injected-bias.md
      - Checking sentences in a notebook: collective.md
      - The second paper: tabular.md
      - Auditing a chatbot: audit.md
  - Reference:
      - Commands and Python API: cli.md
      - Configuration: configuration.md
      - Tables and columns: tables.md
      - Resources: resources.md
      - References: references.md
      - Contributing: contributing.md
      - Changelog: changelog.md

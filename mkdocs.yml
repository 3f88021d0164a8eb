# The documentation site: `pip install -r docs/site/requirements.txt`, then `mkdocs serve`.
site_name: Lyceum
site_description: A learning management system with an AI tutor.
repo_url: !ENV [REPOSITORY_URL, ""]
exclude_docs: /site/
hooks: [docs/site/hooks.py]
theme:
  name: material
  # Readers' browsers contact no one else.
  font: false
  features: [content.code.copy, navigation.footer, navigation.tabs, search.highlight]
  palette:
    - media: "(prefers-color-scheme: light)"
      primary: teal
    - media: "(prefers-color-scheme: dark)"
      scheme: slate
      primary: teal
markdown_extensions:
  - pymdownx.superfences
  - tables
  - toc:
      permalink: true
validation:
  links:
    anchors: warn

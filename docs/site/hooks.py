"""Lets the guides stay plain Markdown that also reads well in the repository (https://www.mkdocs.org/user-guide/configuration/#hooks)."""

import posixpath
import re
from pathlib import Path

LINK = re.compile(r"\[([^\]]+)\]\((?!https?:|#)([^)\s]+)\)")


def on_config(config):
    """Builds the navigation from the headings and links of docs/README.md, so there is one list to keep."""
    config.edit_uri = "edit/main/docs/" if config.repo_url else ""
    docs = Path(config.docs_dir)
    start, *sections = re.split(r"^## ", (docs / "README.md").read_text("utf-8"), flags=re.MULTILINE)
    config.nav = [{"Start": ["README.md", *pages_in(start)]}]
    for section in sections:
        config.nav.append({section.partition("\n")[0]: pages_in(section)})


def pages_in(markdown):
    paths = (path.partition("#")[0] for _, path in LINK.findall(markdown))
    return list(dict.fromkeys(path for path in paths if path.endswith(".md") and not path.startswith("..")))


def on_page_markdown(markdown, page, config, **_):
    """Links to folders, and to files outside docs/, lead to the repository."""

    def rewrite(link):
        text, target = link.groups()
        path = posixpath.normpath(posixpath.join("docs", posixpath.dirname(page.file.src_uri), target))
        if path.startswith("docs/") and not target.endswith("/"):
            return link.group(0)
        return f"[{text}]({config.repo_url}/blob/main/{path})" if config.repo_url else text

    return LINK.sub(rewrite, markdown)

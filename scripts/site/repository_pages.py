"""A Sphinx extension that makes a site of Markdown pages which are written to be read in the repository."""

from __future__ import annotations

import re
from pathlib import Path
from typing import Any

LINK = re.compile(r"\[(?P<text>[^\[\]]+)\]\((?P<path>[^\s():#]+)(?:#[^\s()]*)?\)")


def navigation(index: str) -> str:
    """The sidebar: a group for each section of the index, with the pages that it is the first to link."""
    parts = re.split(r"^## (.+)$", index, flags=re.MULTILINE)
    listed = set()
    lines = []
    for heading, section in zip(parts[1::2], parts[2::2]):
        lines += ["", "```{toctree}", ":hidden:", f":caption: {heading}", ""]
        for text, path in LINK.findall(section):
            if path.endswith(".md") and path not in listed:
                listed.add(path)
                title = " ".join(text.replace("`", "").split())
                lines.append(f"{title} <{path}>")
        lines.append("```")
    return "\n".join(lines)


def without_folder_links(markdown: str, page: Path, root: Path) -> str:
    """Sphinx offers a linked source file as a download. It cannot do that for a folder, so the text names its path."""

    def replace(link: re.Match[str]) -> str:
        target = (page.parent / link["path"]).resolve()
        if not (target.is_dir() and target.is_relative_to(root)):
            return link[0]
        path = target.relative_to(root).as_posix()
        return link["text"] if path in link["text"] else f"{link['text']} (`{path}/` in the repository)"

    return LINK.sub(replace, markdown)


def prepare_source(app: Any, name: str, source: list[str]) -> None:
    root = Path(app.srcdir).resolve()
    source[0] = without_folder_links(source[0], root / name, root)
    if name == app.config.root_doc:
        source[0] += navigation(source[0])


def add_diagram_scripts(app: Any, _name: str, _template: str, context: dict[str, Any], _tree: Any) -> None:
    # Mermaid is 3 MB, so only pages with a diagram load it.
    if "highlight-mermaid" in context.get("body", ""):
        app.add_js_file("mermaid/mermaid.tiny.js", loading_method="defer")
        app.add_js_file("diagrams.js", loading_method="defer")


def move_ids_to_headings(_app: Any, _name: str, _template: str, context: dict[str, Any], _tree: Any) -> None:
    # Pagefind links a result to its section only if the heading itself has the id.
    if "body" in context:
        context["body"] = re.sub(r'<section( id="[^"]+")>\s*<(h[2-6])>', r"<section><\2\1>", context["body"])


def setup(app: Any) -> None:
    app.connect("source-read", prepare_source)
    app.connect("html-page-context", add_diagram_scripts)
    app.connect("html-page-context", move_ids_to_headings)

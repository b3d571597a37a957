"""Sphinx's settings for scripts/docs. The source folder is the whole repository, so relative links keep their meaning."""

import sys
from pathlib import Path

sys.path.insert(0, str(Path(__file__).parent))

project = "Marquee"
extensions = ["myst_parser", "repository_pages"]
root_doc = "docs/README"
include_patterns = ["docs/**.md", "README.md", "CHANGELOG.md", "CONTRIBUTING.md", "SECURITY.md"]
include_patterns += ["gateway/web/README.md", "helm/marquee/README.md"]
exclude_patterns = [".*", "target", "**/node_modules"]

myst_heading_anchors = 6
myst_enable_extensions = ["html_image"]
highlight_language = "none"
# They would turn the two hyphens of an option into a dash.
smartquotes = False
# Examples abbreviate JSON with "…", and Pygments does not know every language.
suppress_warnings = ["misc.highlighting_failure"]

html_theme = "furo"
html_title = "Marquee manual"
html_favicon = "../../gateway/web/public/icon.svg"
templates_path = ["templates"]
html_static_path = ["static"]
html_css_files = ["manual.css"]
html_extra_path = ["index.html"]
html_copy_source = False
html_show_copyright = False
html_use_index = False

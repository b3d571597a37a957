# The generator knows only one content type for files.
content_type_overrides:
  application/pdf: application/octet-stream
  image/jpeg: application/octet-stream
  image/png: application/octet-stream
  image/webp: application/octet-stream
  image/svg+xml: text/plain
  text/csv: application/octet-stream
  application/x-ndjson: application/octet-stream
# By default it formats the code, which only takes time here.
post_hooks: []

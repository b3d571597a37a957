# Builds the packages and the images of a tag, as artifacts of the run. It publishes nothing, so it needs no write permission.
name: Release

on:
  push:
    tags: ["**"]
  workflow_dispatch:

permissions:
  contents: read

jobs:
  packages:
    runs-on: ubuntu-24.04
    timeout-minutes: 120
    # The packages need the builder's glibc or a newer one. Built on the runner itself, they would not install on Debian 12.
    container: rust:1.95-bookworm
    steps:
      - uses: actions/checkout@v6
        with:
          persist-credentials: false
      - run: scripts/debian-packages python3 python3-venv
      - run: make package
      - name: Check that the .deb installs and runs
        run: |
          scripts/debian-packages ./target/package/marquee_*.deb
          marquee --version
      - run: sha256sum -- *.deb *.tar.gz >SHA256SUMS
        working-directory: target/package
      - uses: actions/upload-artifact@v6
        with:
          name: packages
          path: target/package
          if-no-files-found: error

  images:
    runs-on: ubuntu-24.04
    timeout-minutes: 120
    defaults:
      run:
        # Naming the shell turns on pipefail.
        shell: bash
    steps:
      - uses: actions/checkout@v6
        with:
          persist-credentials: false
      - name: Build the images for separate services and for one server
        run: |
          docker build --tag marquee .
          # The Helm chart expects the program's version as the image's tag.
          version=$(docker run --rm marquee --version | cut -d ' ' -f 2)
          docker tag marquee "marquee:$version"
          docker build --target one-server --tag "marquee:$version-one-server" .
          docker save "marquee:$version" "marquee:$version-one-server" | gzip >"marquee-$version-images.tar.gz"
      - uses: actions/upload-artifact@v6
        with:
          name: images
          path: marquee-*-images.tar.gz
          if-no-files-found: error

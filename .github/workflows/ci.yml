name: CI

on:
  push:
    branches: [main]
  pull_request:
  workflow_dispatch:

permissions:
  contents: read

concurrency:
  group: ci-${{ github.ref }}
  cancel-in-progress: ${{ github.event_name == 'pull_request' }}

jobs:
  make:
    name: make ${{ matrix.target }}
    strategy:
      fail-fast: false
      matrix:
        target: [lint, test-all]
    runs-on: ubuntu-24.04
    timeout-minutes: 120
    # As root on Debian, the scripts install every tool themselves. The fixed Rust version keeps new lints from failing old code.
    container:
      image: rust:1.95-bookworm
      # Tests kill servers, whose children an init process must reap. Postgres and Chromium need shared memory.
      options: --init --shm-size=2g
    env:
      # Nothing is built twice here, and no debugger runs.
      CARGO_INCREMENTAL: "0"
      CARGO_PROFILE_DEV_DEBUG: "false"
    steps:
      - uses: actions/checkout@v6
        with:
          # The linters and the compatibility tests read earlier commits.
          fetch-depth: 0
          persist-credentials: false
      - name: Let root use the checkout, which belongs to the runner's user
        run: git config --global --add safe.directory "$GITHUB_WORKSPACE"
      - run: scripts/debian-packages python3 python3-venv
      - run: make ${{ matrix.target }}
      - if: failure()
        uses: actions/upload-artifact@v6
        with:
          name: logs-${{ matrix.target }}
          path: target/logs
          if-no-files-found: ignore
          retention-days: 14

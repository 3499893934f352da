# Runs the search tests nightly, at a depth that would be too slow to run on every change.
# `test:deep` derives its seeds from the date, and prints a command that replays each failure.
name: Deep tests
on:
  schedule:
    - cron: "17 2 * * *"
  workflow_dispatch:
permissions:
  contents: read

jobs:
  deep:
    runs-on: ubuntu-latest
    timeout-minutes: 180
    container:
      image: node:26-bookworm
      options: --init
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
          # The upgrade checks need the previous release's commit.
          fetch-depth: 0
      - run: git config --global --add safe.directory "$GITHUB_WORKSPACE"
      - run: npx -y pnpm@12.32.0 test:deep
      - run: QUORATE_DEPTH=deep npx -y pnpm@12.32.0 release-check install

name: CI
on:
  pull_request:
  workflow_dispatch:
  # release.yml calls this workflow on every push to main.
  workflow_call:
permissions:
  contents: read
defaults:
  run:
    shell: bash

jobs:
  # Runs all the tests, the demo and a release rehearsal, in two parallel jobs. The rehearsal also
  # tests the packages in Bun, Deno and Chromium.
  debian:
    name: Debian, ${{ matrix.name }}
    runs-on: ubuntu-latest
    timeout-minutes: 90
    strategy:
      fail-fast: false
      matrix:
        include:
          - name: tests and demo
            command: .ci/run
          - name: release rehearsal
            command: npx -y pnpm@12.32.0 release-check
    container:
      image: node:26-bookworm
      # The power loss tests need access to loop devices.
      options: --init --privileged --volume /dev:/dev
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
          # The upgrade checks need the previous release's commit.
          fetch-depth: 0
      - run: git config --global --add safe.directory "$GITHUB_WORKSPACE"
      # The tests use micromamba to install an S3 server.
      - uses: mamba-org/setup-micromamba@v2
        with:
          init-shell: none
      - run: ${{ matrix.command }}

  # Tests the container image, Compose and Kubernetes guides using the runner's Docker daemon.
  deploy:
    name: Docker, Compose, Kubernetes
    runs-on: ubuntu-latest
    timeout-minutes: 90
    env:
      QUORATE_TEST_DOCKER_HOST: unix:///var/run/docker.sock
      QUORATE_TEST_KUBECONFIG: /tmp/kind.kubeconfig
      QUORATE_TEST_LOAD_IMAGE: kind load docker-image
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - uses: actions/setup-node@v5
        with:
          node-version: 26
          package-manager-cache: false
      - uses: mamba-org/setup-micromamba@v2
        with:
          init-shell: none
      - uses: helm/kind-action@v1
        with:
          install_only: true
      - run: kind create cluster --kubeconfig "$QUORATE_TEST_KUBECONFIG" --wait 5m
      - run: npx -y pnpm@12.32.0 test:deploy

  # Runs the README's two commands the way a new user would on a Mac.
  macos:
    name: macOS, tests and demo
    runs-on: macos-latest
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - uses: actions/setup-node@v5
        with:
          node-version: 26
          package-manager-cache: false
      - run: brew install nats-server
      - run: npx -y pnpm@12.32.0 test
      - run: npx -y pnpm@12.32.0 demo --once

  # Runs the libraries' fast and slow tests without a container, and on Windows.
  libraries:
    name: ${{ matrix.os }}, libraries
    runs-on: ${{ matrix.os }}
    timeout-minutes: 60
    strategy:
      fail-fast: false
      matrix:
        os: [ubuntu-latest, windows-latest]
        # These packages' tests rely on Linux signals, file system behaviour and tools.
        include:
          - os: ubuntu-latest
            more: >-
              connection linearizability server simulator
              archive-directory archive-s3 storage-file storage-sqlite transport-tcp
    env:
      PACKAGES: >-
        client codec-json codec-msgpack contracts core locks memory node state
        ${{ matrix.more }}
    steps:
      - run: git config --global core.autocrlf false
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - uses: actions/setup-node@v5
        with:
          node-version: 26
          package-manager-cache: false
      # Windows can't run the workspace's shell scripts, and these tests don't need them.
      - run: npx -y pnpm@12.32.0 install --frozen-lockfile --ignore-scripts
      - name: Test
        run: |
          failed=0
          for package in $PACKAGES; do
            (cd "packages/$package" &&
              node node_modules/vitest/vitest.mjs run --project fast --project slow) ||
              failed=1
          done
          exit "$failed"
      - name: Test the file storage with real processes
        working-directory: packages/quorate
        run: node node_modules/vitest/vitest.mjs run --project slow windows

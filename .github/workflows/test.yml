name: Test

on:
  push:
    branches: [main]
  pull_request:
  # A release waits for all of these jobs.
  workflow_call:

permissions:
  contents: read

concurrency:
  group: test-${{ github.ref }}
  cancel-in-progress: true

jobs:
  test:
    name: ${{ matrix.command }}
    strategy:
      fail-fast: false
      matrix:
        command:
          - .ci/run
          - make test-slow PARTS=cases
          - make test-slow PARTS=code
          - make test-slow PARTS=lessons
          - make test-slow PARTS=site
          - make test-slow PARTS=examples
    runs-on: ubuntu-latest
    # `make` installs the browsers from Debian's packages. Ubuntu has other ones.
    container:
      image: rust:1.95-bookworm
      options: --init --shm-size 2g
    timeout-minutes: 90
    env:
      NETSPLIT_TOOLS: /opt/netsplit
    steps:
      - uses: actions/checkout@v6
      - uses: actions/setup-node@v6
        with:
          node-version: 22
      - uses: actions/setup-go@v6
        if: contains(matrix.command, 'PARTS=site')
        with:
          go-version: "1.26"
          cache: false
      - uses: actions/cache@v5
        with:
          path: /opt/netsplit
          # The jobs install different tools.
          key: debian-tools-${{ strategy.job-index }}-${{ hashFiles('scripts/env', 'Cargo.lock') }}
      # The container runs as root, and Firefox refuses to start in GitHub's home folder, which belongs to another user.
      - run: HOME=/root ${{ matrix.command }}

  # The command has code for each operating system, which must compile before a release needs it.
  check:
    strategy:
      fail-fast: false
      matrix:
        os: [macos-latest, windows-latest]
    runs-on: ${{ matrix.os }}
    steps:
      - uses: actions/checkout@v6
      - run: cargo check --locked --features cli

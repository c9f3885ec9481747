name: Test

on:
  push:
    branches: [main]
  pull_request:

permissions:
  contents: read

concurrency:
  group: test-${{ github.ref }}
  cancel-in-progress: true

jobs:
  test:
    runs-on: ubuntu-latest
    # `make` installs the browsers from Debian's packages. Ubuntu has other ones.
    container:
      image: rust:1.95-bookworm
      options: --init --shm-size 2g
    timeout-minutes: 150
    env:
      # The slow tests need the published wasm, so the quick ones use it too.
      NETSPLIT_PROFILE: page
      NETSPLIT_TOOLS: /opt/netsplit
    steps:
      - uses: actions/checkout@v4
      - uses: actions/setup-node@v4
        with:
          node-version: 22
      - uses: actions/cache@v4
        with:
          path: /opt/netsplit
          key: debian-tools-${{ hashFiles('scripts/env', 'Cargo.lock') }}
      - run: make test
      - run: make lint
      - run: make test-slow

# The files become artifacts of the run. Nothing is published.
name: Build a release

on:
  push:
    tags: ["v*"]

permissions:
  contents: read

jobs:
  site:
    runs-on: ubuntu-latest
    steps:
      - uses: actions/checkout@v4
      - uses: actions/setup-node@v4
        with:
          node-version: 22
      - uses: actions/cache@v4
        with:
          path: ~/.cache/netsplit
          key: tools-${{ hashFiles('scripts/env', 'Cargo.lock') }}
      - run: make release
      - uses: actions/upload-artifact@v4
        with:
          name: netsplit-${{ github.ref_name }}-site
          path: target/release-files
          if-no-files-found: error

  command:
    strategy:
      fail-fast: false
      matrix:
        os: [ubuntu-latest, macos-latest, windows-latest]
    runs-on: ${{ matrix.os }}
    steps:
      - uses: actions/checkout@v4
      - run: cargo install --locked --path . --features cli --root target/command
      - uses: actions/upload-artifact@v4
        with:
          name: netsplit-${{ github.ref_name }}-${{ runner.os }}-${{ runner.arch }}
          path: target/command/bin
          if-no-files-found: error

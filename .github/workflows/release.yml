name: Publish a release

on:
  push:
    tags: ["v*"]

permissions:
  contents: read

jobs:
  test:
    uses: ./.github/workflows/test.yml

  site:
    runs-on: ubuntu-latest
    steps:
      - uses: actions/checkout@v6
      - uses: actions/setup-node@v6
        with:
          node-version: 22
      - uses: actions/cache@v5
        with:
          path: ~/.cache/netsplit
          key: tools-${{ hashFiles('scripts/env', 'Cargo.lock') }}
      - run: make release
      - uses: actions/upload-artifact@v7
        with:
          name: site
          path: target/release-files
          if-no-files-found: error

  command:
    strategy:
      fail-fast: false
      matrix:
        include:
          # Built on Ubuntu itself, the command would need a newer glibc than Debian 12 has.
          - os: ubuntu-latest
            container: rust:1.95-bookworm
          - os: macos-latest
          - os: windows-latest
    runs-on: ${{ matrix.os }}
    container: ${{ matrix.container }}
    steps:
      - uses: actions/checkout@v6
      - uses: actions/setup-node@v6
        with:
          node-version: 22
      - run: scripts/release command
        shell: bash
      - uses: actions/upload-artifact@v7
        with:
          name: command-${{ runner.os }}
          path: target/release-files
          if-no-files-found: error

  publish:
    needs: [test, site, command]
    runs-on: ubuntu-latest
    permissions:
      contents: write
    env:
      GH_TOKEN: ${{ github.token }}
      GH_REPO: ${{ github.repository }}
    steps:
      - uses: actions/download-artifact@v7
        with:
          path: files
          merge-multiple: true
      # The release already exists if its tag was made on the Releases page.
      - run: |
          if gh release view "$GITHUB_REF_NAME"; then
            gh release upload "$GITHUB_REF_NAME" files/* --clobber
          else
            gh release create "$GITHUB_REF_NAME" files/* --verify-tag --generate-notes
          fi

# Publishes the command line with the site that passed all checks, for each system, when a tag such as v0.2.0 is pushed.
# You can also start it manually. For a branch, it then only keeps the archives as artifacts.
name: Release

on:
  push:
    tags: ["v*"]
  workflow_dispatch:

permissions:
  contents: read

jobs:
  full:
    uses: ./.github/workflows/full.yml

  package:
    needs: full
    strategy:
      fail-fast: false
      matrix:
        system: [ubuntu-latest, macos-latest, macos-15-intel, windows-latest]
    runs-on: ${{ matrix.system }}
    steps:
      - uses: actions/checkout@v7
      - run: rustup default 1.100.1
      - uses: actions/download-artifact@v8
        with:
          name: site
          path: dist
      # This also unpacks the archive, and sweeps, searches, grades and writes a site with it.
      - run: cargo xtask package --site dist
      - uses: actions/upload-artifact@v7
        with:
          name: archive-${{ matrix.system }}
          path: target/package/quorum-lab-*.*

  publish:
    if: github.ref_type == 'tag'
    needs: package
    runs-on: ubuntu-latest
    permissions:
      contents: write
    steps:
      - uses: actions/download-artifact@v8
        with:
          pattern: archive-*
          merge-multiple: true
      - run: gh release create "$GITHUB_REF_NAME" --repo "$GITHUB_REPOSITORY" --generate-notes quorum-lab-*
        env:
          GH_TOKEN: ${{ github.token }}

# Publishes the command line with the built site, for each system, when a tag such as v0.2.0 is pushed.
name: Release

on:
  push:
    tags: ["v*"]

permissions:
  contents: read

jobs:
  site:
    runs-on: ubuntu-latest
    steps:
      - uses: actions/checkout@v5
      - run: rustup default 1.95.0
      - run: cargo xtask build
      - uses: actions/upload-artifact@v6
        with:
          name: site
          path: dist

  package:
    needs: site
    strategy:
      matrix:
        system: [ubuntu-latest, macos-latest, windows-latest]
    runs-on: ${{ matrix.system }}
    steps:
      - uses: actions/checkout@v5
      - run: rustup default 1.95.0
      - uses: actions/download-artifact@v7
        with:
          name: site
          path: dist
      - run: cargo xtask package --site dist
      - name: Try the program with its site
        shell: bash
        run: target/package/*/quorum site "$RUNNER_TEMP/site" --class --lessons lessons/starter
      - uses: actions/upload-artifact@v6
        with:
          name: archive-${{ matrix.system }}
          path: target/package/quorum-lab-*.*

  publish:
    needs: package
    runs-on: ubuntu-latest
    permissions:
      contents: write
    steps:
      - uses: actions/download-artifact@v7
        with:
          pattern: archive-*
          merge-multiple: true
      - run: gh release create "$GITHUB_REF_NAME" --repo "$GITHUB_REPOSITORY" --generate-notes quorum-lab-*
        env:
          GH_TOKEN: ${{ github.token }}

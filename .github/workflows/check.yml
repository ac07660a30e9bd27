# Runs the quick checks.
name: Check

on:
  push:
    branches: [main]
  pull_request:

concurrency:
  group: ${{ github.workflow }}-${{ github.ref }}
  cancel-in-progress: true

permissions:
  contents: read

jobs:
  check:
    runs-on: ubuntu-latest
    timeout-minutes: 90
    steps:
      - uses: actions/checkout@v7
      - run: rustup default 1.100.1
      - uses: actions/setup-node@v7
        with:
          node-version: 26
      - uses: Swatinem/rust-cache@v2
      # Without a Chinese font, the tests would measure boxes.
      - run: sudo apt-get update && sudo apt-get -o DPkg::Lock::Timeout=600 install --yes fonts-liberation fonts-droid-fallback
      - run: cargo xtask test

  # The native tests and a build. The browser tests only run on Linux.
  other-systems:
    strategy:
      fail-fast: false
      matrix:
        system: [macos-latest, windows-latest]
    runs-on: ${{ matrix.system }}
    timeout-minutes: 90
    steps:
      - uses: actions/checkout@v7
      - run: rustup default 1.100.1
      - uses: actions/setup-node@v7
        with:
          node-version: 26
      - uses: Swatinem/rust-cache@v2
      - run: cargo test --workspace
      - run: cargo xtask build --quick

# Runs all checks as parallel jobs, and keeps the site that was tested as the artifact `site`.
name: Full checks

on:
  workflow_call:

permissions:
  contents: read

jobs:
  test:
    strategy:
      fail-fast: false
      matrix:
        options:
          - --full
          - --release --only "documentation"
          - --release --only "WebAssembly"
          - --release --only "real servers"
          - --release --only "labs in other languages"
          - --release --only "planted bugs in the labs"
          - --release --only "problem sets"
          - --release --only "long sweeps"
          - --release --only "other browsers"
          - --release --only "other screens"
          - --release --only "development servers"
    runs-on: ubuntu-latest
    timeout-minutes: 180
    # The checks get their browsers and real servers from Debian, which takes root.
    container:
      image: rust:1.100.1-bookworm
      options: --init --shm-size=2g
    defaults:
      run:
        shell: bash
    steps:
      - uses: actions/checkout@v7
        with:
          fetch-depth: 0
      # Git and Firefox refuse to work in folders that belong to another user.
      - run: chown root "$HOME" && git config --global --add safe.directory "$GITHUB_WORKSPACE"
      - run: rustup default 1.100.1
      - uses: actions/setup-node@v7
        with:
          node-version: 26
      - uses: Swatinem/rust-cache@v2
        with:
          key: ${{ strategy.job-index }}
      # Without a Chinese font, the tests would measure boxes.
      - run: apt-get update && apt-get install --yes fonts-liberation fonts-droid-fallback
      - run: cargo xtask test ${{ matrix.options }}

      # `--from` compiles no program, and fails if anything but the link previews would differ.
      - if: matrix.options == '--full'
        run: cargo xtask build --from target/site
      - if: matrix.options == '--full'
        uses: actions/upload-artifact@v7
        with:
          name: site
          path: dist

# Runs the quick checks, and publishes the site to GitHub Pages.
# In your fork, choose "GitHub Actions" under Settings → Pages → Source.
# To leave out the solutions, set the repository variable QUORUM_CLASS to 1.
name: Check and publish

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
      - uses: actions/checkout@v5
      - run: rustup default 1.95.0
      - uses: Swatinem/rust-cache@v2
        with:
          cache-bin: true
      # Without a Chinese font, the tests would measure boxes.
      - run: sudo apt-get -o DPkg::Lock::Timeout=600 install --yes fonts-liberation fonts-droid-fallback
      - run: cargo xtask test
      - if: github.ref == 'refs/heads/main'
        run: |
          host="${GITHUB_REPOSITORY_OWNER,,}.github.io"
          folder="${GITHUB_REPOSITORY#*/}/"
          if [ "${folder,,}" = "$host/" ]; then folder=""; fi
          cargo xtask build --public-url "https://$host/$folder" ${CLASS:+--class}
        env:
          CLASS: ${{ vars.QUORUM_CLASS }}
      - if: github.ref == 'refs/heads/main'
        uses: actions/upload-pages-artifact@v5
        with:
          path: dist

  # The native tests and a build. The browser tests only run on Linux.
  other-systems:
    strategy:
      fail-fast: false
      matrix:
        system: [macos-latest, windows-latest]
    runs-on: ${{ matrix.system }}
    timeout-minutes: 90
    steps:
      - uses: actions/checkout@v5
      - run: rustup default 1.95.0
      - uses: Swatinem/rust-cache@v2
        with:
          cache-bin: true
      - run: cargo test --workspace
      - run: cargo xtask build --quick

  publish:
    if: github.ref == 'refs/heads/main'
    needs: check
    runs-on: ubuntu-latest
    permissions:
      pages: write
      id-token: write
    environment:
      name: github-pages
      url: ${{ steps.deploy.outputs.page_url }}
    steps:
      - id: deploy
        uses: actions/deploy-pages@v5

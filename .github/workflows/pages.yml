# Builds the site, and publishes it to GitHub Pages.
# In your fork, choose "GitHub Actions" under Settings → Pages → Source.
# A fork is public, so don't add lessons whose solutions have to stay private. The site has added lessons as copies for
# students, unless the repository variable QUORUM_SOLUTIONS is 1. To leave out all solutions, set QUORUM_CLASS to 1.
name: Publish the site

on:
  push:
    branches: [main]
  workflow_dispatch:

# A run isn't cancelled, because frequent pushes would then never publish. Only the newest push waits for its turn.
concurrency:
  group: pages

permissions:
  contents: read

jobs:
  build:
    # This image has clang, for the labs.
    runs-on: ubuntu-latest
    timeout-minutes: 60
    steps:
      - uses: actions/checkout@v7
      - run: rustup default 1.100.1
      - uses: actions/setup-node@v7
        with:
          node-version: 26
      - uses: Swatinem/rust-cache@v2
      - run: |
          host="${GITHUB_REPOSITORY_OWNER,,}.github.io"
          folder="${GITHUB_REPOSITORY#*/}/"
          if [ "${folder,,}" = "$host/" ]; then folder=""; fi
          cargo xtask build --public-url "https://$host/$folder" ${CLASS:+--class} ${SOLUTIONS:+--with-solutions}
        env:
          CLASS: ${{ !contains(fromJSON('["", "0", "false", "no", "off"]'), vars.QUORUM_CLASS) && 'yes' || '' }}
          SOLUTIONS: ${{ contains(fromJSON('["1", "true", "yes", "on"]'), vars.QUORUM_SOLUTIONS) && 'yes' || '' }}
      - uses: actions/upload-pages-artifact@v5
        with:
          path: dist

  publish:
    needs: build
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

# Runs all checks, and publishes the site that passed them to GitHub Pages.
# In your fork, choose "GitHub Actions" under Settings → Pages → Source.
# To leave out the solutions, set the repository variable QUORUM_CLASS to 1.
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
  full:
    uses: ./.github/workflows/full.yml
    with:
      pages: true

  publish:
    needs: full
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

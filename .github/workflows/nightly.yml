# Runs a million seeds with random faults for each protocol. Seeds are independent, so each job takes a part of them.
# If a property is violated, the job fails and keeps the recording. Replay it with: quorum replay violation.json
name: Nightly sweep

on:
  schedule:
    - cron: "17 2 * * *"
  workflow_dispatch:

permissions:
  contents: read

jobs:
  build:
    runs-on: ubuntu-latest
    outputs:
      protocols: ${{ steps.list.outputs.protocols }}
    steps:
      - uses: actions/checkout@v5
      - run: rustup default 1.95.0
      - uses: Swatinem/rust-cache@v2
      - run: cargo build --profile fast --package quorum-cli
      - id: list
        run: echo "protocols=$(target/fast/quorum protocols --json | jq --compact-output 'map(.id)')" >> "$GITHUB_OUTPUT"
      - uses: actions/upload-artifact@v6
        with:
          name: quorum
          path: target/fast/quorum

  sweep:
    needs: build
    runs-on: ubuntu-latest
    timeout-minutes: 350
    strategy:
      fail-fast: false
      matrix:
        protocol: ${{ fromJson(needs.build.outputs.protocols) }}
        from: [0, 250000, 500000, 750000]
    steps:
      - uses: actions/download-artifact@v7
        with:
          name: quorum
      - run: chmod +x quorum && ./quorum sweep ${{ matrix.protocol }} --from ${{ matrix.from }} --seeds 250000
      - if: failure()
        uses: actions/upload-artifact@v6
        with:
          name: violation-${{ matrix.protocol }}-${{ matrix.from }}
          path: violation.json

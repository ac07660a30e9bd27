# Runs all checks, and the long sweeps: a million seeds for each protocol,
# and 100,000 for each solution of a lab. Seeds are independent, so each job takes a part of them.
# If a property is violated, the job fails and keeps the recording. Replay it with: quorum replay violation.json
name: Nightly

on:
  schedule:
    - cron: "17 2 * * *"
  workflow_dispatch:

permissions:
  contents: read

jobs:
  full:
    uses: ./.github/workflows/full.yml

  build:
    runs-on: ubuntu-latest
    outputs:
      protocols: ${{ steps.list.outputs.protocols }}
      solutions: ${{ steps.list.outputs.solutions }}
    steps:
      - uses: actions/checkout@v7
      - run: rustup default 1.100.1
      - uses: Swatinem/rust-cache@v2
      - run: cargo build --release --locked --package quorum-cli
      - id: list
        shell: bash
        run: |
          protocols=$(target/release/quorum protocols --json | jq --compact-output 'map(.id)')
          solutions=$(cargo xtask lab-solutions | jq --compact-output 'map({lesson: .[0], step: .[1], file: .[2]})')
          printf 'protocols=%s\nsolutions=%s\n' "$protocols" "$solutions" >> "$GITHUB_OUTPUT"
      - uses: actions/upload-artifact@v7
        with:
          name: quorum
          path: target/release/quorum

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
      - uses: actions/download-artifact@v8
        with:
          name: quorum
      - run: chmod +x quorum && ./quorum sweep ${{ matrix.protocol }} --from ${{ matrix.from }} --seeds 250000
      - if: failure()
        uses: actions/upload-artifact@v7
        with:
          name: violation-${{ matrix.protocol }}-${{ matrix.from }}
          path: violation.json

  attack:
    name: attack (${{ matrix.solution.file }}, ${{ matrix.from }})
    needs: build
    runs-on: ubuntu-latest
    timeout-minutes: 350
    strategy:
      fail-fast: false
      matrix:
        solution: ${{ fromJson(needs.build.outputs.solutions) }}
        from: [0, 50000]
    steps:
      - uses: actions/checkout@v7
      - uses: actions/download-artifact@v8
        with:
          name: quorum
      - run: chmod +x quorum && ./quorum node attack "$FILE" --lesson "$LESSON" --step "$STEP" --from ${{ matrix.from }} --seeds 50000
        env:
          FILE: ${{ matrix.solution.file }}
          LESSON: ${{ matrix.solution.lesson }}
          STEP: ${{ matrix.solution.step }}
      - if: failure()
        uses: actions/upload-artifact@v7
        with:
          name: violation-${{ matrix.solution.step }}-${{ strategy.job-index }}
          path: violation.json

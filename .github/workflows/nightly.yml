name: Nightly

on:
  schedule:
    - cron: "17 2 * * *"
  workflow_dispatch:

permissions:
  contents: read

jobs:
  nightly:
    runs-on: ubuntu-24.04
    timeout-minutes: 300
    steps:
      - uses: actions/checkout@v4
      - uses: actions/setup-java@v4
        with:
          distribution: temurin
          java-version: |
            17
            25
          cache: maven
      - uses: actions/setup-go@v5
        with:
          go-version: stable
          cache: false
      - uses: mamba-org/setup-micromamba@v2
      # Root installs packages, and creates namespaces and mounts. A suite that cannot run fails the job.
      - run: sudo --preserve-env env "PATH=$PATH" "JAVA17_HOME=$JAVA_HOME_17_X64" scripts/nightly.sh
      - if: always()
        uses: actions/upload-artifact@v4
        with:
          name: nightly-logs
          path: target/nightly

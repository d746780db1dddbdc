name: Nightly

on:
  schedule:
    - cron: "17 2 * * *"
  workflow_dispatch:

permissions:
  contents: read

jobs:
  nightly:
    strategy:
      fail-fast: false
      matrix:
        include:
          - {os: ubuntu-24.04, name: amd64, suites: ""}
          # What its weaker memory order and its native libraries may affect.
          - {os: ubuntu-24.04-arm, name: arm64, suites: races chaos upgrade scenarios slow-tests tls packages}
    runs-on: ${{ matrix.os }}
    timeout-minutes: 350
    steps:
      - uses: actions/checkout@v7
        with:
          fetch-depth: 0 # The suite `upgrade` builds the last release.
      - uses: actions/setup-java@v6
        with:
          distribution: temurin
          java-version: |
            17
            25
          cache: maven
      - uses: stCarolas/setup-maven@v5.1
        with: {maven-version: 3.10.3}
      - uses: actions/setup-go@v7
        with:
          go-version: "1.27"
          cache: false
      - uses: actions/setup-node@v7
        with: {node-version: 26}
      - uses: actions/setup-python@v7 # The version is in .python-version.
      - uses: mamba-org/setup-micromamba@v3
      # Root installs packages, and creates namespaces and mounts. A suite that cannot run fails the job.
      - run: sudo --preserve-env env "PATH=$PATH" "JAVA17_HOME=$JAVA_HOME_17_X64" scripts/nightly.sh ${{ matrix.suites }}
      - if: always()
        uses: actions/upload-artifact@v7
        with:
          name: nightly-logs-${{ matrix.name }}
          path: target/nightly

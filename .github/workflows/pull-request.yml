name: Pull request

on:
  pull_request:
  push:
    branches: [main]

permissions:
  contents: read

concurrency:
  group: ${{ github.workflow }}-${{ github.ref }}
  cancel-in-progress: true

jobs:
  verify:
    strategy:
      fail-fast: false
      matrix:
        os: [ubuntu-24.04, ubuntu-24.04-arm]
    runs-on: ${{ matrix.os }}
    timeout-minutes: 45
    steps:
      - uses: actions/checkout@v7
        with:
          fetch-depth: 0 # The linters need the history.
      - uses: actions/setup-java@v6
        with:
          distribution: temurin
          java-version: 25
          cache: maven
      - uses: stCarolas/setup-maven@v5.1
        with: {maven-version: 3.10.3}
      - uses: actions/setup-go@v7
        with: {go-version: "1.27", cache: false}
      - uses: actions/setup-node@v7
        with: {node-version: 26}
      - uses: mamba-org/setup-micromamba@v3
      - run: sudo apt-get update && sudo apt-get install -y etcd-server
      - run: .ci/run

  other-systems:
    strategy:
      fail-fast: false
      matrix:
        os: [windows-2025, macos-15]
    runs-on: ${{ matrix.os }}
    timeout-minutes: 30
    defaults:
      run:
        shell: bash
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-java@v6
        with:
          distribution: temurin
          java-version: 25
          cache: maven
      - uses: stCarolas/setup-maven@v5.1
        with: {maven-version: 3.10.3}
      # What Java teams run on their own machines: the library, the embedded member and the JUnit extension.
      - run: >
          mvn -B -ntp verify -DskipITs=false -DskipChecks -am
          -pl examples,integrations/junit,server/embedded,tests/integration
          -Dtest=none -Dsurefire.failIfNoSpecifiedTests=false -Dfailsafe.failIfNoSpecifiedTests=false
          -Dit.test=BalsaClusterIT,BankIT,OperationsIT,RaftHostIT,RaftMemberIT,ShardedStoreIT,WindowsIT

  site:
    runs-on: ubuntu-24.04
    timeout-minutes: 15
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-java@v6
        with:
          distribution: temurin
          java-version: 25
          cache: maven
      - uses: stCarolas/setup-maven@v5.1
        with: {maven-version: 3.10.3}
      - run: sudo apt-get update && sudo apt-get install -y mkdocs mkdocs-material
      - run: scripts/site.sh

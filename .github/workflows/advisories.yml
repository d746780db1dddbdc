name: Advisories

# Checks the libraries of an installation against https://osv.dev.
on:
  pull_request:
    paths: ["**/pom.xml"]
  schedule:
    - cron: "41 5 * * *"

permissions:
  contents: read

jobs:
  advisories:
    runs-on: ubuntu-24.04
    timeout-minutes: 20
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-java@v6
        with:
          distribution: temurin
          java-version: 25
          cache: maven
      - uses: stCarolas/setup-maven@v5.1
        with: {maven-version: 3.10.3}
      - run: mvn -B -ntp package -Psbom -Dmaven.test.skip -DskipChecks -pl deploy/packages -am
      - run: cp deploy/packages/target/unchecked/balsa-*.cdx.json balsa.cdx.json
      - uses: google/osv-scanner-action/osv-scanner-action@v2.8.1
        with:
          scan-args: --lockfile=balsa.cdx.json

#!/usr/bin/env bash
# Runs ChaosIT for an hour on members from the tarball of a release, and checks its history with porcupine too.
#
#   scripts/soak.sh TARBALL [MAVEN_OPTION ...]    such as -Dchaos.seed=7 or -Dchaos.seconds=600
#
# Needs root, and what the suite `chaos` of nightly.sh needs.
set -euo pipefail
[ $# -gt 0 ] || { sed -n '2,6s/^# \{0,1\}//p' "$0" >&2 && exit 2; }
home=$(mktemp -d)
trap 'rm -rf "$home"' EXIT
tar -xf "$1" -C "$home" --strip-components 1
"$home/bin/train"
cd "$(dirname "${BASH_SOURCE[0]}")/.."
# shellcheck source=scripts/provide.sh
. scripts/provide.sh
provide root ip nft mkfs go
history=$PWD/target/soak-history.jsonl
rm -f "$history" # A test that is skipped writes none.
mvn -B -ntp test -DskipChecks -pl tests/scenarios -am -DexcludedGroups=none -Dtest=ChaosIT \
  -Dsurefire.failIfNoSpecifiedTests=false -Dmaven.test.redirectTestOutputToFile=false \
  -Dchaos.launcher="$home/bin/balsa" -Dchaos.history="$history" -Dchaos.seconds=3600 -Dchaos.seed=$RANDOM "${@:2}"
tests/compatibility/porcupine/run.sh "$history"

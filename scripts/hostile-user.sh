#!/usr/bin/env bash
# A hostile user attacks three members in every known way at once, while an honest user holds a lock,
# renews leases, watches and writes.
#
#   scripts/hostile-user.sh [seconds=30] [attacks=all|none|NAME,NAME]
#
# After a warm-up there are three phases of that length: calm, attack, and calm again. Prints the
# outcomes of the attacks and the latencies of the honest user. Exits with 0 if that user lost nothing,
# no request of it failed, and each p99 stayed within five times its calm value.
# docs/internals/testing.md lists the attacks. Needs an idle machine, a JDK 25 and Maven.
set -euo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")/.."

usage() {
  echo "hostile-user.sh: $1" >&2
  exit 2
}

seconds=30
attacks=all
for word in "$@"; do
  [[ $word =~ ^(seconds)=([1-9][0-9]*)$ || $word =~ ^(attacks)=([a-z,-]+)$ ]] ||
    usage "'$word' is neither seconds=N nor attacks=NAME,NAME"
  declare "${BASH_REMATCH[1]}=${BASH_REMATCH[2]}"
done
# A phase needs 2,000 puts for its p99, and the whole run must end before its first tokens expire.
((seconds >= 10 && seconds <= 60)) || usage "seconds must be from 10 to 60"

exec mvn -B -ntp -q test -pl tests/scenarios -am -Dtest='HostileUserTest#*KeepsItsLatency*' \
  -Dsurefire.failIfNoSpecifiedTests=false -DskipChecks \
  -Dmaven.test.redirectTestOutputToFile=false -Dtest.timeout="15 m" \
  -Dhostile.seconds="$seconds" -Dhostile.attacks="$attacks"

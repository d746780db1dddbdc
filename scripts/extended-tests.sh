#!/usr/bin/env bash
# Runs what `mvn verify` leaves out: the linters, the format check, Error Prone and NullAway, the
# integration tests, and the longer tests in virtual time.
#
#   scripts/extended-tests.sh [MAVEN_OPTION ...]
#
# As root on Debian or Ubuntu, it installs the programs that it needs.
set -euo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")/.."
# shellcheck source=scripts/provide.sh
. scripts/provide.sh

case ${1:-} in
  -h | --help) exec sed -n '2,7s/^# \{0,1\}//p' scripts/extended-tests.sh ;;
esac

provide chromium </dev/null || echo 'The tests of the web console will be skipped.'
provide etcd </dev/null || echo 'The Java client will not be tested against etcd.'
scripts/lint.sh
exec mvn -B -ntp verify -Pextended "$@"

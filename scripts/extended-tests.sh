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

# Prints the file names of the test sources among the paths that it reads.
test_names() {
  sed -n 's|.*/src/test/.*/\(.*\.java\)$|\1|p' | sort -u
}

# Error Prone skips the tests that are as in 0.1.0. The nightly run analyzes those too.
changed=$({ git diff --name-only 3e5a2e0a7 && git ls-files --others --exclude-standard; } | test_names)
unchanged=$(git ls-files | test_names | comm -23 - <(echo "$changed") | paste -sd '|' -)
# One thread more than usual, for the simulations that run in the background.
exec mvn -B -ntp -T5 verify -Pextended -Dunchanged.tests="$unchanged" "$@"

#!/usr/bin/env bash
# Tests of etcd's own Go client with its packages for locks, elections and transactions, against three members: all of
# them, while a follower is killed, and with TLS and users.
#
#   tests/compatibility/go-client/run.sh
#
# Needs Go 1.26 or newer, which fetches the client, and openssl. scripts/cluster.sh lists the variables that it reads. With
# ENDPOINTS, the tests run once against servers that are there already, such as etcd.
set -euo pipefail
# shellcheck source-path=SCRIPTDIR
. "$(dirname "${BASH_SOURCE[0]}")/../members.sh"
# The tests need leases of 3 seconds.
election_millis=2000
here=$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd -P)

build_tests() {
  step "Fetch etcd's client and build its tests"
  (cd "$here" && go test -c -o "$folder/tests" .) 9>&-
}

# Runs the tests: run_tests ENDPOINTS WHAT [OPTION...]
run_tests() {
  local endpoints=$1 what=$2 log=$folder/tests-${2// /-}.txt result=ok
  shift 2
  ENDPOINTS=$endpoints "$folder/tests" -test.v -test.timeout 10m "$@" >"$log" 2>&1 9>&- || result=wrong
  [ "$result" = ok ] || grep -E -B 5 '^ *--- FAIL|^panic' "$log" || true
  "$result" "$what: $(grep -cE '^--- PASS' "$log" || true) tests passed"
}

if [ -n "${ENDPOINTS-}" ]; then
  begin_checks
  build_tests
  run_tests "$ENDPOINTS" 'servers that were there'
  exit
fi

begin
build_tests
start_three
all=$(client 1),$(client 2),$(client 3)
step 'Run all tests'
run_tests "$all" 'three members'
step 'Run one while a follower is killed'
kill_a_follower_soon
run_tests "$all" "member $killed is killed" -test.run TestClientsGoOnWithoutAMember
await_kill
end_three

start_three_with_users
step 'Run all tests with TLS and users'
run_tests "$all" 'TLS and users'

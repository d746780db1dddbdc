#!/usr/bin/env bash
# Tests of etcd's own Go client with its packages for locks, elections and transactions, against three members: all of
# them, while a follower is killed, and with TLS and authentication.
#
#   tests/compatibility/go-client/run.sh
#
# Needs Go 1.26 or newer, which fetches the client, and openssl. scripts/cluster.sh lists the environment variables. With
# ENDPOINTS, the tests run once against existing servers, such as etcd.
set -euo pipefail
# shellcheck source-path=SCRIPTDIR
. "$(dirname "${BASH_SOURCE[0]}")/../members.sh"
# The tests need leases of 3 seconds.
election_millis=2000
here=$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd -P)

build_tests() {
  step "Fetch etcd's client and build its tests"
  (cd "$here" && go test -c -o "$work_dir/tests" .) 9>&-
}

# Runs the tests: run_tests ENDPOINTS WHAT [OPTION...]
run_tests() {
  local endpoints=$1 what=$2 log=$work_dir/tests-${2// /-}.txt result=ok
  shift 2
  ENDPOINTS=$endpoints "$work_dir/tests" -test.v -test.timeout 10m "$@" >"$log" 2>&1 9>&- || result=fail
  [ "$result" = ok ] || grep -E -B 5 '^ *--- FAIL|^panic' "$log" || true
  "$result" "$what: $(grep -cE '^--- PASS' "$log" || true) tests passed"
}

if [ -n "${ENDPOINTS-}" ]; then
  begin_checks
  build_tests
  run_tests "$ENDPOINTS" 'existing servers'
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
run_tests "$all" "member $killed is killed" -test.run TestClientsSurviveTheLossOfAMember
await_kill
stop_three

start_three_with_auth
step 'Run all tests with TLS and authentication'
run_tests "$all" 'TLS and authentication'

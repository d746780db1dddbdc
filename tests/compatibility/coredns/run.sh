#!/usr/bin/env bash
# CoreDNS with its etcd plugin serves records from three members, also while a follower is killed.
#
#   tests/compatibility/coredns/run.sh
#
# Needs Go 1.26 or newer, which fetches CoreDNS. The first build takes minutes. scripts/cluster.sh lists the environment
# variables. With ENDPOINTS, the tests run once against existing servers, such as etcd.
set -euo pipefail
# shellcheck source-path=SCRIPTDIR
. "$(dirname "${BASH_SOURCE[0]}")/../members.sh"
here=$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd -P)

build_tests() {
  step 'Fetch CoreDNS and build it'
  (cd "$here" && go test -c -o "$work_dir/tests" .) 9>&-
}

# Runs the tests: run_tests ENDPOINTS WHAT [OPTION...]
run_tests() {
  local endpoints=$1 what=$2 log=$work_dir/tests-${2// /-}.txt result=ok
  shift 2
  ENDPOINTS=$endpoints "$work_dir/tests" -test.v -test.timeout 5m "$@" >"$log" 2>&1 9>&- || result=fail
  grep -E '^--- |queries|^panic' "$log" || true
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
step 'Query records'
run_tests "$all" 'three members'
step 'Query while a follower is killed'
kill_a_follower_soon
run_tests "$all" "member $killed is killed" -test.run TestQueriesKeepSucceeding
await_kill

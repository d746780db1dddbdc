#!/usr/bin/env bash
# CoreDNS with its etcd plugin answers from records that three members keep, also while a follower is killed.
#
#   tests/compatibility/coredns/run.sh
#
# Needs Go 1.26 or newer, which fetches CoreDNS. The first build takes minutes. scripts/cluster.sh lists the variables that
# it reads. With ENDPOINTS, the tests run once against servers that are there already, such as etcd.
set -euo pipefail
# shellcheck source-path=SCRIPTDIR
. "$(dirname "${BASH_SOURCE[0]}")/../members.sh"
here=$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd -P)

build_tests() {
  step 'Fetch CoreDNS and build it'
  (cd "$here" && go test -c -o "$folder/tests" .) 9>&-
}

# Runs the tests: run_tests ENDPOINTS WHAT [OPTION...]
run_tests() {
  local endpoints=$1 what=$2 log=$folder/tests-${2// /-}.txt result=ok
  shift 2
  ENDPOINTS=$endpoints "$folder/tests" -test.v -test.timeout 5m "$@" >"$log" 2>&1 9>&- || result=wrong
  grep -E '^--- |questions|^panic' "$log" || true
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
step 'Ask for records'
run_tests "$all" 'three members'
step 'Ask while a follower is killed'
kill_a_follower_soon
run_tests "$all" "member $killed is killed" -test.run TestAnswersGoOn
await_kill

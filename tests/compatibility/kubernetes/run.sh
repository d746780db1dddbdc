#!/usr/bin/env bash
# Runs the test suites that Kubernetes has for the storage of its API server against three members: with its store for etcd,
# and with the watch cache before that store. suites_test.go says which suites are left out, and why.
#
#   tests/compatibility/kubernetes/run.sh
#
# Needs Go 1.26 or newer, which fetches Kubernetes' libraries. The first build takes minutes. scripts/cluster.sh lists the
# variables that it reads. `go test .` in this folder runs the same suites against an etcd, which passes them all.
set -euo pipefail
# shellcheck source-path=SCRIPTDIR
. "$(dirname "${BASH_SOURCE[0]}")/../members.sh"
here=$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd -P)

# Runs a test with members that have no history: run_suites TEST WHAT
run_suites() {
  local log=$folder/$1.txt result=ok
  # Some suites wait for reports of progress.
  start_three --set limits.watch_progress_interval_ms=1000
  step "Run the suites with $2"
  ENDPOINTS=$(client 1),$(client 2),$(client 3) \
    "$folder/tests" -test.v -test.run "^$1\$" -test.timeout 30m >"$log" 2>&1 9>&- || result=wrong
  [ "$result" = ok ] || grep -aE -A 5 '^ *--- FAIL|^panic' "$log" || true
  "$result" "$2: $(grep -acE '^    --- PASS' "$log" || true) suites passed"
  stop_all
  rm -rf "$folder"/member-[123]
}

begin
step "Fetch Kubernetes' libraries and build the tests"
(cd "$here" && go test -c -o "$folder/tests" .) 9>&-
run_suites TestStore "Kubernetes' store"
run_suites TestStoreWithPages "Kubernetes' store, which reads lists in pages"
run_suites TestWatchCache "Kubernetes' watch cache"

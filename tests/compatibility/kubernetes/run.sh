#!/usr/bin/env bash
# Runs Kubernetes' API server storage suites against three members: with its etcd store, and with the watch cache in
# front of that store. suites_test.go lists the omitted suites and the reasons.
#
#   tests/compatibility/kubernetes/run.sh
#
# Needs Go 1.26 or newer, which fetches Kubernetes' libraries. The first build takes minutes. scripts/cluster.sh lists
# the environment variables. `go test .` in this directory runs the same suites against etcd, which passes them all.
set -euo pipefail
# shellcheck source-path=SCRIPTDIR
. "$(dirname "${BASH_SOURCE[0]}")/../members.sh"
here=$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd -P)

# Runs a test against a new cluster: run_suites TEST WHAT
run_suites() {
  local log=$work_dir/$1.txt result=ok
  # Some suites wait for progress notifications.
  start_three --set limits.watch_progress_interval_ms=1000
  step "Run the suites with $2"
  ENDPOINTS=$(client 1),$(client 2),$(client 3) \
    "$work_dir/tests" -test.v -test.run "^$1\$" -test.timeout 30m >"$log" 2>&1 9>&- || result=fail
  [ "$result" = ok ] || grep -aE -A 5 '^ *--- FAIL|^panic' "$log" || true
  "$result" "$2: $(grep -acE '^    --- PASS' "$log" || true) suites passed"
  stop_all
  rm -rf "$work_dir"/member-[123]
}

begin
step "Fetch Kubernetes' libraries and build the tests"
(cd "$here" && go test -c -o "$work_dir/tests" .) 9>&-
run_suites TestStore "Kubernetes' store"
run_suites TestStoreWithPages "Kubernetes' store, which reads lists in pages"
run_suites TestWatchCache "Kubernetes' watch cache"

#!/usr/bin/env bash
# Runs Kubernetes' API server storage suites against three members: with its etcd store, and with the watch cache in
# front of that store. suites_test.go lists the omitted suites and the reasons.
#
#   tests/compatibility/kubernetes/run.sh
#
# Needs Go 1.27 or newer, which fetches Kubernetes' libraries. The first build takes minutes. scripts/cluster.sh lists
# the environment variables. `go test .` in this directory runs the same suites against etcd, which passes them all.
set -euo pipefail
# shellcheck source-path=SCRIPTDIR
. "$(dirname "${BASH_SOURCE[0]}")/../members.sh"
here=$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd -P)

# Runs a test against a new cluster: run_suites TEST WHAT
run_suites() {
  # Some suites wait for progress notifications.
  start_three --set limits.watch_progress_interval_ms=1000
  step "Run the suites with $2"
  # Kubernetes itself skips two cases with a watch cache, and three without one.
  local with='^TestWatchCache$/^List$/^test_List_with_limit_at_resource_version_0(_match=NotOlderThan)?$'
  local without='^TestStore/^WatchResync$/^compact=0$/^(allowWatchBookmarks=(true|false)|indexed_field_selector,_allowWatchBookmarks=true)'
  without+=',_sendInitialEvents=true,_RV=beforeResync$'
  run_go_tests "$(client 1),$(client 2),$(client 3)" "$2" -test.run "^$1\$" -test.skip "$with|$without"
  stop_all
  rm -rf "$work_dir"/member-[123]
}

begin
build_go_tests
run_suites TestStore "Kubernetes' store"
run_suites TestStoreWithPages "Kubernetes' store, which reads lists in pages"
run_suites TestCorrectness "Kubernetes' store, compared with its model"
run_suites TestWatchCache "Kubernetes' watch cache"

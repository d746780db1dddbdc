#!/usr/bin/env bash
# Runs the test suite of valkeyrie, a Go library for key-value stores, with its etcd v3 store against three members: once
# without faults, and once while a follower is killed.
#
#   tests/compatibility/valkeyrie/run.sh
#
# Needs Go 1.27 or newer, which fetches the libraries. scripts/cluster.sh lists the environment variables. With
# ENDPOINTS, the tests run once against existing servers, such as etcd.
set -euo pipefail
# shellcheck source-path=SCRIPTDIR
. "$(dirname "${BASH_SOURCE[0]}")/../members.sh"
# The tests need leases of 2 seconds.
election_millis=1000
here=$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd -P)

if [ -n "${ENDPOINTS-}" ]; then
  begin_checks
  build_go_tests
  run_go_tests "$ENDPOINTS" "$ENDPOINTS"
  exit
fi

begin
build_go_tests
start_three
all=$(client 1),$(client 2),$(client 3)
step 'Run the tests'
run_go_tests "$all" 'three members'

# Only through the other two members: the suite does not retry failed requests.
step 'Run them while a follower is killed'
kill_a_follower_soon
until_killed run_go_tests "$(client "$leader"),$(client $((6 - leader - killed)))" "without member $killed"

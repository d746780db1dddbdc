#!/usr/bin/env bash
# CoreDNS with its etcd plugin serves records from three members, also while a follower is killed.
#
#   tests/compatibility/coredns/run.sh
#
# Needs Go 1.27 or newer, which fetches CoreDNS. The first build takes minutes. scripts/cluster.sh lists the environment
# variables. With ENDPOINTS, the tests run once against existing servers, such as etcd.
set -euo pipefail
# shellcheck source-path=SCRIPTDIR
. "$(dirname "${BASH_SOURCE[0]}")/../members.sh"
here=$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd -P)

if [ -n "${ENDPOINTS-}" ]; then
  begin_checks
  build_go_tests
  run_go_tests "$ENDPOINTS" 'existing servers'
  exit
fi

begin
build_go_tests
start_three
all=$(client 1),$(client 2),$(client 3)
step 'Query records'
run_go_tests "$all" 'three members'
step 'Query while a follower is killed'
kill_a_follower_soon
until_killed run_go_tests "$all" "member $killed is killed" -test.run TestQueriesKeepSucceeding

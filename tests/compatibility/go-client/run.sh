#!/usr/bin/env bash
# Tests of etcd's own Go client with its packages for locks, elections and transactions, against three members: all of
# them, while a follower is killed, and with TLS and authentication. The tests of load also run against etcd.
#
#   tests/compatibility/go-client/run.sh
#
# Needs Go 1.26 or newer, which fetches the client, openssl and etcd. scripts/cluster.sh lists the environment variables.
# With ENDPOINTS, the tests run once against existing servers, such as etcd.
set -euo pipefail
# shellcheck source-path=SCRIPTDIR
. "$(dirname "${BASH_SOURCE[0]}")/../members.sh"
# The tests need leases of 3 seconds.
election_millis=2000
here=$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd -P)

if [ -n "${ENDPOINTS-}" ]; then
  begin_checks
  build_go_tests
  run_go_tests "$ENDPOINTS" 'existing servers' -test.skip "$([ -n "${USERS-}" ] || echo ^TestAuth)"
  exit
fi

begin
build_go_tests
# The heap of the Helm chart.
BALSA_JAVA_OPTS=-Xmx626m start_three
all=$(client 1),$(client 2),$(client 3)
step 'Run all tests'
run_go_tests "$all" 'three members' -test.skip '^Test(Auth|Load)'
step 'Run the tests of load'
run_go_tests "$all" 'load' -test.run ^TestLoad
step 'Run one while a follower is killed'
kill_a_follower_soon
until_killed run_go_tests "$all" "member $killed is killed" -test.run TestClientsSurviveTheLossOfAMember
stop_three

BALSA_JAVA_OPTS=-Xmx90m start_three
step 'Run the tests of large values with the smallest heap'
run_go_tests "$all" 'smallest heap' -test.run ^TestLoadOfLarge
stop_three

step 'Run the tests of load against etcd'
etcd --data-dir "$work_dir/etcd" --listen-client-urls "http://$(client 1)" --advertise-client-urls "http://$(client 1)" \
  --listen-peer-urls "http://$(client 2)" >"$work_dir/etcd.log" 2>&1 9>&- &
pids[1]=$!
run_go_tests "$(client 1)" 'load on etcd' -test.run ^TestLoad
stop_three

start_three_with_auth
step 'Run all tests with TLS and authentication'
run_go_tests "$all" 'TLS and authentication' -test.skip ^TestLoad

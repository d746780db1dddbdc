#!/usr/bin/env bash
# Tests of etcd's own Go client with its packages for locks, elections and transactions, against three members: all of
# them, while a follower is killed, and with TLS and authentication. The tests of load also run against etcd.
#
#   tests/compatibility/go-client/run.sh
#
# Needs Go 1.27 or newer, which fetches the client, openssl and etcd. scripts/cluster.sh lists the environment variables.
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
  run_go_tests "$ENDPOINTS" 'existing servers' -test.skip "^TestARaised$([ -n "${USERS-}" ] || echo '|^TestAuth')"
  exit
fi

begin
build_go_tests
# The heap of the Helm chart.
BALSA_JAVA_OPTS=-Xmx626m start_three
all=$(client 1),$(client 2),$(client 3)
step 'Run all tests'
run_go_tests "$all" 'three members' -test.skip '^Test(Auth|Load|ARaised)'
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

# Starts three members with etcd's flags, of which only the first accepts large requests: start_with_flags COMMAND...
start_with_flags() {
  local id cluster
  cluster=m1=http://$(peer 1),m2=http://$(peer 2),m3=http://$(peer 3)
  for id in 1 2 3; do
    "$@" --name "m$id" --data-dir "$work_dir/member-$id" --initial-cluster "$cluster" --election-timeout 5000 \
      --listen-client-urls "http://$(client "$id")" --advertise-client-urls "http://$(client "$id")" \
      --listen-peer-urls "http://$(peer "$id")" --initial-advertise-peer-urls "http://$(peer "$id")" \
      --max-request-bytes $((id == 1 ? 32 << 20 : 3 << 19)) >"$work_dir/member-$id.log" 2>&1 9>&- &
    pids[id]=$!
  done
}

for server in Balsa etcd; do
  step "Raise the limit of requests on one member of $server, and list beside an occasional reader"
  if [ $server = etcd ]; then start_with_flags etcd; else BALSA_JAVA_OPTS=-Xmx626m start_with_flags "$balsa" etcd; fi
  run_go_tests "$all" "raised limit on $server" -test.run ^TestARaised -test.bench .
  grep -a ' ratio$' "$work_dir/tests-raised-limit-on-$server.txt"
  stop_three
done

step 'Run the tests of load against etcd'
etcd --data-dir "$work_dir/etcd" --listen-client-urls "http://$(client 1)" --advertise-client-urls "http://$(client 1)" \
  --listen-peer-urls "http://$(client 2)" >"$work_dir/etcd.log" 2>&1 9>&- &
pids[1]=$!
run_go_tests "$(client 1)" 'load on etcd' -test.run ^TestLoad
stop_three

start_three_with_auth
step 'Run all tests with TLS and authentication'
run_go_tests "$all" 'TLS and authentication' -test.skip '^Test(Load|ARaised)'

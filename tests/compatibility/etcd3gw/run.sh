#!/usr/bin/env bash
# Runs the live tests of etcd3gw, a Python client of etcd's JSON gateway, against three members: once through each of
# them, and once more while another member is killed.
#
#   tests/compatibility/etcd3gw/run.sh
#
# Fetches etcd3gw with pip. scripts/cluster.sh lists the environment variables. With ETCD_PORT, the tests run once
# against an existing server, such as etcd.
set -euo pipefail
# shellcheck source-path=SCRIPTDIR
. "$(dirname "${BASH_SOURCE[0]}")/../members.sh"

version=2.8.0
# The tests take 40 seconds. If a rejected write ends their writer thread, they wait forever for its events, with etcd
# too. On timeout, the log shows the stack of each thread.
tests_seconds_max=300

fetch_client() {
  python3 -m venv "$work_dir/python"
  "$work_dir/python/bin/pip" --quiet --disable-pip-version-check install "etcd3gw==$version" oslotest
}

# Runs the tests against a port of this machine: run_tests PORT WHAT
run_tests() {
  local log=$work_dir/tests-$1.txt result
  if TOOZ_TEST_HTTP_URL=http://$host:$1 TOOZ_TEST_ETCD_PORT=$1 \
    "$work_dir/python/bin/python" -c "
import faulthandler, unittest
faulthandler.dump_traceback_later($tests_seconds_max, exit=True)
unittest.main('etcd3gw.tests.test_etcd3gw', verbosity=2)" >"$log" 2>&1 && grep -qx OK "$log"; then
    result=ok
  else
    result=fail
    grep -aE '^((ERROR|FAIL|[A-Za-z0-9.]*(Error|Exception)):|Timeout )' "$log" | cut -c1-200 || true
  fi
  "$result" "$2: $(grep -a '^Ran ' "$log" || echo 'did not finish'), $(grep -ac ' skipped ' "$log" || true) skipped"
}

if [ -n "${ETCD_PORT-}" ]; then
  begin_checks
  fetch_client
  run_tests "$ETCD_PORT" "port $ETCD_PORT"
  exit
fi

begin
step "Fetch etcd3gw $version"
fetch_client
start_three
for id in 1 2 3; do
  step "Run the tests through member $id"
  run_tests "${client_ports[$id]}" "member $id"
done

step 'Run them while a follower is killed'
kill_a_follower_soon
until_killed run_tests "${client_ports[$leader]}" "member $leader, without member $killed"
start_one "$killed"
await 'all members follow one leader again' agree_on_a_leader

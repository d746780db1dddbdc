#!/usr/bin/env bash
# Tests of etcd3, a client for Node.js, against three members with TLS and authentication.
#
#   tests/compatibility/node/run.sh
#
# Needs Node.js 26 or newer, whose npm fetches etcd3, and openssl. scripts/cluster.sh lists the environment variables. With
# ENDPOINTS, the tests run once against existing servers, such as etcd.
set -euo pipefail
# shellcheck source-path=SCRIPTDIR
. "$(dirname "${BASH_SOURCE[0]}")/../members.sh"
here=$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd -P)

fetch_client() {
  step 'Fetch etcd3'
  npm install --silent --no-audit --no-fund --ignore-scripts --prefix "$work_dir/node" etcd3@1.1.2 9>&-
}

# Runs the tests: run_tests ENDPOINTS WHAT
run_tests() {
  local log=$work_dir/tests-${2// /-}.txt result=ok
  # The client's timers would keep the process for half a minute.
  ENDPOINTS=$1 NODE_PATH=$work_dir/node/node_modules \
    node --test --test-force-exit --test-reporter=tap "$here/client.test.js" >"$log" 2>&1 9>&- || result=fail
  [ "$result" = ok ] || cat "$log"
  "$result" "$2: $(sed -n 's/^# pass //p' "$log") tests passed"
}

if [ -n "${ENDPOINTS-}" ]; then
  begin_checks
  fetch_client
  run_tests "$ENDPOINTS" 'existing servers'
  exit
fi

begin
fetch_client
start_three_with_auth
step 'Run the tests'
# The client sends the host as the TLS server name, which Node.js does not allow to be an IP address.
run_tests "localhost:${client_ports[1]},localhost:${client_ports[2]},localhost:${client_ports[3]}" 'TLS and authentication'

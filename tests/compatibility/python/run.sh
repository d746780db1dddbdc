#!/usr/bin/env bash
# Tests of etcd3, a Python client, against three members: in plaintext, and with TLS and authentication.
#
#   tests/compatibility/python/run.sh
#
# Fetches etcd3 with pip, and needs openssl. scripts/cluster.sh lists the environment variables. With ENDPOINTS, the tests
# run once against existing servers, such as etcd.
set -euo pipefail
# shellcheck source-path=SCRIPTDIR
. "$(dirname "${BASH_SOURCE[0]}")/../members.sh"
here=$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd -P)

fetch_client() {
  step 'Fetch etcd3'
  python3 -m venv "$work_dir/python"
  # Newer versions of the other two do not work with it.
  "$work_dir/python/bin/pip" --quiet --disable-pip-version-check install etcd3==0.12.0 protobuf==3.20.3 tenacity==6.3.1
}

# Runs the tests: run_tests ENDPOINTS WHAT
run_tests() {
  local log=$work_dir/tests-${2// /-}.txt result=ok
  ENDPOINTS=$1 PYTHONDONTWRITEBYTECODE=1 PROTOCOL_BUFFERS_PYTHON_IMPLEMENTATION=python \
    "$work_dir/python/bin/python" "$here/test_client.py" >"$log" 2>&1 9>&- || result=fail
  [ "$result" = ok ] || sed -n '/^=====/,$p' "$log"
  "$result" "$2: $(grep '^Ran ' "$log" || echo 'did not finish')$(sed -n 's/^OK (\(.*\))/, \1/p' "$log")"
}

if [ -n "${ENDPOINTS-}" ]; then
  begin_checks
  fetch_client
  run_tests "$ENDPOINTS" 'existing servers'
  exit
fi

begin
fetch_client
start_three
all=$(client 1),$(client 2),$(client 3)
step 'Run the tests'
run_tests "$all" 'three members'
stop_three

start_three_with_auth
step 'Run the tests with TLS and authentication'
run_tests "$all" 'TLS and authentication'

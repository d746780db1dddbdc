#!/usr/bin/env bash
# Tests of etcd3, a Python client, against three members: plain, and with TLS and users.
#
#   tests/compatibility/python/run.sh
#
# Fetches etcd3 with pip, and needs openssl. scripts/cluster.sh lists the variables that it reads. With ENDPOINTS, the tests
# run once against servers that are there already, such as etcd.
set -euo pipefail
# shellcheck source-path=SCRIPTDIR
. "$(dirname "${BASH_SOURCE[0]}")/../members.sh"
here=$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd -P)

fetch_client() {
  step 'Fetch etcd3'
  python3 -m venv "$folder/python"
  # Newer versions of the other two do not work with it.
  "$folder/python/bin/pip" --quiet --disable-pip-version-check install etcd3==0.12.0 protobuf==3.20.3 tenacity==6.3.1
}

# Runs the tests: run_tests ENDPOINTS WHAT
run_tests() {
  local log=$folder/tests-${2// /-}.txt result=ok
  ENDPOINTS=$1 PYTHONDONTWRITEBYTECODE=1 PROTOCOL_BUFFERS_PYTHON_IMPLEMENTATION=python \
    "$folder/python/bin/python" "$here/test_client.py" >"$log" 2>&1 9>&- || result=wrong
  [ "$result" = ok ] || sed -n '/^=====/,$p' "$log"
  "$result" "$2: $(grep '^Ran ' "$log" || echo 'did not end')$(sed -n 's/^OK (\(.*\))/, \1/p' "$log")"
}

if [ -n "${ENDPOINTS-}" ]; then
  begin_checks
  fetch_client
  run_tests "$ENDPOINTS" 'servers that were there'
  exit
fi

begin
fetch_client
start_three
all=$(client 1),$(client 2),$(client 3)
step 'Run the tests'
run_tests "$all" 'three members'
end_three

start_three_with_users
step 'Run the tests with TLS and users'
run_tests "$all" 'TLS and users'

#!/usr/bin/env bash
# Checks a history of ChaosIT with porcupine, a third-party linearizability checker. Then proves that the check can fail:
# the same history with one stale read must be rejected.
#
#   tests/compatibility/porcupine/run.sh [HISTORY]    by default tests/scenarios/target/chaos-history.jsonl
#
# Needs Go 1.27 or newer, which fetches porcupine. If the history does not pass, porcupine's visualization is written to
# HISTORY.html.
set -euo pipefail
here=$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd -P)
history=${1:-$here/../../scenarios/target/chaos-history.jsonl}
work_dir=$(mktemp -d)
trap 'rm -rf "$work_dir"' EXIT
rm -f "$history.html"

echo '== Fetch porcupine, and test and build the checker'
(cd "$here" && go test . && go build -o "$work_dir/check" .)

echo '== Check the history'
"$work_dir/check" -history "$history" -html "$history.html"

echo '== Check it with one stale read'
status=0
"$work_dir/check" -history "$history" -html "$work_dir/stale.html" -stale-read || status=$?
# Only 1 means "not linearizable". An error or a timeout proves nothing.
if [ "$status" != 1 ]; then
  echo "FAILED: the stale read was not rejected (exit code $status)"
  exit 1
fi
echo 'PASSED: the history is linearizable, and is rejected with a stale read'

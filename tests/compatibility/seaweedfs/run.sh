#!/usr/bin/env bash
# The continuous backup against a real S3 server. Three members take writes while leaders are killed and the server is down.
# Then all disks are destroyed, and the backup is restored: to its end, and to random moments.
#
#   tests/compatibility/seaweedfs/run.sh
#
# OUTAGE_SECONDS  how long it is down (default: 60)
# MOMENTS         how many moments are restored (default: 20)
#
# Needs python3, and SeaweedFS's `weed` on the PATH. scripts/nightly.sh installs it.
set -euo pipefail
here=$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd -P)
# shellcheck source=tests/compatibility/members.sh
. "$here/../members.sh"

election_millis=2000
s3='' load=''
export AWS_ACCESS_KEY_ID=balsa AWS_SECRET_ACCESS_KEY=secret-of-this-test

configure_s3() {
  local service
  s3_options=(-dir="$work_dir/s3" -ip="$host" -ip.bind="$host" -master.volumeSizeLimitMB=64 -volume.max=100 -volume.minFreeSpace=0
    -master.telemetry=false -s3 -s3.port.iceberg=0 -s3.config="$work_dir/s3.json")
  for service in {master,volume,filer,s3}.port{.grpc,}; do
    take_port
    s3_options+=("-$service=$port")
  done
  endpoint=http://$host:$port
  url="s3://backups/cluster?endpoint=$endpoint"
  mkdir "$work_dir/s3"
  printf '{"identities": [{"name": "balsa", "credentials": [{"accessKey": "%s", "secretKey": "%s"}], "actions": ["Admin"]}]}' \
    "$AWS_ACCESS_KEY_ID" "$AWS_SECRET_ACCESS_KEY" >"$work_dir/s3.json"
}

# s3_put PATH [curl's options]
s3_put() {
  curl --silent --fail --noproxy '*' --max-time 10 --aws-sigv4 aws:amz:us-east-1:s3 --user "$AWS_ACCESS_KEY_ID:$AWS_SECRET_ACCESS_KEY" \
    --header 'x-amz-content-sha256: UNSIGNED-PAYLOAD' --request PUT --output /dev/null "${@:2}" "$endpoint/$1"
}

stores_objects() {
  s3_put backups || true
  s3_put backups/probe --data probe
}

start_s3() {
  (cd "$work_dir/s3" && exec weed server "${s3_options[@]}") >>"$work_dir/s3.txt" 2>&1 9>&- &
  s3=$!
  await 'SeaweedFS stores objects' stores_objects
}

start_with_backup() { start_one "$1" --set "backup.url=$url"; }

is_backed_up() { find_leader && responds "$leader" /metrics 200 'backup_age_seconds(\{[^}]*\})? [0-6]\.0'; }

is_overdue() { find_leader && responds "$leader" /metrics 200 'kind="backup_overdue"[^}]*\} 1'; }

replace_leader() {
  local old
  await 'a member leads' find_leader
  old=$leader
  kill_member "$old"
  await 'another member leads' find_leader
  start_with_backup "$old"
  await 'the killed member is back' responds "$old" /readyz 200 ''
}

# restore [OPTION...]: starts member 1 from the backup, and sets `revision` to the restored one.
restore() {
  rm -rf "$work_dir/member-1"
  response=$("$balsa" restore --from "$url" --node-id 1 --listen-addr "$(peer 1)" --data-dir "$work_dir/member-1" -o json "$@" 2>&1) ||
    abort "the restore failed: $response"
  revision=$(python3 -c 'import json, sys; print(json.load(sys.stdin)["revision"])' <<<"$response")
  start 1 >/dev/null
  until responds 1 /readyz 200 ''; do
    is_running 1 || abort 'the restored member has exited'
    sleep "$poll_seconds"
  done
}

# check DESCRIPTION ARGUMENT OF history.py...
check() {
  local output
  if output=$(python3 "$here/history.py" "${@:2}" 2>&1); then ok "$1: $output"; else fail "$1: $output"; fi
}

stop_others() {
  local result=$? pid
  for pid in $s3 $load; do kill -9 "$pid" 2>/dev/null || true; done
  finish "$result"
}

hash weed || usage 'This script needs SeaweedFS: scripts/nightly.sh seaweedfs installs it'
begin
trap stop_others EXIT
step 'Start SeaweedFS, and three members under load'
configure_s3
start_s3
for id in 1 2 3; do start_with_backup "$id"; done
await 'the backup is complete' is_backed_up
python3 "$here/history.py" record "$work_dir" "$(client 1)" "$(client 2)" "$(client 3)" 9>&- &
load=$!

step 'Kill leaders, also while SeaweedFS is down'
replace_leader
await 'the new leader continues the backup' is_backed_up
# SeaweedFS acknowledges objects before they are durable, so it is stopped, not killed.
kill "$s3"
wait "$s3" || true
back=$((SECONDS + ${OUTAGE_SECONDS:-60}))
replace_leader
await 'the cluster reports that its backup is overdue' is_overdue
while [ "$SECONDS" -lt "$back" ]; do sleep 1; done
start_s3
await 'the backup has caught up' is_backed_up
replace_leader

step 'Destroy all disks'
for id in 1 2 3; do kill_member "$id"; done
destroyed=$(date --utc +%FT%T.%3NZ)
kill "$load"
load=
rm -rf "$work_dir"/member-[123]
"$balsa" backup list --from "$url"
if "$balsa" backup verify --from "$url"; then ok 'it verifies'; else fail 'it does not verify'; fi

step 'Restore the latest state'
restore
"$balsa" serve --name two --join "$(peer 1)" --listen-addr "$(peer 2)" --http-port "${client_ports[2]}" --data-dir "$work_dir/member-2" \
  --exit-on-stdin-eof <"$work_dir/lifeline" >>"$work_dir/member-2.log" 2>&1 9>&- &
pids[2]=$!
await 'a member has joined by name' responds 2 /readyz 200 ''
check 'it has all writes up to 10 s before' compare "$work_dir" "$(client 2)" "$revision" "$destroyed" 10
kill_member 2

step 'Restore random moments'
for moment in $(python3 "$here/history.py" moments "$work_dir" "${MOMENTS:-20}"); do
  kill_member 1 >/dev/null
  restore --time "$moment"
  check "$moment" compare "$work_dir" "$(client 1)" "$revision" "$moment" 10
done

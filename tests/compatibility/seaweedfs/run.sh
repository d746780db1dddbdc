#!/usr/bin/env bash
# The continuous backup against a real S3 server, with TLS and a private CA. Three members take writes while leaders are killed and the server is down.
# Then all disks are destroyed, and the backup is restored: to its end, and to random moments. Last, an encrypted
# backup meets a recovery drill, damage and a forger, and another one a bucket with Object Lock.
#
#   tests/compatibility/seaweedfs/run.sh
#
# OUTAGE_SECONDS  how long it is down (default: 60)
# MOMENTS         how many moments are restored (default: 20)
#
# Needs python3, openssl, age-keygen, libfaketime, and SeaweedFS's `weed` on the PATH. scripts/nightly.sh installs them.
set -euo pipefail
here=$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd -P)
# shellcheck source=tests/compatibility/members.sh
. "$here/../members.sh"

election_millis=2000
s3='' load='' alone=''
export AWS_ACCESS_KEY_ID=balsa AWS_SECRET_ACCESS_KEY=secret-of-this-test

configure_s3() {
  local service
  s3_options=(-dir="$work_dir/s3" -ip="$host" -ip.bind="$host" -master.volumeSizeLimitMB=64 -volume.max=100 -volume.minFreeSpace=0
    -master.telemetry=false -s3 -s3.port.iceberg=0 -s3.config="$work_dir/s3.json" -s3.domainName=s3.test
    -s3.cert.file="$work_dir/s3.crt" -s3.key.file="$work_dir/s3.key")
  for service in {master,volume,filer,s3}.port{.grpc,}; do
    take_port
    s3_options+=("-$service=$port")
  done
  s3_port=$port
  endpoint=https://$host:$port
  openssl req -x509 -newkey rsa:2048 -nodes -subj /CN=ca -keyout "$work_dir/ca.key" -out "$work_dir/ca.crt" 2>/dev/null
  openssl req -x509 -newkey rsa:2048 -nodes -subj /CN=s3 -keyout "$work_dir/s3.key" -out "$work_dir/s3.crt" \
    -CA "$work_dir/ca.crt" -CAkey "$work_dir/ca.key" -addext basicConstraints=CA:FALSE \
    -addext "subjectAltName=IP:$host,DNS:backups.s3.test" 2>/dev/null
  export AWS_CA_BUNDLE=$work_dir/ca.crt
  url="s3://backups/cluster?endpoint=$endpoint"
  mkdir "$work_dir/s3"
  printf '{"identities": [{"name": "balsa", "credentials": [{"accessKey": "%s", "secretKey": "%s"}], "actions": ["Admin"]}]}' \
    "$AWS_ACCESS_KEY_ID" "$AWS_SECRET_ACCESS_KEY" >"$work_dir/s3.json"
}

# s3 METHOD PATH [curl's options]
s3() {
  curl --silent --fail --noproxy '*' --max-time 10 --aws-sigv4 aws:amz:us-east-1:s3 --user "$AWS_ACCESS_KEY_ID:$AWS_SECRET_ACCESS_KEY" \
    --cacert "$AWS_CA_BUNDLE" --header 'x-amz-content-sha256: UNSIGNED-PAYLOAD' --request "$1" "${@:3}" "$endpoint/$2"
}

# objects PREFIX
objects() { s3 GET "backups?list-type=2&prefix=${1//\//%2F}" | grep -oP '(?<=<Key>)[^<]+'; }

stores_objects() {
  s3 PUT backups >/dev/null || true
  s3 PUT backups/probe --data probe
}

start_s3() {
  (cd "$work_dir/s3" && exec weed server "${s3_options[@]}") >>"$work_dir/s3.txt" 2>&1 9>&- &
  s3=$!
  await 'SeaweedFS stores objects' stores_objects
}

# Its time of day is off by what the file clock-ID says.
start_with_backup() {
  echo +0 >"$work_dir/clock-$1"
  LD_PRELOAD=$(echo /usr/lib/*/faketime/libfaketimeMT.so.1) FAKETIME_TIMESTAMP_FILE=$work_dir/clock-$1 FAKETIME_CACHE_DURATION=1 \
    FAKETIME_DONT_FAKE_MONOTONIC=1 FAKETIME_FORCE_MONOTONIC_FIX=0 start_one "$1" --set "backup.url=$url"
}

is_backed_up() { find_leader && responds "$leader" /metrics 200 'backup_age_seconds(\{[^}]*\})? [0-6][[:space:]]'; }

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
  response=$("$balsa" restore "$url" --node-id 1 --listen-addr "$(peer 1)" --data-dir "$work_dir/member-1" -o json "$@" 2>&1) ||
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

# start_alone NAME URL [OPTION...]: starts a cluster of one member with the data in NAME, and appends its pid to `alone`.
start_alone() {
  take_port
  at=$host:$port
  "$balsa" serve --node-id 1 --listen-addr "$(peer 3)" --http-port "$port" --data-dir "$work_dir/$1" --set cluster.bootstrap=true \
    --set "backup.url=$2" --set backup.interval_secs=1 "${@:3}" --exit-on-stdin-eof <"$work_dir/lifeline" >>"$work_dir/$1.log" 2>&1 9>&- &
  alone=$!
  await "$1 is backed up" says 'The backup restores' "$balsa" status -e "$at"
}

stop_alone() {
  kill "$alone"
  wait "$alone" || true
  alone=
}

# says PATTERN COMMAND...
says() {
  response=$("${@:2}" 2>&1) || true
  grep -qE "$1" <<<"$response"
}

# expect DESCRIPTION PATTERN COMMAND...
expect() { if says "${@:2}"; then ok "$1"; else fail "$1: $response"; fi; }

# put_and_back_up KEY REVISION
put_and_back_up() {
  "$balsa" put "$1" value -e "$at" >/dev/null
  await "revision $2 is backed up" says "restores revision $2," "$balsa" status -e "$at"
}

stop_others() {
  local result=$? pid
  for pid in $s3 $load $alone; do kill -9 "$pid" 2>/dev/null || true; done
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

step "Set the leader's clock 30 minutes ahead, for a few seconds"
await 'a member leads' find_leader
echo +30m >"$work_dir/clock-$leader"
await 'its clock is wrong' says 'clock' "$balsa" status -e "$(client "$leader")"
echo +0 >"$work_dir/clock-$leader"
sleep 10
after_jump=$(date --utc +%FT%T.%6NZ)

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
for moment in "$after_jump" $(python3 "$here/history.py" moments "$work_dir" "${MOMENTS:-20}"); do
  kill_member 1 >/dev/null
  restore --time "$moment"
  check "$moment" compare "$work_dir" "$(client 1)" "$revision" "$moment" 10
done
kill_member 1

step 'Reach the bucket in other ways'
echo "$host backups.s3.test" >"$work_dir/hosts"
expect 'by its host name' ' to [0-9]+' env "BALSA_JAVA_OPTS=-Djdk.net.hosts.file=$work_dir/hosts" AWS_CA_BUNDLE= \
  "$balsa" backup list --from "s3://backups/cluster?endpoint=https://backups.s3.test:$s3_port&ca_file=$AWS_CA_BUNDLE"
expect 'not without the CA' 'certif' env AWS_CA_BUNDLE= "$balsa" backup list --from "$url"

step 'Run a recovery drill with the settings of production'
age-keygen -o "$work_dir/key" 2>/dev/null
"$balsa" backup key "$work_dir/key" >"$work_dir/writer-key"
export BALSA_BACKUP_KEY_FILE=$work_dir/key
url="s3://backups/drill?endpoint=$endpoint"
settings=(--set "backup.key_file=$work_dir/writer-key")
start_alone production "$url" "${settings[@]}"
put_and_back_up both 2
stop_alone
cp -r "$work_dir/production" "$work_dir/drill"
start_alone drill "$url" "${settings[@]}"
put_and_back_up drill 3
stop_alone
start_alone production "$url" "${settings[@]}" --set backup.retention_secs=5
put_and_back_up first 3
put_and_back_up second 4
expect 'production raises an alarm' 'a copy of the cluster' "$balsa" status -e "$at"
timeline=$(grep -oP '(?<=in timeline )[0-9a-f-]+' <<<"$response")
expect 'a restore asks which one is meant' "$timeline: up to revision 4" "$balsa" restore "$url" --data-dir "$work_dir/asked"
url="s3://backups/drill/$timeline?endpoint=$endpoint"
expect 'production has its own keys' 'revision 4, .*: 3 keys' "$balsa" backup verify --from "$url"

step 'Damage the backup'
await 'a checkpoint has all keys' says '[0-9]-4-' objects "drill/$timeline/checkpoints/"
for name in $(objects "drill/$timeline/values/"); do s3 PUT "backups/$name" --data damaged; done
await 'the values are uploaded again, without the key that decrypts' says 'revision 4, .*: 3 keys' "$balsa" backup verify --from "$url"
put_and_back_up third 5
s3 DELETE "backups/$(objects "drill/$timeline/changes/0" | tail -1)"
await 'the missing tail is uploaded again' says 'revision 5, .*: 4 keys' "$balsa" backup verify --from "$url"
stop_alone

step 'Forge a backup with the public key'
sed -E "s/:[0-9a-f]{64}\$/:$(printf '%064d' 1)/" "$work_dir/writer-key" >"$work_dir/forger-key"
start_alone forger "s3://backups/forged?endpoint=$endpoint" --set "backup.key_file=$work_dir/forger-key"
stop_alone
expect 'it does not verify' 'is forged' "$balsa" backup verify --from "s3://backups/forged?endpoint=$endpoint"

step 'Back up to a bucket with Object Lock'
unset BALSA_BACKUP_KEY_FILE
s3 PUT locked --header 'x-amz-bucket-object-lock-enabled: true'
s3 PUT 'locked?object-lock=' --header 'content-type: application/xml' --data '<ObjectLockConfiguration
  xmlns="http://s3.amazonaws.com/doc/2006-03-01/"><ObjectLockEnabled>Enabled</ObjectLockEnabled><Rule><DefaultRetention>
  <Mode>COMPLIANCE</Mode><Days>1</Days></DefaultRetention></Rule></ObjectLockConfiguration>'
url="s3://locked?endpoint=$endpoint"
start_alone locked "$url" --set backup.retention_secs=1
for revision in 2 3 4 5; do put_and_back_up key "$revision"; done
expect 'it is healthy' 'is healthy' "$balsa" status -e "$at"
stop_alone
expect 'it verifies' 'revision 5, ' "$balsa" backup verify --from "$url"

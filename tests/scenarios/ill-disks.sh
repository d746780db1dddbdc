#!/usr/bin/env bash
# Disks that members cannot write to, and file descriptors that run out, from outside:
#   - the disk of the leader does not answer (fsfreeze): another member leads, and takes writes
#   - the disk of the next leader is full: again another one leads
#   - each says what it has, and takes part again by itself
#   - while a member merges its snapshot, its disk hangs, is too small for the merge, and turns read-only.
#     Only the last ends it, with the reason; started again, it has everything. MERGES=no leaves this out
#   - a member that may open 300 files outlives 600 idle connections
#
# The disks are files with a file system in them, which needs root on Linux and loop devices; without
# them that part is skipped, and says so. Ends with 0 when every check passed. What it can be told by
# variables stands at the top of scripts/cluster.sh. Members also follow BALSA_STORAGE_LOG and
# BALSA_STORAGE_ENGINE.
set -euo pipefail
# shellcheck source-path=SCRIPTDIR
. "$(dirname "${BASH_SOURCE[0]}")/../../scripts/cluster.sh"

disk_mebibytes=64
# For merges: a store of 24 MiB, which is large enough for deltas.
merge_disk_mebibytes=768
merge_keys=60
# RocksDB has larger files, and its log keeps 128 MiB free.
[[ ${BALSA_STORAGE_LOG:-}${BALSA_STORAGE_ENGINE:-} != *rocksdb* ]] || disk_mebibytes=384
idle_connections=600
files_max=300
# Some election timeouts, on a machine that does much else.
handover_seconds_max=${HANDOVER_SECONDS_MAX:-15}

# Small files for the log, so that a full disk is soon felt; no snapshots that would make room.
options=(
  --set raft.log_segment_bytes=1048576
  --set snapshot.checkpoint_interval_secs=0
  --set snapshot.entries_max=0
  --set snapshot.bytes_max=0
)

# --- disks

# Why there can be no disks here, or nothing.
obstacle() {
  local tool
  [ "$(uname)" = Linux ] || { echo 'this is not Linux'; return; }
  [ "$(id -u)" = 0 ] || { echo 'you are not root'; return; }
  for tool in fsfreeze mkfs.ext4 e2fsck fallocate findmnt mount umount; do
    command -v "$tool" >/dev/null || { echo "there is no $tool"; return; }
  done
  mkdir -p "$folder/member-1"
  make_disk 1 >/dev/null 2>&1 || echo 'no file can be mounted (loop devices)'
}

make_disk() {
  mkdir -p "$folder/member-$1"
  rm -f "$folder/disk-$1"
  truncate -s "${disk_mebibytes}M" "$folder/disk-$1"
  mkfs.ext4 -q -F -m 0 -e remount-ro "$folder/disk-$1"
  mount -o loop "$folder/disk-$1" "$folder/member-$1"
  rmdir "$folder/member-$1/lost+found" # A member begins in an empty folder.
}

freeze() {
  fsfreeze --freeze "$folder/member-$1"
  printf '   the disk of member %s does not answer any more\n' "$1"
}

thaw() {
  fsfreeze --unfreeze "$folder/member-$1"
  printf '   the disk of member %s answers again\n' "$1"
}

fill() {
  dd if=/dev/zero of="$folder/member-$1/ballast" bs=64k status=none 2>/dev/null || true
  printf '   the disk of member %s is full\n' "$1"
}

# Leaves room for the log, but not for another copy of the store.
nearly_fill() {
  local free
  free=$(df --output=avail -B 1 "$folder/member-$1" | tail -n 1)
  fallocate -l $((free - 8000000)) "$folder/member-$1/ballast"
  printf '   the disk of member %s has 8 MB left\n' "$1"
}

# As Linux does when it finds an error on a disk.
make_read_only() {
  local device
  device=$(findmnt --noheadings --output SOURCE "$folder/member-$1")
  echo 'a test' >"/sys/fs/ext4/${device##*/}/trigger_fs_error"
  printf '   the disk of member %s is read-only\n' "$1"
}

mend_disk() {
  umount "$folder/member-$1"
  e2fsck -f -y "$folder/disk-$1" >/dev/null 2>&1 || [ $? -le 2 ]
  mount -o loop "$folder/disk-$1" "$folder/member-$1"
  rmdir "$folder/member-$1/lost+found" 2>/dev/null || true
  printf '   the disk of member %s is checked and mounted again\n' "$1"
}

# Nothing that hangs outlives the script: a frozen disk would hold its member for ever.
let_go_of_disks() {
  local id
  for id in 1 2 3; do
    fsfreeze --unfreeze "$folder/member-$id" 2>/dev/null || true
  done
}

unmount() {
  local id
  for id in 1 2 3; do
    if mountpoint -q "$folder/member-$id"; then
      umount -l "$folder/member-$id" || true
    fi
  done
}

eval "$(declare -f stop_all | sed '1s/stop_all/stop_members/')"
stop_all() {
  let_go_of_disks
  stop_members
  unmount
}

# --- the group

start_group() {
  local id
  for id in 1 2 3; do
    start_founder "$id" "${options[@]}" "$@"
  done
  await 'the members agree on a leader' agree_on_a_leader
  await 'a write is taken' write_through "$leader" first
}

# A value as it is read.
encoded() {
  printf '%s' "$1" | base64
}

# A condition for await: write_through ID VALUE
write_through() {
  answers "$1" /kv/key 200 '' --request POST --data "$2"
}

# Another member than this one leads: a condition for await.
leads_without() {
  local id
  for id in 1 2 3; do
    if [ "$id" != "$1" ] && answers "$id" /state 200 '"role":"Leader"' --max-time 1; then
      leader=$id
      return 0
    fi
  done
  return 1
}

is_logged() {
  grep -q "$2" "$folder/member-$1.log"
}

# The others lead and write without member ILL, soon: others_go_on ILL VALUE
others_go_on() {
  local since=$SECONDS
  await "another member than $1 leads" leads_without "$1"
  await "a write is taken without member $1" write_through "$leader" "$2"
  if [ $((SECONDS - since)) -le "$handover_seconds_max" ]; then
    ok "that took no longer than $handover_seconds_max s"
  else
    wrong "that took $((SECONDS - since)) s"
  fi
}

lose_a_disk_that_hangs() {
  step 'The disk of the leader does not answer any more'
  local ill=$leader other=$((leader % 3 + 1))
  freeze "$ill"
  # Nobody knows before something is to be written.
  ask "$other" /kv/key --request POST --data hanging --max-time 1
  others_go_on "$ill" second
  await "member $ill says so to those who probe" answers "$ill" /health 503 '"disk":"stalled"'
  await "member $ill has logged it" is_logged "$ill" 'the disk has not answered for'
  thaw "$ill"
  await "member $ill is well again" answers "$ill" /health 200 '"status":"healthy"'
  await "member $ill has what was written meanwhile" answers "$ill" /kv/key 200 "$(encoded second)"
}

lose_a_full_disk() {
  step 'The disk of the leader is full'
  await 'the members agree on a leader' agree_on_a_leader
  local ill=$leader
  fill "$ill"
  head -c 400000 /dev/zero | tr '\0' a >"$folder/large"
  await "member $ill has no room for its log" meets_a_full_disk "$ill"
  others_go_on "$ill" third
  await "member $ill has logged it" is_logged "$ill" 'no new writes until there is room'
  rm "$folder/member-$ill/ballast"
  await "member $ill is well again" answers "$ill" /health 200 '"healthy","node_id":[0-9]*}'
  await "member $ill has what was written meanwhile" answers "$ill" /kv/key 200 "$(encoded third)"
}

meets_a_full_disk() {
  local id
  for id in 1 2 3; do
    ask "$id" /kv/large --request POST --data-binary "@$folder/large" --max-time 1
  done
  answers "$1" /health 200 '"disk":"full"'
}

end_while_a_disk_hangs() {
  step 'A member whose disk hangs is asked to end'
  await 'the members agree on a leader' agree_on_a_leader
  local ill=$leader
  freeze "$ill"
  ask $((ill % 3 + 1)) /kv/key --request POST --data ending --max-time 1
  kill "${pids[$ill]}"
  others_go_on "$ill" fourth
  await "member $ill does not answer any more" is_silent "$ill"
  thaw "$ill"
  wait "${pids[$ill]}" 2>/dev/null || true
  unset "pids[$ill]"
  ok "member $ill has ended"
}

is_silent() {
  ask "$1" /health --max-time 1
  [ "$status" = none ]
}

# --- merges under way

# A snapshot after a few writes, and a merge after each delta.
merging=(--set snapshot.entries_max=20 --set snapshot.max_delta_chain=1)

# Fills the store, and then writes a small key again and again until the script ends.
start_merging_group() {
  local id
  disk_mebibytes=$merge_disk_mebibytes
  for id in 1 2 3; do
    make_disk "$id"
    : >"$folder/member-$id.log"
  done
  start_group "${merging[@]}"
  head -c 400000 /dev/urandom >"$folder/large"
  await 'the store is filled' fill_store
  (
    exec 9>&-
    for ((turn = 0; turn < 10000; turn++)); do
      [ -d "$folder" ] && [ ! -e "$folder/enough" ] || break
      ask $((turn % 3 + 1)) /kv/small --data "$turn" --max-time 0.3
      sleep 0.03
    done
  ) &
  writer=$!
  for id in 1 2 3; do
    await "member $id merges its snapshot" has_merged_since "$id" 0
  done
}

fill_store() {
  local key
  for key in $(seq "$merge_keys"); do
    answers "$leader" "/kv/large-$key" 200 '' --data-binary "@$folder/large" || return 1
  done
}

merges() {
  grep -c 'merged the newest snapshot' "$folder/member-$1.log" || true
}

has_merged_since() {
  [ "$(merges "$1")" -gt "$2" ]
}

# Stops a member in the middle of a merge: a condition for await. A delta is much smaller.
is_stopped_in_a_merge() {
  local draft=$folder/member-$1/snapshots/snapshot.draft until=$((SECONDS + 2))
  while [ "$SECONDS" -lt "$until" ]; do
    if [ -s "$draft" ]; then
      kill -STOP "${pids[$1]}"
      [ "$(stat -c %s "$draft" 2>/dev/null || echo 0)" -lt 1000000 ] || return 0
      kill -CONT "${pids[$1]}"
    fi
    sleep 0.002
  done
  return 1
}

# during_a_merge ID FAULT
during_a_merge() {
  await "member $1 is in the middle of a merge" is_stopped_in_a_merge "$1"
  "$2" "$1"
  kill -CONT "${pids[$1]}"
}

# has_everything ID VALUE
has_everything() {
  await "member $1 has what was written meanwhile" answers "$1" /kv/key 200 "$(encoded "$2")"
  await "member $1 has all large values" answers "$1" /v3/kv/range 200 "\"count\":\"$merge_keys\"" \
    --data "{\"key\":\"$(encoded large-)\",\"range_end\":\"$(encoded large.)\",\"count_only\":true}"
  await "member $1 merges again" has_merged_since "$1" "$(merges "$1")"
}

hang_in_a_merge() {
  step 'The disk of the leader stops answering while it merges'
  await 'the members agree on a leader' agree_on_a_leader
  local ill=$leader
  during_a_merge "$ill" freeze
  others_go_on "$ill" fifth
  thaw "$ill"
  has_everything "$ill" fifth
}

fill_in_a_merge() {
  step 'The disk of a follower fills up while it merges'
  await 'the members agree on a leader' agree_on_a_leader
  local ill=$((leader % 3 + 1))
  during_a_merge "$ill" nearly_fill
  await "member $ill has logged it" is_logged "$ill" 'MERGE_UNKNOWN.*disk is full'
  await 'a write is taken' write_through "$leader" sixth
  rm "$folder/member-$ill/ballast"
  has_everything "$ill" sixth
}

lose_a_disk_in_a_merge() {
  step 'The disk of the leader turns read-only while it merges'
  await 'the members agree on a leader' agree_on_a_leader
  local ill=$leader process=${pids[$leader]} code=0
  during_a_merge "$ill" make_read_only
  await "member $ill ends" has_ended "$ill"
  wait "$process" || code=$?
  unset "pids[$ill]"
  if [ "$code" = 1 ] && is_logged "$ill" 'had to stop.*\(Read-only file system\|Input/output error\)'; then
    ok "member $ill has said why"
  else
    wrong "member $ill has ended with $code: $(last_words "$ill")"
  fi
  others_go_on "$ill" seventh
  mend_disk "$ill"
  start_founder "$ill" "${options[@]}" "${merging[@]}"
  has_everything "$ill" seventh
}

# A condition for await, which would give up on a member that has ended.
has_ended() {
  local until=$((SECONDS + deadline_seconds))
  while is_running "$1"; do
    [ "$SECONDS" -lt "$until" ] || return 1
    sleep "$look_seconds"
  done
}

# --- file descriptors

# Starts member 1 anew, alone, where a process may open few files.
start_with_few_files() {
  cat >"$folder/few-files" <<END
#!/usr/bin/env bash
ulimit -n $files_max
exec "$balsa" "\$@"
END
  chmod +x "$folder/few-files"
  balsa=$folder/few-files start 1 --set cluster.bootstrap=true
}

outlive_idle_connections() {
  step "A member that may open $files_max files, and $idle_connections idle connections"
  start_with_few_files
  await 'a write is taken' write_through 1 before
  await 'its start has said what it can take' is_logged 1 'this process may open only'
  (
    exec 9>&-
    trap '' PIPE # The member closes connections to make room.
    for ((number = 0; number < idle_connections; number++)); do
      { exec {connection}<>"/dev/tcp/$host/${client_ports[1]}"; } 2>/dev/null || true
      printf 'GET /healthz HTTP/1.1\r\nHost: a\r\n\r\n' >&"$connection" 2>/dev/null || true
    done
    touch "$folder/connected"
    exec sleep "$deadline_seconds"
  ) &
  local stranger=$!
  await 'all of them have connected' test -e "$folder/connected"
  await 'one more is served all the same' write_through 1 meanwhile
  sleep 1
  if is_running 1; then
    ok 'the member still runs'
  else
    wrong 'the member has ended'
  fi
  kill "$stranger"
  wait "$stranger" 2>/dev/null || true
  await 'once they have left, a write is taken' write_through 1 after
}

begin
why_not=$(obstacle)
if [ -n "$why_not" ]; then
  step "SKIPPED: disks that hang or are full, for $why_not"
else
  make_disk 2
  make_disk 3
  start_group
  lose_a_disk_that_hangs
  lose_a_full_disk
  end_while_a_disk_hangs
  stop_all
  pids=()
fi
if [ -z "$why_not" ] && [ "${MERGES:-yes}" = yes ]; then
  start_merging_group
  hang_in_a_merge
  fill_in_a_merge
  lose_a_disk_in_a_merge
  touch "$folder/enough"
  wait "$writer"
  stop_all
  pids=()
fi
outlive_idle_connections

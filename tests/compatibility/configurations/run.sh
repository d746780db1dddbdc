#!/usr/bin/env bash
# Starts `balsa etcd` with configurations that people publish for etcd. Under traffic, it restarts one member after the
# other, and replaces one. Then it restores a snapshot. PublishedRetentionsTest has their compaction periods.
#
#   tests/compatibility/configurations/run.sh [NAME ...]    all by default
#
# A configuration is NAME.conf, with variables (NAME=value) and arguments (lines that start with a dash), and perhaps
# NAME.yml, which becomes {dir}/etcd.yml. {dir} is the member's directory, and {pki} has the certificates. A configuration
# that contains {n} is started three times. 127.0.0.N stands for a member's loopback address, 127.0.1.N for its machine's.
#
# The configurations keep etcd's ports, so the script runs in a network namespace of its own if it can. Needs Linux,
# curl, etcdctl, etcdutl and openssl.
# ETCD names a real etcd to start instead, which checks the configurations themselves. etcd 3.7 refuses rhel-systemd.
set -uo pipefail
here=$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd -P)

if [ -z "${HAS_OWN_NETWORK:-}" ] && unshare --map-root-user --net ip link set lo up 2>/dev/null; then
  HAS_OWN_NETWORK=1 exec unshare --map-root-user --net sh -c 'ip link set lo up && exec "$@"' - "$0" "$@"
fi

# shellcheck source-path=SCRIPTDIR
. "$here/../../../scripts/cluster.sh"

# kubeadm's kind of key: RSA, in PKCS #1.
make_certificates() {
  local addresses=(IP:127.0.{0,1}.{1,2,3})
  mkdir "$pki" && cd "$pki" &&
    openssl req -x509 -newkey rsa:2048 -nodes -days 2 -subj /CN=authority -keyout ca.key -out ca.crt &&
    openssl genrsa -traditional -out member.key 2048 &&
    openssl genrsa -traditional -out jwt.key 2048 &&
    openssl rsa -in jwt.key -pubout -out jwt.pub &&
    openssl req -new -key member.key -subj /CN=member |
    openssl x509 -req -CA ca.crt -CAkey ca.key -CAcreateserial -days 2 -out member.crt \
      -extfile <(IFS=, && echo "subjectAltName=DNS:localhost,${addresses[*]}")
}

# Prints a file with its placeholders replaced: fill FILE DIRECTORY N
fill() {
  sed -e '/^#/d' -e "s|{dir}|$2|g" -e "s|{pki}|$pki|g" -e "s|{n}|$3|g" "$1"
}

directory() {
  echo "$work_dir/$name-$1"
}

# Writes a member's configuration, with one variable or word per line: configure N
configure() {
  local directory
  directory=$(directory "$1")
  mkdir "$directory"
  [ ! -e "$here/$name.yml" ] || fill "$here/$name.yml" "$directory" "$1" >"$directory/etcd.yml"
  fill "$here/$name.conf" "$directory" "$1" | grep -v '^-' >"$directory/variables"
  fill "$here/$name.conf" "$directory" "$1" | grep '^-' | tr ' ' '\n' >"$directory/arguments"
  [ -z "${ETCD:-}" ] || sed -i '/^--experimental-/d' "$directory/arguments" # etcd 3.7 has none of these.
}

# Changes a flag, wherever the configuration has it: change N FLAG VALUE
change() (
  cd "$(directory "$1")" || exit
  variable=ETCD_$(tr 'a-z-' 'A-Z_' <<<"$2")
  sed -i "/^$variable=/d" variables
  sed -i -e "/^--$2=/d" -e "/^--$2\$/,+1d" arguments
  if [ -e etcd.yml ]; then sed -i -e "/^$2:/d" -e "1i $2: $3" etcd.yml; else echo "$variable=$3" >>variables; fi
)

start_member() {
  local directory variables arguments
  directory=$(directory "$1")
  mapfile -t variables <"$directory/variables"
  mapfile -t arguments <"$directory/arguments"
  (cd "$directory" && exec env "${variables[@]}" "${server[@]}" "${arguments[@]}") >>"$work_dir/member-$1.log" 2>&1 &
  pids[$1]=$!
}

stop_member() {
  kill "${pids[$1]}" 2>/dev/null
  wait "${pids[$1]}"
  unset "pids[$1]"
}

data_directory() {
  find "$(directory "$1")" -name member -type d -printf '%h'
}

# --- etcdctl

# Sets `endpoints` and `tls`.
find_endpoints() {
  local scheme=http n
  endpoints=() tls=()
  if grep -qsiE 'listen.client.urls[=: ]+https' "$here/$name".{conf,yml}; then
    scheme=https tls=(--cert "$pki/member.crt" --key "$pki/member.key" --cacert "$pki/ca.crt")
    ! grep -q AUTO_TLS=true "$here/$name.conf" || tls+=(--insecure-skip-tls-verify)
  fi
  for n in "${numbers[@]}"; do endpoints[n]=$scheme://127.0.0.$n:2379; done
  all=$(IFS=, && echo "${endpoints[*]}")
}

# ctl ENDPOINTS ARGUMENT...
ctl() {
  local options=()
  [[ $1 != https:* ]] || options=("${tls[@]}")
  etcdctl --endpoints "$1" "${options[@]}" "${@:2}" 2>>"$work_dir/etcdctl.txt"
}

quietly() {
  "$@" >/dev/null
}

await_member() {
  await "member $1 serves" quietly ctl "${endpoints[$1]:-$spare}" put probe "$1"
}

# Prints a column of the member list, for the members whose line matches: listed ENDPOINTS PATTERN AWK
listed() {
  ctl "$1" member list | awk -F ', ' "/$2/ { print $3 }"
}

# --- traffic

# json PATH BODY
json() {
  curl --silent --fail --max-time 5 --noproxy '*' --insecure --cert "$pki/member.crt" --key "$pki/member.key" \
    --data "$2" "${endpoints[RANDOM % ${#numbers[@]} + 1]}/v3/$1"
}

# Two pages of a list, at one revision.
list_in_pages() {
  local revision
  revision=$(ctl "$all" get --prefix --limit 1 key/ --write-out fields | sed -n 's/^"Revision" : //p')
  [ -n "$revision" ] && quietly ctl "$all" get --rev "$revision" --limit 10 key/10001 key0
}

# The revision of the last event that the watch has seen.
last_seen() {
  ctl "$all" get "$(grep ^key/ "$work_dir/events" | tail -n 1)" --write-out fields | sed -n 's/^"ModRevision" : //p' | grep .
}

# A member without a leader ends the watch, which a program then creates again.
watch_keys() {
  local seen=0 options=()
  [[ $all != https:* ]] || options=("${tls[@]}")
  trap 'kill $!; exit' TERM
  while :; do
    etcdctl --endpoints "$all" "${options[@]}" watch --prefix --rev $((seen + 1)) key/ >>"$work_dir/events" 2>&1 &
    wait $!
    tail -n 2 "$work_dir/events" | grep -q 'no leader' || return
    until seen=$(last_seen); do sleep 0.2; done
  done
}

compact() {
  quietly ctl "$all" compact "$(last_seen)"
}

# What the program of this configuration does besides the common traffic.
use_as_its_program() {
  case $name in
    apisix-*) json kv/range '{"key":"a2V5Lw==","range_end":"a2V5MA=="}' | grep -q '"kvs"' ;;
    autobase-*) json lease/keepalive "{\"ID\":\"$((16#$lease))\"}" | grep -q '"TTL":"3600"' ;; # Patroni
    vitess-*) quietly ctl "$all" lock --ttl 5 shard true ;;
    hard-way-* | k0s | kube* | openshift-* | rke2 | talos) list_in_pages && compact ;;
    *) list_in_pages && quietly ctl "$all" lease keep-alive --once "$lease" ;;
  esac
}

# What all these programs do: guarded writes with a lease, and a watch that their client resumes.
start_traffic() {
  lease=$(ctl "$all" lease grant 3600 | cut -d ' ' -f 2)
  : >"$work_dir/acknowledged"
  : >"$work_dir/events"
  watch_keys &
  pids[watcher]=$!
  for ((n = 10000; ; n++)); do
    printf 'mod("key/%s") = "0"\n\nput key/%s v --lease %s\n\n\n' $n $n "$lease" | ctl "$all" txn | grep -q SUCCESS &&
      echo "key/$n" >>"$work_dir/acknowledged"
    use_as_its_program
    sleep 0.2
  done &
  pids[writer]=$!
}

has_written() {
  [ "$(wc -l <"$work_dir/acknowledged")" -gt "$1" ]
}

await_traffic() {
  await 'the traffic goes on' has_written $(($(wc -l <"$work_dir/acknowledged") + 1))
  await "the program's requests succeed" use_as_its_program
}

stored_keys() {
  ctl "$all" get --prefix --keys-only key/ | grep .
}

has_every_write() {
  ! grep -qvxFf <(stored_keys; echo none) "$work_dir/acknowledged"
}

has_seen_every_write_once() {
  cmp -s <(stored_keys) <(grep '^key/' "$work_dir/events")
}

stop_traffic() {
  stop_member "$writer"
  await 'every acknowledged write is there' has_every_write
  await 'the watch has seen every write once' has_seen_every_write_once
  stop_member "$watcher"
}

# --- procedures

restart_each() {
  local n
  for n in "${numbers[@]}"; do
    stop_member "$n"
    start_member "$n"
    await_member "$n"
    await_traffic
  done
}

# add N NAME PEER_URL ENDPOINTS
add() {
  await "member $1 is added" add_through "$4" "$2" "$3"
  change "$1" initial-cluster "$(sed -n 's/^ETCD_INITIAL_CLUSTER="\(.*\)"/\1/p' "$work_dir/added")"
  change "$1" initial-cluster-state existing
  start_member "$1"
  [ "${#numbers[@]}" -gt 1 ] || await "member $1 is promoted" is_promoted "$4"
  await_member "$1"
  await "member $1 has started" has_no_unstarted_member "$4"
}

# A single etcd would lose its quorum to a second voter, and end the watch.
add_through() {
  ctl "$1" member add "$2" --peer-urls "$3" --learner="$([ "${#numbers[@]}" = 1 ] && echo true || echo false)" >"$work_dir/added"
}

is_promoted() {
  quietly ctl "$1" member promote "$(listed "$1" 'true$' '$1')"
}

has_no_unstarted_member() {
  ctl "$1" member list >"$work_dir/list" && ! grep -q unstarted "$work_dir/list"
}

# remove N ID ENDPOINTS
remove() {
  local pid=${pids[$1]}
  unset "pids[$1]"
  await "member $1 is removed" is_removed "$2" "$3"
  await "member $1 exits" timeout 1 tail --pid "$pid" -f /dev/null
  rm -r "$(data_directory "$1")"
}

is_removed() {
  quietly ctl "$2" member remove "$1"
  ctl "$2" member list >"$work_dir/list" && ! grep -q "^$1," "$work_dir/list"
}

# A second member that holds the data while a single one is replaced: add_spare PEER_URL
add_spare() {
  local peer=${1%%:*}://127.0.0.1:12380
  mkdir "$(directory 9)"
  : >"$(directory 9)/variables"
  printf -- '--%s\n' name=spare {listen,advertise}-client-urls=$spare {listen,initial-advertise}-peer-urls="$peer" \
    peer-{cert-file="$pki/member.crt",key-file="$pki/member.key",trusted-ca-file="$pki/ca.crt"} >"$(directory 9)/arguments"
  add 9 spare "$peer" "$all"
}

# The id, the name and the peer URL of a member: describe N
describe() {
  local id
  id=$(ctl "${endpoints[$1]}" endpoint status | cut -d , -f 2)
  listed "${endpoints[$1]}" "^${id# }," '$1, $3, $4'
}

replace_first() {
  local id member peer others=${endpoints[2]:-$spare}
  read -r id member peer < <(describe 1)
  [ "${#numbers[@]}" -gt 1 ] || add_spare "$peer"
  remove 1 "$id" "$others"
  add 1 "$member" "$peer" "$others"
  [ "${#numbers[@]}" -gt 1 ] || remove 9 "$(listed "$all" spare '$1')" "$all"
  await_traffic
}

restore() {
  local n member peer data described=() cluster
  quietly ctl "${endpoints[1]}" snapshot save "$work_dir/snapshot.db" || abort 'no snapshot was saved'
  quietly ctl "$all" del --prefix key/
  cluster=$(listed "$all" . '$3 "=" $4' | paste -sd ,)
  for n in "${numbers[@]}"; do described[n]=$(describe "$n"); done
  for n in "${numbers[@]}"; do
    read -r _ member peer <<<"${described[n]}"
    data=$(data_directory "$n")
    stop_member "$n"
    rm -r "$data"
    etcdutl snapshot restore "$work_dir/snapshot.db" --data-dir "$data" --name "$member" --initial-cluster "$cluster" \
      --initial-advertise-peer-urls "$peer" >>"$work_dir/etcdctl.txt" 2>&1 || abort 'etcdutl has failed'
  done
  for n in "${numbers[@]}"; do start_member "$n"; done
  for n in "${numbers[@]}"; do await_member "$n"; done
  await 'the deleted keys are back' has_every_write
}

check() {
  local n
  ! is_taken 2379 || abort 'port 2379 is in use'
  rm -f "$work_dir"/*.log
  numbers=(1)
  ! grep -q '{n}' "$here/$name.conf" || numbers+=(2 3)
  find_endpoints
  for n in "${numbers[@]}"; do configure "$n"; done
  for n in "${numbers[@]}"; do start_member "$n"; done
  for n in "${numbers[@]}"; do await_member "$n"; done
  start_traffic
  await_traffic
  restart_each
  replace_first
  stop_traffic
  restore
  stop_all
  pids=()
}

explain() {
  tail -n 15 "$work_dir"/*.log "$work_dir/etcdctl.txt" | cut -c 1-300
}

command -v etcdutl >/dev/null || usage 'This script needs etcdutl'
begin_checks
pki=$work_dir/pki
spare=http://127.0.0.1:12379
# Indexes of `pids`.
writer=10 watcher=11
server=("$balsa" etcd)
[ -z "${ETCD:-}" ] || server=("$ETCD")
(make_certificates) >"$work_dir/openssl.txt" 2>&1 || abort 'openssl made no certificates'
"${server[@]}" --version || abort 'the server does not run'

[ $# -gt 0 ] || set -- "$here"/*.conf
for name in "$@"; do
  name=$(basename "$name" .conf)
  step "$name"
  check
done

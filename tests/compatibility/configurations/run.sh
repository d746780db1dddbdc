#!/usr/bin/env bash
# Starts `balsa etcd` with configurations that people publish for etcd, and writes to each with etcdctl.
#
#   tests/compatibility/configurations/run.sh [NAME ...]    all by default
#
# A configuration is NAME.conf, with variables (NAME=value) and arguments (lines that start with a dash), and perhaps
# NAME.yml, which becomes {dir}/etcd.yml. {dir} is the member's directory, and {pki} has the certificates. A configuration
# that contains {n} is started three times. 127.0.0.N stands for a member's loopback address, 127.0.1.N for its machine's.
#
# The configurations keep etcd's ports, so the script runs in a network namespace of its own if it can. Needs Linux,
# etcdctl and openssl. ETCD names a real etcd to start instead, which checks the configurations themselves.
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

# start_member NAME N
start_member() {
  local directory=$work_dir/$1-$2 variables arguments
  mkdir "$directory"
  [ ! -e "$here/$1.yml" ] || fill "$here/$1.yml" "$directory" "$2" >"$directory/etcd.yml"
  mapfile -t variables < <(fill "$here/$1.conf" "$directory" "$2" | grep -v '^-')
  mapfile -t arguments < <(fill "$here/$1.conf" "$directory" "$2" | grep '^-' | tr ' ' '\n')
  (cd "$directory" && exec env "${variables[@]}" "${server[@]}" "${arguments[@]}") >"$directory.txt" 2>&1 &
  pids[$2]=$!
}

# Retries a put until it succeeds, a member exits, or the deadline passes: put NAME
put() {
  local options=(--endpoints http://127.0.0.1:2379) until=$((SECONDS + deadline_seconds)) id
  if grep -qsiE 'listen.client.urls[=: ]+https' "$here/$1".{conf,yml}; then
    options=(--endpoints https://127.0.0.1:2379 --cert "$pki/member.crt" --key "$pki/member.key")
    if grep -q AUTO_TLS=true "$here/$1.conf"; then
      options+=(--insecure-skip-tls-verify)
    else
      options+=(--cacert "$pki/ca.crt")
    fi
  fi
  until etcdctl "${options[@]}" put key value >"$work_dir/etcdctl.txt" 2>&1; do
    for id in "${!pids[@]}"; do
      is_running "$id" || return
    done
    [ "$SECONDS" -lt "$until" ] || return
    sleep "$poll_seconds"
  done
}

# check NAME
check() {
  local n
  ! is_taken 2379 || abort 'port 2379 is in use'
  for n in 1 $(! grep -q '{n}' "$here/$1.conf" || echo 2 3); do
    start_member "$1" "$n"
  done
  if put "$1"; then
    ok "$1"
  else
    fail "$1"
    tail -n 5 "$work_dir/$1"-?.txt "$work_dir/etcdctl.txt" | cut -c 1-300
  fi
  stop_all
  pids=()
}

begin_checks
pki=$work_dir/pki
server=("$balsa" etcd)
[ -z "${ETCD:-}" ] || server=("$ETCD")
(make_certificates) >"$work_dir/openssl.txt" 2>&1 || abort 'openssl made no certificates'
"${server[@]}" --version || abort 'the server does not run'

step 'Start each configuration, and put a key'
[ $# -gt 0 ] || set -- "$here"/*.conf
for name in "$@"; do
  check "$(basename "$name" .conf)"
done

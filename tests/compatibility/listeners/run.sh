#!/usr/bin/env bash
# Starts two members with etcd's flags, with each peer protocol: on Unix sockets, and with TLS under host names that have
# an underscore. Checks that a member reports readiness, in its log and to systemd, only with a quorum.
#
#   tests/compatibility/listeners/run.sh [tcp|grpc|http ...]
#
# Needs etcdctl, openssl and python3.
set -uo pipefail

# shellcheck source-path=SCRIPTDIR
. "$(dirname "${BASH_SOURCE[0]}")/../../../scripts/cluster.sh"
members=2
begin
cd "$work_dir" || exit
export ETCDCTL_API=3

printf '127.0.0.1 localhost etcd_1 etcd_2\n' >hosts
export JAVA_TOOL_OPTIONS=-Djdk.net.hosts.file=$work_dir/hosts
openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -days 2 -subj /CN=member -keyout key.pem \
  -addext 'subjectAltName=DNS:etcd_1,DNS:etcd_2,IP:127.0.0.1' -out cert.pem 2>openssl.txt
tls=(--cert-file cert.pem --key-file key.pem --peer-cert-file cert.pem --peer-key-file key.pem
  --peer-trusted-ca-file cert.pem)

# Stands in for systemd, and prints what it receives.
python3 -u -c '
import socket
systemd = socket.socket(socket.AF_UNIX, socket.SOCK_DGRAM)
systemd.bind("notify")
while True: print(systemd.recv(100).decode())' >notifications 9>&- &
pids[0]=$!

# Starts a member: start_etcd ID SCHEME [FLAG...]
start_etcd() {
  local id=$1 kind=$2 listen=$host
  shift 2
  [ "$kind" = https ] || listen=etcd_$id
  NOTIFY_SOCKET=$work_dir/notify "$balsa" etcd --name "m$id" --data-dir "member-$id" \
    --listen-client-urls "$kind://$listen:${client_ports[$id]}" \
    --advertise-client-urls "$kind://etcd_$id:${client_ports[$id]}" \
    --listen-peer-urls "$kind://$listen:${peer_ports[$id]}" \
    --initial-advertise-peer-urls "$kind://etcd_$id:${peer_ports[$id]}" \
    --initial-cluster "m1=$kind://etcd_1:${peer_ports[1]},m2=$kind://etcd_2:${peer_ports[2]}" \
    "$@" >"member-$id.log" 2>&1 9>&- &
  pids[id]=$!
}

is_up() { grep -qs ' is up: ' "member-$1.log"; }
is_ready() { grep -q 'ready to serve client requests' "member-$1.log"; }
notified() { [ "$(grep -ac READY=1 notifications)" = "$1" ]; }

# Runs a command, whose output must contain a text: prints TEXT COMMAND...
prints() {
  local text=$1 output
  shift
  output=$("$@" 2>&1 9>&-)
  if [[ $output == *"$text"* ]]; then ok "$text"; else fail "expected $text from $*, got $output"; fi
}

stop_both() {
  kill_member 1
  kill_member 2
  rm -rf member-[12]{,.log}
}

ready=0
[ $# -gt 0 ] || set -- tcp grpc http
for protocol in "$@"; do
  export BALSA_RAFT_TRANSPORT=$protocol

  step "Unix sockets, $protocol"
  start_etcd 1 unix
  await 'member 1 listens' is_up 1
  sleep 1
  if is_ready 1 || ! notified $ready; then fail 'it is ready without a quorum'; else ok 'it is not ready alone'; fi
  start_etcd 2 unix
  await 'both have notified systemd' notified $((ready += 2))
  prints OK etcdctl --endpoints "unix://etcd_1:${client_ports[1]}" put key value
  kill_member 2
  start_etcd 2 unix
  await 'member 2 has replaced its stale sockets' notified $((ready += 1))
  prints value etcdctl --endpoints "unix://etcd_2:${client_ports[2]}" get key
  prints "unix://etcd_1:${peer_ports[1]}" etcdctl --endpoints "unix://etcd_2:${client_ports[2]}" member list
  stop_both

  step "TLS and host names with an underscore, $protocol"
  start_etcd 1 https "${tls[@]}"
  start_etcd 2 https "${tls[@]}"
  await 'both have notified systemd' notified $((ready += 2))
  prints '"health":"true"' curl --silent --show-error --noproxy '*' --cacert cert.pem \
    --resolve "etcd_1:${client_ports[1]}:$host" "https://etcd_1:${client_ports[1]}/health"
  prints OK etcdctl --endpoints "https://$(client 1)" --cacert cert.pem put key value
  prints value "$balsa" get --endpoints "etcd_2:${client_ports[2]}" --cacert cert.pem key
  stop_both
done

#!/usr/bin/env bash
# Starts clusters of `balsa etcd` with etcd's TLS flags, and checks from outside who gets in.
#
# Needs etcdctl and openssl. ETCD names a real etcd to start instead, which checks these expectations.
set -uo pipefail
here=$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd -P)
# shellcheck source-path=SCRIPTDIR
. "$here/../../../scripts/cluster.sh"

# The key is in SEC 1, after a block with its parameters: issue NAME COMMON_NAME EXTENSION...
issue() {
  openssl ecparam -name prime256v1 -genkey -out "$1.key" &&
    openssl req -new -key "$1.key" -subj "/CN=$2" |
    openssl x509 -req -CA ca.crt -CAkey ca.key -CAcreateserial -days 2 -out "$1.crt" \
      -extfile <(printf '%s\n' "${@:3}")
}

make_certificates() {
  printf '[ca]\ndefault_ca=own\n[own]\ndatabase=index\ndefault_md=sha256\ncrlnumber=number\n' >ca.conf
  : >index
  echo 01 >number
  openssl req -x509 -newkey rsa:2048 -nodes -days 2 -subj /CN=authority -keyout ca.key -out ca.crt &&
    issue server member 'subjectAltName=DNS:*.etcd.local,IP:127.0.0.1' extendedKeyUsage=serverAuth &&
    issue peer member subjectAltName=DNS:localhost extendedKeyUsage=clientAuth keyUsage=keyEncipherment &&
    issue renamed other subjectAltName=DNS:localhost &&
    issue remote member subjectAltName=IP:192.0.2.1 &&
    issue alice alice subjectAltName=DNS:app.example &&
    issue bob bob subjectAltName=DNS:app.example &&
    revoke
}

# Adds a certificate, if any, to the revocation list: revoke [NAME]
revoke() {
  local ca=(openssl ca -config ca.conf -cert ca.crt -keyfile ca.key)
  [ $# -eq 0 ] || "${ca[@]}" -revoke "$1.crt"
  "${ca[@]}" -gencrl -crldays 1 | openssl crl -outform der -out revoked.new && mv revoked.new revoked.crl
}

# start_member ID FLAG...
start_member() {
  local id=$1
  "${server[@]}" --name "m$id" --data-dir "$cluster-$id" \
    --listen-client-urls "https://$(client "$id")" --advertise-client-urls "https://$(client "$id")" \
    --listen-peer-urls "https://$(peer "$id")" --initial-advertise-peer-urls "https://$(peer "$id")" \
    --initial-cluster "m1=https://$(peer 1),m2=https://$(peer 2),m3=https://$(peer 3)" \
    "${@:2}" >>"member-$id.log" 2>&1 9>&- &
  pids[id]=$!
}

# put ID ETCDCTL_OPTION...
put() {
  etcdctl --endpoints "https://$(client "$1")" --dial-timeout 2s --command-timeout 2s "${@:2}" put key value
}

# get_as NAME CURL_OPTION...
get_as() {
  curl -fsS --max-time "$poll_request_seconds_max" --cacert ca.crt --cert "$1.crt" --key "$1.key" "${@:2}" \
    "https://$(client 1)/version"
}

fails() {
  ! "$@"
}

# Retries a command until it succeeds or the deadline passes: check DESCRIPTION COMMAND...
check() {
  local until=$((SECONDS + deadline_seconds))
  until "${@:2}" >command.txt 2>&1; do
    [ "$SECONDS" -lt "$until" ] || abort "$1: $(tail -n 1 command.txt)"
    sleep "$poll_seconds"
  done
  ok "$1"
}

# Connects to the peer port of member 1, and looks for the reason in its log: is_rejected_peer NAME PATTERN
is_rejected_peer() {
  curl -sS --max-time 2 --cacert ca.crt --cert "$1.crt" --key "$1.key" "https://$(peer 1)/"
  grep -qE "$2" member-1.log
}

begin
cd "$work_dir" || exit
server=("$balsa" etcd)
[ -z "${ETCD:-}" ] || server=("$ETCD")
make_certificates >openssl.txt 2>&1 || abort 'openssl made no certificates'

step 'Three members share their certificates, one for each direction'
cluster=restricted
for id in 1 2 3; do
  start_member "$id" --cert-file server.crt --key-file server.key --trusted-ca-file ca.crt \
    --client-crl-file revoked.crl --client-cert-allowed-hostname other.example,app.example \
    --peer-cert-file server.crt --peer-key-file server.key --peer-trusted-ca-file ca.crt \
    --peer-client-cert-file peer.crt --peer-client-key-file peer.key --peer-cert-allowed-cn member \
    --tls-max-version TLS1.2 \
    --cipher-suites TLS_ECDHE_ECDSA_WITH_AES_128_GCM_SHA256,TLS_ECDHE_ECDSA_WITH_CHACHA20_POLY1305
done
for id in 1 2 3; do
  check "a client writes to member $id" put "$id" --cacert ca.crt --cert alice.crt --key alice.key
done
check 'a client without a certificate is rejected' fails put 1 --cacert ca.crt
check 'a client for another host is rejected' fails get_as renamed
check 'TLS 1.3 is rejected' fails get_as bob --tlsv1.3
check 'a listed cipher suite is accepted' get_as bob --ciphers ECDHE-ECDSA-CHACHA20-POLY1305
check 'another one is rejected' fails get_as bob --ciphers ECDHE-ECDSA-AES256-GCM-SHA384
revoke bob >openssl.txt 2>&1
check 'a client is rejected once it is revoked' fails get_as bob
check 'others still get in' get_as alice
check 'a peer with another common name is rejected' \
  is_rejected_peer renamed 'common name \[other\]|certificate authentication failed'
check 'a peer from another address is rejected' is_rejected_peer remote 'for 192.0.2.1'
stop_all
pids=()

step 'Three members generate their certificates'
cluster=generated
for id in 1 2 3; do
  start_member "$id" --auto-tls --peer-auto-tls
done
for id in 1 2 3; do
  check "a client that trusts member $id writes" put "$id" --cacert "$cluster-$id/fixtures/client/cert.pem"
done

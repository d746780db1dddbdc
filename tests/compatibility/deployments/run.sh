#!/usr/bin/env bash
# What operators and their scripts do to a running etcd, and what they expect to see.
#
#   tests/compatibility/deployments/run.sh [CASE ...]    all by default
#
# Needs etcdctl, openssl and python3. ETCD names a real etcd to start instead, which checks the expectations.
# shellcheck disable=SC2317,SC2329 # The cases are called by their names.
set -uo pipefail
here=$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd -P)
# shellcheck source-path=SCRIPTDIR
. "$here/../../../scripts/cluster.sh"

# --- members

# launch N [FLAG...]: with the scheme in `schemes`, and the initial cluster in `cluster`.
launch() {
  local peer=${schemes[$1]}://$(peer "$1") client=$scheme://$(client "$1") tls=()
  [ "${schemes[$1]}" = http ] || tls=("${peer_tls[@]}")
  "${server[@]}" --name "m$1" --data-dir "$work_dir/data-$1" --initial-cluster "$cluster" "${tls[@]}" \
    --listen-client-urls "$client" --advertise-client-urls "$client" \
    --listen-peer-urls "$peer" --initial-advertise-peer-urls "$peer" "${@:2}" >>"$work_dir/member-$1.log" 2>&1 9>&- &
  pids[$1]=$!
}

# found "SCHEME ..." [FLAG...]
found() {
  local n
  read -r -a schemes <<<"- $1"
  cluster=$(for ((n = 1; n < ${#schemes[@]}; n++)); do echo "m$n=${schemes[n]}://$(peer $n)"; done | paste -sd ,)
  for ((n = 1; n < ${#schemes[@]}; n++)); do launch $n "${@:2}"; done
  await_all
}

await_all() {
  local n
  for n in "${!pids[@]}"; do await "member $n serves" quietly ctl "$n" put probe x; done
}

stop() {
  kill "${pids[$1]}"
  wait "${pids[$1]}"
  unset "pids[$1]"
}

# ctl N ARGUMENT...
ctl() {
  etcdctl --endpoints "$scheme://$(client "$1")" "${client_flags[@]}" "${@:2}" 2>&1
}

quietly() {
  response=$("$@")
}

# prints PATTERN COMMAND...
prints() {
  response=$("${@:2}")
  [[ $response =~ $1 ]]
}

# holds WHAT COMMAND...
holds() {
  if "${@:2}"; then ok "$1"; else fail "$1: $response"; fi
}

# id_of N VIA
id_of() {
  ctl "$2" member list | awk -F ', ' -v name="m$1" '$3 == name { print $1 }'
}

has_logged() {
  grep -qE "$2" "$work_dir/member-$1.log"
}

base64_url() {
  openssl base64 -A | tr '+/' '-_' | tr -d =
}

# --- cases

# kubeadm wants at least 3.5.24.
case_version() {
  found http
  fetch 1 /version
  expect_like 200 '"etcdserver":"3\.7\.[0-9]+","etcdcluster":"3\.[0-9]\.0"'
}

case_compaction_by_revision() {
  found http --auto-compaction-mode revision --auto-compaction-retention 10
  for _ in {1..50}; do quietly ctl 1 put key value; done
  sleep 2
  holds 'old revisions outlast the next seconds' prints value ctl 1 get key --rev 3
}

case_host_names() {
  local name
  found http
  for name in etcd.apisix etcd.service.consul:2379 etcd.example.com; do
    request 1 /v3/kv/range --header "Host: $name" --data '{"key":"YQ=="}'
    expect_like 200 revision
    request 1 /version --header "Host: $name"
    expect_like 200 etcdserver
  done
}

# change_scheme N SCHEME
change_scheme() {
  await "member $1 has a URL with $2" quietly ctl "$1" member update "$(id_of "$1" "$1")" --peer-urls "$2://$(peer "$1")"
  stop "$1"
  schemes[$1]=$2
  launch "$1"
  await_all
}

case_moving_to_peer_tls() {
  local n
  found 'http http http'
  for n in 1 2 3; do change_scheme "$n" https; done
  holds 'all URLs have TLS' prints '^3$' grep -c "https://" <(ctl 1 member list)
  for n in 3 2 1; do change_scheme "$n" http; done
}

case_founding_with_both_schemes() {
  local server=("${server[@]}" "${peer_tls[@]}")
  found 'https http https'
  stop 1
  await_all
  launch 1
  stop 3
  await_all
}

case_proxy_that_swallows_bytes() {
  local n began
  take_port
  schemes=(- https https https)
  cluster=m1=https://$(peer 1),m2=https://$(peer 2),m3=https://$host:$port
  python3 "$here/swallow.py" "$port" "${peer_ports[3]}" "$work_dir/swallow" 9>&- &
  local proxy=$!
  launch 1
  launch 2
  launch 3 --initial-advertise-peer-urls "https://$host:$port"
  await_all
  await 'member 1 leads' quietly etcdctl --endpoints "$(client 1),$(client 2),$(client 3)" move-leader "$(id_of 1 1)"
  pids[4]=$proxy
  touch "$work_dir/swallow"
  sleep 4
  rm "$work_dir/swallow"
  began=$SECONDS
  await 'member 3 serves again' quietly ctl 3 put probe x --command-timeout 500ms
  echo "   after $((SECONDS - began)) s"
}

# Bitnami's entry script waits for these lines.
case_log_lines() {
  found 'http http http'
  await 'a member logs its peer stream' has_logged 3 '"msg":"established TCP streaming connection with remote peer"'
  holds "each line has etcd's fields" eval '! grep -vE "^\{\"level\":\"[a-z]+\",\"ts\":\"[^\"]+\",.*\"msg\":" "$work_dir/member-3.log"'
  local removed=${pids[3]}
  unset 'pids[3]'
  await 'member 3 is removed' quietly ctl 1 member remove "$(id_of 3 1)"
  await 'it logs that' has_logged 3 'the member has been permanently removed from the cluster'
  await 'it exits' timeout 1 tail --pid "$removed" -f /dev/null
  launch 3 --listen-client-urls "http://$(client 1)"
  wait "${pids[3]}"
  unset 'pids[3]'
  holds 'a start that fails is fatal' has_logged 3 '"level":"fatal"'
}

upgrade() {
  curl --silent --include --noproxy '*' --max-time 1 --header 'Connection: Upgrade' --header 'Upgrade: websocket' \
    --header 'Sec-WebSocket-Version: 13' --header 'Sec-WebSocket-Key: AAAAAAAAAAAAAAAAAAAAAA==' "$@" "http://$(client 1)/v3/watch"
}

case_websocket() {
  found http
  holds 'a watch is upgraded' prints '^HTTP/1.1 101' upgrade
  holds "also for a program that names the server as its origin" prints '^HTTP/1.1 101' \
    upgrade --header 'Host: etcd.apisix' --header 'Origin: http://etcd.apisix' --header 'User-Agent:'
  [ -n "${ETCD:-}" ] || holds 'but not for such a page' prints '^HTTP/1.1 421' \
    upgrade --header 'Host: etcd.apisix' --header 'Origin: http://etcd.apisix' --user-agent Mozilla/5.0
  [ -n "${ETCD:-}" ] || holds 'nor for another origin' prints '^HTTP/1.1 403' upgrade --header 'Origin: http://example.com'
}

case_certificate_without_a_subject() {
  local scheme=https client_flags=(--cacert "$work_dir/unnamed.pem")
  openssl req -x509 -newkey rsa:2048 -nodes -subj / -addext "subjectAltName=IP:$host" \
    -keyout "$work_dir/unnamed.key" -out "$work_dir/unnamed.pem" 2>/dev/null
  found http --cert-file "$work_dir/unnamed.pem" --key-file "$work_dir/unnamed.key"
}

case_quota() {
  found http --quota-backend-bytes 1000000
  head -c 1200000 /dev/zero | tr '\0' x >"$work_dir/large"
  holds 'the put that crosses the quota is rejected' prints 'space exceeded' ctl 1 put large <"$work_dir/large"
  holds 'it is not applied' prints '^$' ctl 1 get large --keys-only
  await 'it raises an alarm' prints alarm:NOSPACE ctl 1 alarm list
  holds 'disarming returns that alarm' prints alarm:NOSPACE ctl 1 alarm disarm
  holds 'puts work again' prints OK ctl 1 put small x
}

case_token_signed_elsewhere() {
  local claims signed
  openssl rsa -in "$work_dir/member.key" -pubout -out "$work_dir/jwt.pub" 2>/dev/null
  found http --auth-token "jwt,pub-key=$work_dir/jwt.pub,sign-method=RS256"
  quietly ctl 1 user add root --no-password
  quietly ctl 1 role add root
  quietly ctl 1 user grant-role root root
  request 1 /v3/auth/status --data '{}'
  claims=$(printf '{"username":"root","revision":%s,"exp":%s}' "$(field authRevision)" $(($(date +%s) + 600)))
  signed=$(printf '{"alg":"RS256","typ":"JWT"}' | base64_url).$(printf %s "$claims" | base64_url)
  signed+=.$(printf %s "$signed" | openssl dgst -sha256 -sign "$work_dir/member.key" | base64_url)
  holds 'authentication is enabled' prints Enabled ctl 1 auth enable
  request 1 /v3/kv/put --header "Authorization: $signed" --data '{"key":"YQ=="}'
  expect_like 200 revision
}

# Only with these can etcd restore the users.
case_password_hashes() {
  found http --bcrypt-cost 5
  quietly ctl 1 user add ann:secret
  quietly ctl 1 snapshot save "$work_dir/users.db"
  holds 'a snapshot has a bcrypt hash' grep -qaF '$2a$05$' "$work_dir/users.db"
  holds 'a password has at most 72 bytes' prints 'exceeds 72' ctl 1 user add "bob:$(printf %073d 0)"
}

case_learner_with_a_member_down() {
  found 'http http http'
  stop 3
  await_all
  sleep 6 # etcd wants five seconds of contact with each member.
  holds 'no learner is added' prints 'unhealthy cluster' ctl 1 member add m4 --learner --peer-urls "http://$host:1"
}

case_leases_without_a_quorum() {
  found 'http http'
  quietly ctl 1 lease grant 600
  stop 2
  await 'they are listed' prints 'found 1 leases' ctl 1 lease list --command-timeout 1s
}

case_replacing_all_keys() {
  found http
  quietly ctl 1 put old x
  request 1 /v3/kv/txn --data '{"success":[{"request_delete_range":{"key":"AA==","range_end":"AA=="}},{"request_put":{"key":"b2xk"}}]}'
  expect_like 200 '"succeeded":true'
  holds 'only the new key is left' prints '^\{[^[]*\[\{"key":"b2xk",[^}]*"version":1\}\]' ctl 1 get --prefix '' --write-out json
}

case_lenient_json() {
  local body
  found http
  for body in '{"key":"cHJvYmU=","sort_order":"up"}' '{"key":"cHJvYmU="} and more'; do
    request 1 /v3/kv/range --data "$body"
    expect_like 200 '"count":"1"'
  done
  request 1 /v3/kv/range --request OPTIONS
  expect 200 ''
}

case_plain_json() {
  found http
  quietly ctl 1 role add 'a=<b>&\u003d'
  request 1 /v3/auth/role/list --data '{}'
  holds 'names are not escaped for HTML' grep -qF '"a=<b>&\\u003d"' <<<"$response"
}

case_new_certificate() {
  local scheme=https client_flags=(--cacert "$work_dir/ca.pem")
  cp "$work_dir/member.pem" "$work_dir/served.pem"
  found http --cert-file "$work_dir/served.pem" --key-file "$work_dir/member.key"
  issue /CN=renewed >"$work_dir/served.pem"
  holds 'the next connection gets it' prints renewed eval "openssl s_client -connect $(client 1) </dev/null 2>&1"
}

# --- setup

# issue SUBJECT
issue() {
  openssl req -x509 -key "$work_dir/member.key" -subj "$1" -days 2 -CA "$work_dir/ca.pem" -CAkey "$work_dir/ca.key" \
    -addext basicConstraints=CA:FALSE -addext "subjectAltName=IP:$host"
}

begin
server=("$balsa" etcd)
[ -z "${ETCD:-}" ] || server=("$ETCD")
client_flags=()
peer_tls=(--peer-{cert-file="$work_dir/member.pem",key-file="$work_dir/member.key",trusted-ca-file="$work_dir/ca.pem"})
openssl req -x509 -newkey rsa:2048 -nodes -days 2 -subj /CN=authority -keyout "$work_dir/ca.key" -out "$work_dir/ca.pem" 2>/dev/null
openssl genrsa -out "$work_dir/member.key" 2048
issue /CN=member >"$work_dir/member.pem"

# shellcheck disable=SC2046
[ $# -gt 0 ] || set -- $(compgen -A function case_ | cut -d _ -f 2-)
for name in "$@"; do
  step "${name//_/ }"
  rm -rf "$work_dir"/data-* "$work_dir"/*.log
  "case_$name"
  stop_all
  pids=()
done

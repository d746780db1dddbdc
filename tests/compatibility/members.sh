# shellcheck shell=bash
# Three members that follow one leader, for the tests of others: sourced by the scripts in the folders beside it.
# scripts/cluster.sh lists the variables that it reads.

# shellcheck source-path=SCRIPTDIR
. "$(dirname "${BASH_SOURCE[0]}")/../../scripts/cluster.sh"

# The leader stays the same on a busy machine too, because most tests do not repeat what fails when it changes. No lease is
# shorter than one and a half of this.
election_millis=5000

# Starts one of them, with further options of `balsa serve` after its id.
start_one() {
  local id=$1
  shift
  start_founder "$id" --set "raft.election_timeout_ms=$election_millis" "$@"
}

# Starts them, with the same further options for each.
start_three() {
  local id
  step 'Start three members'
  for id in 1 2 3; do
    start_one "$id" "$@"
  done
  await 'all members follow one leader' agree_on_a_leader
}

# Ends them, and deletes what they have.
end_three() {
  stop_all
  pids=()
  rm -rf "$folder"/member-[123]
}

# Kills a follower in five seconds, and sets `killed` to it.
kill_a_follower_soon() {
  agree_on_a_leader
  killed=$((leader % 3 + 1))
  (
    sleep 5
    kill -9 "${pids[$killed]}"
  ) &
  killer=$!
}

# Returns when it is dead.
await_kill() {
  wait "$killer"
  unset "pids[$killed]"
}

# Starts three members whose client ports use TLS, makes the users root (password secret) and ann (password word), who may
# use the keys below app/, and turns users on. CA_FILE and USERS tell the tests.
start_three_with_users() {
  make_certificate
  scheme=https
  export CURL_CA_BUNDLE=$folder/ca.pem CA_FILE=$folder/ca.pem USERS=on
  start_three --set "tls.cert_file=$folder/member.pem" --set "tls.key_file=$folder/member-key.pem"
  turn_users_on
}

make_certificate() {
  local key=(-newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes)
  openssl req -x509 "${key[@]}" -days 2 -subj '/CN=authority' -keyout "$folder/ca-key.pem" -out "$folder/ca.pem"
  openssl req -new "${key[@]}" -subj '/CN=member' -keyout "$folder/member-key.pem" -out "$folder/member.csr"
  openssl x509 -req -in "$folder/member.csr" -CA "$folder/ca.pem" -CAkey "$folder/ca-key.pem" -CAcreateserial -days 2 \
    -extfile <(printf 'subjectAltName=DNS:localhost,IP:%s\n' "$host") -out "$folder/member.pem"
} >"$folder/openssl.txt" 2>&1

turn_users_on() {
  change_users user/add '{"name":"root","password":"secret"}'
  change_users role/add '{"name":"root"}'
  change_users user/grant '{"user":"root","role":"root"}'
  change_users user/add '{"name":"ann","password":"word"}'
  change_users role/add '{"name":"app"}'
  # The keys from app/ to app0, which is the first one behind them, in Base64.
  change_users role/grant '{"name":"app","perm":{"permType":"READWRITE","key":"YXBwLw==","range_end":"YXBwMA=="}}'
  change_users user/grant '{"user":"ann","role":"app"}'
  change_users enable '{}'
}

change_users() {
  ask 1 "/v3/auth/$1" --data "$2"
  [ "$status" = 200 ] || give_up "$1: $status $answer"
}

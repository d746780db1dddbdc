# shellcheck shell=bash
# Starts a three-member cluster for third-party test suites. Sourced by the scripts in the subdirectories.
# scripts/cluster.sh lists the environment variables.

# shellcheck source-path=SCRIPTDIR
. "$(dirname "${BASH_SOURCE[0]}")/../../scripts/cluster.sh"

# Long enough for a stable leader on a busy machine, because most suites do not retry after a leader change. The minimum
# lease TTL is 1.5 times this.
election_millis=5000

# Starts one member: start_one ID [OPTION OF balsa serve...]
start_one() {
  local id=$1
  shift
  start_initial "$id" --set "raft.election_timeout_ms=$election_millis" "$@"
}

# Starts all three with the same options.
start_three() {
  local id
  step 'Start three members'
  for id in 1 2 3; do
    start_one "$id" "$@"
  done
  await 'all members follow one leader' agree_on_a_leader
}

# Stops them, and deletes their data.
stop_three() {
  stop_all
  pids=()
  rm -rf "$work_dir"/member-[123]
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

# Repeats a command until the follower has been killed: until_killed COMMAND...
until_killed() {
  "$@"
  while kill -0 "$killer" 2>/dev/null; do "$@"; done
  wait "$killer"
  unset "pids[$killed]"
}

# Builds the Go tests in the directory `here`. The first build fetches their libraries.
build_go_tests() {
  step 'Build the tests'
  # shellcheck disable=SC2154
  (cd "$here" && go test -c -o "$work_dir/tests" .) 9>&-
}

# Runs them. It is a failure if a test is skipped, or none runs: run_go_tests ENDPOINTS WHAT [OPTION...]
run_go_tests() {
  local log=$work_dir/tests-${2//[^a-zA-Z0-9]/-}.txt result=ok count
  ENDPOINTS=$1 "$work_dir/tests" -test.v -test.timeout 20m "${@:3}" >"$log" 2>&1 9>&- || result=fail
  count=$(grep -acE '^ *--- PASS' "$log") || result=fail
  ! grep -aE -C 5 '^ *--- (FAIL|SKIP)|^panic' "$log" || result=fail
  "$result" "$2: $count tests passed"
}

# Starts three members with client TLS, creates the users root (password secret) and ann (password word, with access to
# the prefix app/), and enables authentication. Exports CA_FILE and USERS for the tests.
start_three_with_auth() {
  make_certificate
  scheme=https
  export CURL_CA_BUNDLE=$work_dir/ca.pem CA_FILE=$work_dir/ca.pem USERS=on
  start_three --set "tls.cert_file=$work_dir/member.pem" --set "tls.key_file=$work_dir/member-key.pem"
  enable_authentication
}

make_certificate() {
  local key=(-newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes)
  openssl req -x509 "${key[@]}" -days 2 -subj '/CN=authority' -keyout "$work_dir/ca-key.pem" -out "$work_dir/ca.pem"
  openssl req -new "${key[@]}" -subj '/CN=member' -keyout "$work_dir/member-key.pem" -out "$work_dir/member.csr"
  openssl x509 -req -in "$work_dir/member.csr" -CA "$work_dir/ca.pem" -CAkey "$work_dir/ca-key.pem" -CAcreateserial -days 2 \
    -extfile <(printf 'subjectAltName=DNS:localhost,IP:%s\n' "$host") -out "$work_dir/member.pem"
} >"$work_dir/openssl.txt" 2>&1

enable_authentication() {
  auth_request user/add '{"name":"root","password":"secret"}'
  auth_request role/add '{"name":"root"}'
  auth_request user/grant '{"user":"root","role":"root"}'
  auth_request user/add '{"name":"ann","password":"word"}'
  auth_request role/add '{"name":"app"}'
  # The range from app/ to app0 (exclusive), in Base64.
  auth_request role/grant '{"name":"app","perm":{"permType":"READWRITE","key":"YXBwLw==","range_end":"YXBwMA=="}}'
  auth_request user/grant '{"user":"ann","role":"app"}'
  auth_request enable '{}'
}

auth_request() {
  request 1 "/v3/auth/$1" --data "$2"
  [ "$status" = 200 ] || abort "$1: $status $response"
}

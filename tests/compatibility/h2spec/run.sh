#!/usr/bin/env bash
# Runs h2spec, the conformance suite for HTTP/2 and HPACK, against a member in plaintext and with TLS.
#
#   tests/compatibility/h2spec/run.sh
#
# Needs openssl, and Go 1.27 or newer, which fetches h2spec. scripts/cluster.sh lists the environment variables.
# shellcheck disable=SC2034,SC2154 # The variables of scripts/cluster.sh.
set -euo pipefail
# shellcheck source-path=SCRIPTDIR
. "$(dirname "${BASH_SOURCE[0]}")/../members.sh"
here=$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd -P)

# The cases that do not apply.
inapplicable=(
  # An invalid preface gets an HTTP/1.1 response, because the first bytes select the protocol.
  http2/3.5/2
  # Headers after the end of a request reset the stream, but Netty's code is PROTOCOL_ERROR, not STREAM_CLOSED. A server
  # may use that code in place of a more specific one (RFC 9113 §5.4).
  http2/5.1/6
)

# Runs all cases against a member: run_cases ID [OPTION...]
run_cases() {
  local id=$1 report=$work_dir/h2spec-$1.txt result=ok
  shift
  await "member $id is healthy" responds "$id" /health 200 ''
  "$work_dir/h2spec" -port "${client_ports[$id]}" "$@" "${inapplicable[@]}" >"$report" 2>&1 9>&- || result=fail
  [ "$result" = ok ] || grep -A 5 '×' "$report" || true
  "$result" "$(tail -n 1 "$report")"
  if grep -E 'WARN|ERROR' "$work_dir/member-$id.log"; then fail 'a client can fill the log'; fi
  kill_member "$id"
}

# Without a limit on streams, h2spec would skip a case.
options=(--set cluster.bootstrap=true --set internal.calls_per_connection_max=1000)
members=2
begin
(cd "$here" && go build -o "$work_dir/h2spec" .) 9>&-

step 'Plaintext'
start 1 "${options[@]}"
run_cases 1

step 'TLS'
make_certificate
scheme=https
export CURL_CA_BUNDLE=$work_dir/ca.pem
start 2 "${options[@]}" --set "tls.cert_file=$work_dir/member.pem" --set "tls.key_file=$work_dir/member-key.pem"
run_cases 2 -tls

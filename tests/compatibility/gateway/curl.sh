#!/usr/bin/env bash
# Sends the same JSON to two servers, and shows where their answers differ.
#
#   tests/compatibility/gateway/curl.sh ETCD_URL BALSA_URL      such as http://127.0.0.1:12379 http://127.0.0.1:2379
#
# Both must be empty. Compared are the status, the type and the body: with the revisions, without the ids of clusters and
# members, terms and sizes. Of errors that come from the JSON itself only status and code count: etcd's words are Go's.
set -uo pipefail
[ $# = 2 ] || { sed -n '2,7s/^# \{0,1\}//p' "$0"; exit 2; }
work=${KEEP_IN:-$(mktemp -d)}
[ -n "${KEEP_IN:-}" ] || trap 'rm -rf "$work"' EXIT

# say PATH BODY...: one request; the body is what curl sends.
say() {
  local path=$1 body=$2; shift 2
  printf '== %s %s\n' "$path" "$body"
  curl -sS -N -m "${seconds:-10}" -w '\n%{http_code} %{content_type}\n' "$@" "$url$path" ${body:+-d "$body"} 2>/dev/null
}
# The same for what is no valid request.
wrong() { say "$@" | sed -E 's/"(error|message)":"([^"\\]|\\.)*"/"\1":"…"/g'; }
# The same for a stream, of which nothing more is expected after a second.
stream() { seconds=1 say "$@"; }

scenario() {
  url=$1
  say /v3/kv/put '{"key":"Zm9v","value":"YmFy"}'
  say /v3/kv/put '{"key":"Zm9v","value":"YmF6","prev_kv":true}'
  say /v3/kv/put '{"key":"Zm9w"}'
  say /v3/kv/put '{"value":"YmFy"}'
  say /v3/kv/put ' {"key":"Zm9v","ignore_value":true} '
  say /v3/kv/put '{"key":"eA==","ignore_value":true}'
  say /v3/kv/put '{"key":"eA==","ignore_value":true,"value":"eA=="}'
  say /v3/kv/put '{"key":"eA==","lease":5}'
  # Names, numbers and enums in all their forms.
  say /v3/kv/range '{"key":"Zm9v"}'
  say /v3beta/kv/range '{"key":"Zm9v"}'
  say /v3alpha/kv/range '{"key":"Zm9v"}'
  say /v3/kv/range '{"key":"Zm9v","range_end":"Zm9x","limit":1}'
  say /v3/kv/range '{"key":"Zm9v","rangeEnd":"Zm9x","limit":"1","sortOrder":"DESCEND"}'
  say /v3/kv/range '{"key":"Zm9v","range_end":"Zm9x","sort_order":2,"sort_target":"MOD"}'
  say /v3/kv/range '{"key":"Zm9v","range_end":"Zm9x","count_only":true}'
  say /v3/kv/range '{"key":"Zm9v","range_end":"Zm9x","keysOnly":true}'
  say /v3/kv/range '{"key":"AA==","range_end":"AA==","serializable":true}'
  say /v3/kv/range '{"key":"Zm9v","nothing":{"of":["this"]}}'
  say /v3/kv/range '{"key":"Zm9v","revision":"2"}'
  say /v3/kv/range '{"key":"Zm9v","revision":null}'
  say /v3/kv/range '{"key":"Zm9v","revision":99}'
  say /v3/kv/range '{}'
  say /v3/kv/range 'null'
  say /v3/kv/range '' -X POST
  # What is no request.
  wrong /v3/kv/range '{"key":"Zm9v"'
  wrong /v3/kv/range '{"key"'
  wrong /v3/kv/range '{'
  wrong /v3/kv/range '{"key":"!!"}'
  wrong /v3/kv/range '{"key":5}'
  wrong /v3/kv/range '{"key":["Zm9v"]}'
  wrong /v3/kv/range '{"key":"Zm9v","limit":"x"}'
  wrong /v3/kv/range '{"key":"Zm9v","limit":1.5}'
  wrong /v3/kv/range '{"key":"Zm9v","limit":99999999999999999999}'
  wrong /v3/kv/range '{"key":"Zm9v","limit":{}}'
  wrong /v3/kv/range '{"key":"Zm9v","serializable":"true"}'
  wrong /v3/kv/range '{"key":"Zm9v","sort_order":"UP"}'
  wrong /v3/kv/range "{'key':'Zm9v'}"
  wrong /v3/kv/range '{key:"Zm9v"}'
  wrong /v3/kv/range '[]'
  wrong /v3/kv/range '"Zm9v"'
  wrong /v3/kv/range 'key=Zm9v'
  # Transactions.
  say /v3/kv/txn '{"compare":[{"target":"VALUE","key":"Zm9v","value":"YmF6"}],"success":[{"requestPut":{"key":"Zm9v","value":"MQ=="}},{"request_range":{"key":"Zm9v"}}],"failure":[]}'
  say /v3/kv/txn '{"compare":[{"target":3,"result":0,"key":"Zm9v","value":"YmF6"}],"success":[{"request_delete_range":{"key":"Zm9v"}}],"failure":[{"request_range":{"key":"Zm9v"}},{"request_delete_range":{"key":"Zm9w","prev_kv":true}}]}'
  say /v3/kv/txn '{"compare":[{"result":"EQUAL","target":"CREATE","key":"bmV3","create_revision":0}],"success":[{"request_put":{"key":"bmV3","value":"MQ=="}}]}'
  say /v3/kv/txn '{"compare":[{"result":"EQUAL","target":"CREATE","key":"bmV3","create_revision":0}],"success":[{"request_put":{"key":"bmV3","value":"MQ=="}}]}'
  say /v3/kv/txn '{"success":[{"request_txn":{"success":[{"request_put":{"key":"bmV3","value":"Mg=="}}]}}]}'
  say /v3/kv/txn '{"success":[{}]}'
  say /v3/kv/txn '{"success":[{"request_put":{"key":"YQ=="}},{"request_put":{"key":"YQ=="}}]}'
  say /v3/kv/txn '{}'
  say /v3/kv/deleterange '{"key":"Zm9v","prev_kv":true}'
  say /v3/kv/deleterange '{"key":"Zm9v","prev_kv":true}'
  say /v3/kv/deleterange '{"key":"AA==","range_end":"AA=="}'
  say /v3/kv/compaction '{"revision":"3","physical":true}'
  say /v3/kv/compaction '{"revision":3}'
  say /v3/kv/compaction '{"revision":99}'
  say /v3/kv/range '{"key":"Zm9v","revision":"2"}'
  # Streams.
  stream /v3/watch '{"create_request":{"key":"Zm9v","start_revision":"4","prev_kv":true}}'
  stream /v3/watch '{"create_request":{"key":"AA==","range_end":"AA==","start_revision":"4","filters":["NOPUT"]}}'
  stream /v3/watch '{"create_request":{"key":"Zm9v"}}{"create_request":{"key":"Zm9w"}} {"progress_request":{}}'
  stream /v3/watch '{"create_request":{"key":"Zm9v"}}{"cancel_request":{"watch_id":0}}'
  stream /v3/watch '{"create_request":{"key":"Zm9v","start_revision":1}}'
  stream /v3/watch '{"create_request":{"key":"Zm9w","range_end":"Zm9v"}}'
  stream /v3/watch '{"create_request":{"key":"Zm9w","watch_id":"7"}}'
  stream /v3beta/watch '{"create_request":{"key":"Zm9w","watch_id":"7"}}'
  # Members.
  say /v3/cluster/member/list '{}' | sed -E 's/"(name|peerURLs|clientURLs)":("[^"]*"|\[[^]]*\])/"\1":…/g'
  say /v3/maintenance/status '{}' | sed -E 's/"(version|leader|raft[A-Za-z]*|dbSize[A-Za-z]*)":"[^"]*"/"\1":…/g'
  say /v3/maintenance/alarm '{}'
  # Methods and paths.
  say /v3/nothing '{}'
  say /v3/kv/range/ '{}'
  say /v3/kv/range '{}' -X PUT
  say /v3/kv/range '' -X GET
  say /v3/kv/range '' -X OPTIONS
  say /version '' | sed -E 's/[0-9]+\.[0-9]+\.[0-9]+/N.N.N/g'
  say /health ''
  say '/health?exclude=NOSPACE' ''
}

ids='s/"(cluster_id|member_id|raft_term|ID|leader)":"[0-9]+",?//g'
for each in "etcd $1" "balsa $2"; do
  scenario "${each#* }" 2>/dev/null | sed -E "$ids" >"$work/${each%% *}"
done
if diff -U1 "$work/etcd" "$work/balsa"; then
  echo "the same $(grep -c '^== ' "$work/etcd") answers"
else
  exit 1
fi

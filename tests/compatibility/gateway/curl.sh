#!/usr/bin/env bash
# Sends the same JSON to two servers, and shows where their responses differ.
#
#   tests/compatibility/gateway/curl.sh ETCD_URL BALSA_URL      such as http://127.0.0.1:12379 http://127.0.0.1:2379
#
# Both must be empty. It compares status, content type and body, including revisions but not cluster and member ids,
# terms or sizes. For JSON parse errors only status and code count, because etcd's messages come from Go's parser.
set -uo pipefail
[ $# = 2 ] || { sed -n '2,7s/^# \{0,1\}//p' "$0"; exit 2; }
work=${KEEP_IN:-$(mktemp -d)}
[ -n "${KEEP_IN:-}" ] || trap 'rm -rf "$work"' EXIT

# send PATH BODY...: one request; the body is what curl sends.
send() {
  local path=$1 body=$2; shift 2
  printf '== %s %s\n' "$path" "$body"
  curl -sS -N -m "${seconds:-10}" -w '\n%{http_code} %{content_type}\n' "$@" "$url$path" ${body:+-d "$body"} 2>/dev/null
}
# The same for an invalid request, without the error message.
send_invalid() { send "$@" | sed -E 's/"(error|message)":"([^"\\]|\\.)*"/"\1":"…"/g'; }
# The same for a stream, which is read for one second.
stream() { seconds=1 send "$@"; }

scenario() {
  url=$1
  send /v3/kv/put '{"key":"Zm9v","value":"YmFy"}'
  send /v3/kv/put '{"key":"Zm9v","value":"YmF6","prev_kv":true}'
  send /v3/kv/put '{"key":"Zm9w"}'
  send /v3/kv/put '{"value":"YmFy"}'
  send /v3/kv/put ' {"key":"Zm9v","ignore_value":true} '
  send /v3/kv/put '{"key":"eA==","ignore_value":true}'
  send /v3/kv/put '{"key":"eA==","ignore_value":true,"value":"eA=="}'
  send /v3/kv/put '{"key":"eA==","lease":5}'
  # Names, numbers and enums in all their forms.
  send /v3/kv/range '{"key":"Zm9v"}'
  send /v3beta/kv/range '{"key":"Zm9v"}'
  send /v3alpha/kv/range '{"key":"Zm9v"}'
  send /v3/kv/range '{"key":"Zm9v","range_end":"Zm9x","limit":1}'
  send /v3/kv/range '{"key":"Zm9v","rangeEnd":"Zm9x","limit":"1","sortOrder":"DESCEND"}'
  send /v3/kv/range '{"key":"Zm9v","range_end":"Zm9x","sort_order":2,"sort_target":"MOD"}'
  send /v3/kv/range '{"key":"Zm9v","range_end":"Zm9x","count_only":true}'
  send /v3/kv/range '{"key":"Zm9v","range_end":"Zm9x","keysOnly":true}'
  send /v3/kv/range '{"key":"AA==","range_end":"AA==","serializable":true}'
  send /v3/kv/range '{"key":"Zm9v","nothing":{"of":["this"]}}'
  send /v3/kv/range '{"key":"Zm9v","revision":"2"}'
  send /v3/kv/range '{"key":"Zm9v","revision":null}'
  send /v3/kv/range '{"key":"Zm9v","revision":99}'
  send /v3/kv/range '{}'
  send /v3/kv/range 'null'
  send /v3/kv/range '' -X POST
  # Invalid requests.
  send_invalid /v3/kv/range '{"key":"Zm9v"'
  send_invalid /v3/kv/range '{"key"'
  send_invalid /v3/kv/range '{'
  send_invalid /v3/kv/range '{"key":"!!"}'
  send_invalid /v3/kv/range '{"key":5}'
  send_invalid /v3/kv/range '{"key":["Zm9v"]}'
  send_invalid /v3/kv/range '{"key":"Zm9v","limit":"x"}'
  send_invalid /v3/kv/range '{"key":"Zm9v","limit":1.5}'
  send_invalid /v3/kv/range '{"key":"Zm9v","limit":99999999999999999999}'
  send_invalid /v3/kv/range '{"key":"Zm9v","limit":{}}'
  send_invalid /v3/kv/range '{"key":"Zm9v","serializable":"true"}'
  send_invalid /v3/kv/range '{"key":"Zm9v","sort_order":"UP"}'
  send_invalid /v3/kv/range "{'key':'Zm9v'}"
  send_invalid /v3/kv/range '{key:"Zm9v"}'
  send_invalid /v3/kv/range '[]'
  send_invalid /v3/kv/range '"Zm9v"'
  send_invalid /v3/kv/range 'key=Zm9v'
  # Transactions.
  send /v3/kv/txn '{"compare":[{"target":"VALUE","key":"Zm9v","value":"YmF6"}],"success":[{"requestPut":{"key":"Zm9v","value":"MQ=="}},{"request_range":{"key":"Zm9v"}}],"failure":[]}'
  send /v3/kv/txn '{"compare":[{"target":3,"result":0,"key":"Zm9v","value":"YmF6"}],"success":[{"request_delete_range":{"key":"Zm9v"}}],"failure":[{"request_range":{"key":"Zm9v"}},{"request_delete_range":{"key":"Zm9w","prev_kv":true}}]}'
  send /v3/kv/txn '{"compare":[{"result":"EQUAL","target":"CREATE","key":"bmV3","create_revision":0}],"success":[{"request_put":{"key":"bmV3","value":"MQ=="}}]}'
  send /v3/kv/txn '{"compare":[{"result":"EQUAL","target":"CREATE","key":"bmV3","create_revision":0}],"success":[{"request_put":{"key":"bmV3","value":"MQ=="}}]}'
  send /v3/kv/txn '{"success":[{"request_txn":{"success":[{"request_put":{"key":"bmV3","value":"Mg=="}}]}}]}'
  send /v3/kv/txn '{"success":[{}]}'
  send /v3/kv/txn '{"success":[{"request_put":{"key":"YQ=="}},{"request_put":{"key":"YQ=="}}]}'
  send /v3/kv/txn '{}'
  send /v3/kv/deleterange '{"key":"Zm9v","prev_kv":true}'
  send /v3/kv/deleterange '{"key":"Zm9v","prev_kv":true}'
  send /v3/kv/deleterange '{"key":"AA==","range_end":"AA=="}'
  send /v3/kv/compaction '{"revision":"3","physical":true}'
  send /v3/kv/compaction '{"revision":3}'
  send /v3/kv/compaction '{"revision":99}'
  send /v3/kv/range '{"key":"Zm9v","revision":"2"}'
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
  send /v3/cluster/member/list '{}' | sed -E 's/"(name|peerURLs|clientURLs)":("[^"]*"|\[[^]]*\])/"\1":…/g'
  send /v3/maintenance/status '{}' | sed -E 's/"(version|storageVersion|leader|raft[A-Za-z]*|dbSize[A-Za-z]*)":"[^"]*"/"\1":…/g'
  send /v3/maintenance/alarm '{}'
  # Methods and paths.
  send /v3/nothing '{}'
  send /v3/kv/range/ '{}'
  send /v3/kv/range '{}' -X PUT
  send /v3/kv/range '' -X GET
  send /v3/kv/range '' -X OPTIONS
  send /version '' | sed -E 's/[0-9]+\.[0-9]+\.[0-9]+/N.N.N/g'
  send /health ''
  send '/health?exclude=NOSPACE' ''
}

# Recent versions of etcd put random spaces between fields, and no longer repeat the message as "error".
layout='s/([,:]) +(["{[])/\1\2/g; s/^\{"error":"([^"\\]|\\.)*",/{/; s/^\{("code":[0-9]+),(.*)\}$/{\2,\1}/'
ids='s/"(cluster_id|member_id|raft_term|ID|leader)":"[0-9]+",?//g'
for each in "etcd $1" "balsa $2"; do
  scenario "${each#* }" 2>/dev/null | sed -E -e "$layout" -e "$ids" >"$work/${each%% *}"
done
if diff -U1 "$work/etcd" "$work/balsa"; then
  echo "$(grep -c '^== ' "$work/etcd") identical responses"
else
  exit 1
fi

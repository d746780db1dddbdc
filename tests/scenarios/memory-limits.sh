#!/usr/bin/env bash
# Clients that send, or ask for, more than a member with a small heap can hold: what is too much is
# refused in words, honest clients are served meanwhile, and the member is still the same process in
# the end. It also ends when it is asked to.
#
#   tests/scenarios/memory-limits.sh
#
# Ends with 0 when every check passed. What it can be told by variables stands at the top of
# scripts/cluster.sh, and HONEST_SECONDS_MAX, how long half of the honest requests may take; 5 when not
# given.
set -euo pipefail
# shellcheck source-path=SCRIPTDIR
. "$(dirname "${BASH_SOURCE[0]}")/../../scripts/cluster.sh"
# shellcheck source-path=SCRIPTDIR
. "$(dirname "${BASH_SOURCE[0]}")/clients.sh"

export BALSA_JAVA_OPTS=${BALSA_JAVA_OPTS:--Xmx256m}
honest_seconds_max=${HONEST_SECONDS_MAX:-5}

# 20 MB in 20 values, one of them `large`.
fill() {
  local i
  head -c 1000000 /dev/zero | tr '\0' x >"$folder/value"
  for i in large {1..19}; do
    ask 1 "/kv/$i" --data-binary "@$folder/value"
    [ "$status" = 200 ] || give_up "cannot store a value: $status $answer"
  done
  head -c 20000 "$folder/value" >"$folder/small"
  ask 1 /kv/small --data-binary "@$folder/small"
  ok "20 MB are stored"
}

# Honest clients work while others attack: attack WHAT NUMBER EXPECTED-ANSWERS
attack() {
  local honest report took
  step "$2 clients: $1"
  # A member that does something for the first time is slow in any case.
  clients 1 "$1" seconds=1 clients=1 >/dev/null
  clients 1 honest seconds=4 clients=4 >"$folder/honest" &
  honest=$!
  report=$(clients 1 "$1" seconds=4 "clients=$2")
  wait "$honest"
  printf '   %s\n   %s\n' "$report" "$(tr '\n' ' ' <"$folder/honest")"
  if [[ $report =~ $3 ]]; then
    ok "they were told, or wait"
  else
    wrong "they were not answered as they should be: $3"
  fi
  if is_running 1 && grep -q ' 0 errors' "$folder/honest"; then
    ok "honest clients saw no error"
  else
    wrong "honest clients saw errors, or the member has ended"
  fi
  took=$(number p50_us "$(cat "$folder/honest")")
  if [ "$took" -le $((honest_seconds_max * 1000000)) ]; then
    ok "half of their requests took up to $took us, and $calm us before"
  else
    wrong "half of their requests took $took us or more, and $calm us before"
  fi
}

begin
prepare_clients
start 1 --set cluster.bootstrap=true
await "member 1 leads" find_leader
fill
calm=$(number p50_us "$(clients 1 honest seconds=2 clients=4)")
printf '   half of all requests take less than %s us when nobody attacks\n' "$calm"

attack unfinished-bodies 300 '503=[1-9]'
attack many-fields 12 '400=12'
attack unread-answers 300 '200=[1-9]'
attack unread-ranges 20 'asked|cut off'
attack unfinished-calls 300 'asked|cut off'
# A thousand calls of each client stay open.
for calls in waiting-locks unread-watches unread-leaders unread-renewals unread-values; do
  attack "$calls" 4 'asked|cut off'
done

step 'The end'
ask 1 /kv/large
if [ "$status" = 200 ]; then ok "it serves large values, too"; else wrong "it answers $status"; fi
kill "${pids[1]}"
ended_by=$((SECONDS + deadline_seconds))
while is_running 1 && [ "$SECONDS" -lt "$ended_by" ]; do sleep "$look_seconds"; done
if is_running 1; then wrong "it does not end when asked to"; else ok "it ends when asked to"; fi

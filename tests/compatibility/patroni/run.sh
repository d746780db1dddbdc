#!/usr/bin/env bash
# Two PostgreSQL servers whose primary Patroni elects through three members of Balsa. The primary is killed, then Balsa's
# leader. At no time are there two primaries, writes resume after each fault, and none is lost.
#
#   tests/compatibility/patroni/run.sh
#
# Needs Patroni and PostgreSQL (Debian: apt install patroni postgresql). scripts/cluster.sh lists the environment
# variables.
set -euo pipefail
# shellcheck source-path=SCRIPTDIR
. "$(dirname "${BASH_SOURCE[0]}")/../members.sh"

deadline_seconds=${DEADLINE_SECONDS:-120}
bin=$(printf '%s\n' /usr/lib/postgresql/*/bin | sort -V | tail -1)
for program in patroni "$bin/postgres"; do
  command -v "$program" >/dev/null ||
    { echo "$program is missing (Debian: apt install patroni postgresql)" >&2; exit 2; }
done
# PostgreSQL refuses to run as root.
as_user=()
[ "$(id -u)" -ne 0 ] || as_user=(runuser -u postgres --)

configure() {
  cat >"$databases/$1.yml" <<EOF
scope: balsa
name: pg$1
restapi: {listen: "$host:${api_ports[$1]}", connect_address: "$host:${api_ports[$1]}"}
etcd3: {hosts: ["$(client 1)", "$(client 2)", "$(client 3)"]}
bootstrap:
  dcs: {ttl: 20, loop_wait: 2, retry_timeout: 5, synchronous_mode: true, postgresql: {use_pg_rewind: true}}
  initdb: [{encoding: UTF8}, data-checksums]
  pg_hba: [host all all $host/32 trust, host replication all $host/32 trust, local all all trust]
postgresql:
  listen: $host:${sql_ports[$1]}
  connect_address: $host:${sql_ports[$1]}
  data_dir: $databases/data$1
  bin_dir: $bin
  parameters: {unix_socket_directories: "$databases"}
  authentication:
    superuser: {username: postgres, password: secret}
    replication: {username: replicator, password: secret}
EOF
}

start_patroni() {
  "${as_user[@]}" patroni "$databases/$1.yml" >>"$databases/patroni$1.log" 2>&1 9>&- &
}

# Kills Patroni and its PostgreSQL, which a single `kill -9` would leave behind.
kill_server() {
  local server=$databases/data$1/postmaster.pid
  pkill -9 -f "$databases/$1.yml" || true
  [ ! -e "$server" ] || kill -9 "$(head -1 "$server")" 2>/dev/null || true
  printf '   killed PostgreSQL %s\n' "$1"
}

is_primary() {
  [ "$(curl --silent --noproxy '*' --max-time 5 --output /dev/null --write-out '%{http_code}' \
    "http://$host:${api_ports[$1]}/primary" 9>&-)" = 200 ]
}

# Sets `primary` to the server that reports that role: a condition for await.
find_primary() {
  local id
  for id in 1 2; do
    if is_primary "$id"; then
      primary=$id
      return 0
    fi
  done
  return 1
}

sql() {
  "$bin/psql" --no-psqlrc --quiet --tuples-only --no-align -h "$host" -p "${sql_ports[$1]}" -U postgres \
    --command "$2" 2>/dev/null 9>&-
}

# Polls whether both servers accept writes, as only a primary does.
detect_split_brain() {
  while true; do
    if [ "$(sql 1 'select pg_is_in_recovery()')$(sql 2 'select pg_is_in_recovery()')" = ff ]; then
      date +'two primaries at %T' >>"$databases/two-primaries"
    fi
    sleep 0.2
  done
}

# A write that the current primary acknowledges: a condition for await.
write_next() {
  find_primary && sql "$primary" "insert into written values ($next)" && next=$((next + 1))
}

stop_databases() {
  local id
  kill "$detector" 2>/dev/null || true
  for id in 1 2; do
    kill_server "$id" >/dev/null
  done
  rm -rf "$databases"
}

begin
databases=$(mktemp -d "${TMPDIR:-/tmp}/balsa-patroni.XXXXXX")
[ "$(id -u)" -ne 0 ] || chown postgres "$databases"
detector=0
trap 'result=$?; [ "$failed" -eq 0 ] && [ "$result" -eq 0 ] || tail -n 20 "$databases"/*.log; stop_databases; (exit "$result"); finish' EXIT
take_free_ports
api_ports=(0 "${given[@]}")
take_free_ports
sql_ports=(0 "${given[@]}")
start_three

step 'Start two PostgreSQL servers'
for id in 1 2; do
  configure "$id"
  start_patroni "$id"
done
await 'one of them is the primary' find_primary
await 'it creates a table' sql "$primary" 'create table if not exists written (number int)'
# Everything that the primary acknowledges is on the other one, too.
has_replica() { [ "$(sql "$primary" "select count(*) from pg_stat_replication where sync_state = 'sync'")" = 1 ]; }
await 'the other one follows it' has_replica
detect_split_brain &
detector=$!
next=1
await 'it accepts a write' write_next

step 'Kill the primary'
old=$primary
kill_server "$old"
other_leads() { find_primary && [ "$primary" != "$old" ]; }
await 'the other one is the primary' other_leads
await 'it accepts a write' write_next
start_patroni "$old"
await 'the first one follows it' has_replica

step "Kill Balsa's leader"
agree_on_a_leader
kill_member "$leader"
await 'there is a primary' find_primary
await 'it accepts a write' write_next
await 'Balsa has another leader' agree_on_a_leader

step 'Verify'
if [ "$(sql "$primary" 'select count(distinct number) from written')" -ge 3 ]; then
  ok 'no write is lost'
else
  fail 'writes are lost'
fi
if [ -e "$databases/two-primaries" ]; then
  fail "$(head -1 "$databases/two-primaries")"
else
  ok 'there were never two primaries'
fi

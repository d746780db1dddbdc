# Behavior of a member whose disk fills up
#
# Needs root, to mount a small tmpfs.

option mib 320 'size of the disk'

say() { printf '%-40s %s\n' "$1" "$2"; }

status() { http --output /dev/null --max-time 5 --write-out '%{http_code}' "$@" || true; }

put() { "$balsa" put "$@" --endpoints "$client" --timeout 5s; }

get() { "$balsa" get "$1" --endpoints "$client"; }

main() {
  local start
  size=1 client=127.0.0.1:$port
  build_balsa
  mount -t tmpfs -o "size=${opt[mib]}m" tmpfs "$data"
  fallocate -l 64M "$data/ballast"
  ln -s "$scratch/log" "$data/$port-1.log" # Keeps the member's output off the full disk.
  log_level=warn start_balsa "$port"
  await_ready "$client"
  put before full >/dev/null
  bench put --keys 1000000 --value-bytes 4096 --clients 64 --requests 200000 --warmup 0s --endpoints "$client" \
    >"$scratch/bench" 2>&1 || true
  say 'until the disk was full' "$(sed -n 's/^throughput *//p' "$scratch/bench")"
  say '' "$(sed -n 's/^failed *//p' "$scratch/bench")"
  say 'write' "$(put after x 2>&1 | head -1)"
  say 'exit code of a write' "$(put after x >/dev/null 2>&1 && echo 0 || echo $?)"
  say 'POST /kv/after' "$(status --data x "http://$client/kv/after")"
  say 'linearizable read' "$(get before 2>&1 | head -1)"
  say '/ready?status' "$(status "http://$client/ready?status")"
  say '/health' "$(http --max-time 5 "http://$client/health")"
  say 'free space' "$(df --output=avail -BK "$data" | tail -1)"
  rm "$data/ballast"
  start=$(millis)
  until put after x >/dev/null 2>&1; do check_members; done
  say 'first write after freeing space' "$(($(millis) - start)) ms"
  stop_member 0 KILL
  restart_member 0
  await_ready "$client"
  say 'values after kill -9 and restart' "$(get before) $(get after)"
  sed 's/^/  log: /' "$scratch/log"
}

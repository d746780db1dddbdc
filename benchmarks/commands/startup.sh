# Startup of a single member until its first write, with and without the AOT cache
#
# Each round bootstraps a new cluster in an empty directory. The phases:
#
#   campaign   from process start until the member starts an election: JVM, configuration, log
#   election   until it is the leader
#   ports      until it listens for clients
#   write      until the first write is acknowledged

option rounds 10 'starts with and without the cache'

# Sends one write on a new connection. Fails unless the status is 200.
write_once() {
  local status
  { exec 3<>"/dev/tcp/127.0.0.1/$port"; } 2>/dev/null || return 1
  printf 'POST /kv/first HTTP/1.1\r\nHost: a\r\nContent-Length: 1\r\nConnection: close\r\n\r\n1' >&3
  IFS= read -r status <&3 || status=
  exec 3>&-
  [[ $status == *' 200 '* ]]
}

# logged TEXT: the timestamp of the first log line that contains TEXT, in milliseconds.
logged() { sed -n "/$1/{s/.*\"timestamp\":\([0-9]*\).*/\1/p;q}" "$data/$port-1.log"; }

# measure [JVM OPTION]: prints the milliseconds of each phase, their total, and the CPU time.
measure() {
  local start end cpu campaign leader up
  start=$(millis)
  log_level=info start_balsa "$port" logging.format=json "$@"
  until write_once; do
    check_members
    read -r -t 0.005 -u 4 || true
  done
  end=$(millis) cpu=$(cpu_millis "${members[0]}")
  stop_member 0 TERM
  campaign=$(logged ' started an election ') leader=$(logged ' became leader ') up=$(logged ' is up: ')
  [[ $campaign && $leader && $up ]] || fail "the member's log lacks an expected line"
  echo $((campaign - start)) $((leader - campaign)) $((up - leader)) $((end - up)) $((end - start)) "$cpu"
  stop_clusters
}

main() {
  local variant column
  size=1
  build_balsa
  # A timed read from this pipe replaces `sleep`, whose hundreds of processes would take a core from the member.
  mkfifo "$scratch/empty"
  exec 4<>"$scratch/empty"
  for _ in $(seq "${opt[rounds]}"); do
    measure -XX:AOTMode=off >>"$scratch/without"
    measure >>"$scratch/with"
  done

  echo "$(machine), $("$jdk/bin/java" -version 2>&1 | sed -n 2p)"
  echo "${opt[rounds]} rounds, medians in ms"
  printf '%-14s %9s %9s %9s %9s %9s %9s   %s\n' '' campaign election ports write total CPU 'total: min, max'
  for variant in without with; do
    printf '%-14s' "$variant cache"
    for column in 1 2 3 4 5 6; do
      printf ' %9s' "$(cut -d ' ' -f "$column" "$scratch/$variant" | median)"
    done
    echo "   $(cut -d ' ' -f 5 "$scratch/$variant" | sort -n | sed -n '1p;$p' | paste -sd ' ')"
  done
}

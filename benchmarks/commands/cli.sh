# Run time of short CLI commands, compared with etcdctl
#
# Each round runs every command once, against a single member. On a busy machine, the minimum is most reliable.

option rounds 20 'runs of each command'

run_command() {
  local cli=$app/bin/balsa client=127.0.0.1:$port
  case $1 in
    'balsa --version') "$cli" --version ;;
    'etcdctl version') etcdctl version ;;
    'balsa get') "$cli" get --endpoints "$client" key ;;
    'balsa get --prefix') "$cli" get --endpoints "$client" --prefix key ;;
    'etcdctl get') etcdctl --endpoints "$client" get key ;;
    'balsa put') "$cli" put --endpoints "$client" key value ;;
    'etcdctl put') etcdctl --endpoints "$client" put key value ;;
  esac >/dev/null
}

# Reads seconds, and prints milliseconds.
min_and_median() {
  sort -n | awk '{ sorted[NR] = $1 * 1000 } END { printf "%6d %6d", sorted[1], sorted[int((NR + 1) / 2)] }'
}

main() {
  local name TIMEFORMAT='%R %U %S'
  local names=('balsa --version' 'etcdctl version' 'balsa get' 'balsa get --prefix' 'etcdctl get' 'balsa put' 'etcdctl put')
  require etcdctl
  build_balsa
  export JAVA_HOME=$jdk
  size=1 start_balsa "$port" -XX:TieredStopAtLevel=1
  await_ready "127.0.0.1:$port"
  run_command 'balsa put'
  sleep 5 # Let the member become idle.

  for _ in $(seq "${opt[rounds]}"); do
    for name in "${names[@]}"; do
      { time run_command "$name" 2>&3; } 3>&2 2>>"$scratch/$name"
    done
  done

  echo "$(machine), ${opt[rounds]} rounds; minimum and median in ms"
  printf '%-18s %13s   %13s\n' '' elapsed CPU
  for name in "${names[@]}"; do
    printf '%-18s %s   %s\n' "$name" "$(awk '{ print $1 }' "$scratch/$name" | min_and_median)" \
      "$(awk '{ print $2 + $3 }' "$scratch/$name" | min_and_median)"
  done
}

figures() {
  awk -v OFS='|' '/^(balsa|etcdctl) / && !/^balsa get +[0-9]/ { sub(/^--/, "", $2); print $2, $1, $(NF - 2) " (" $(NF - 3) ")" }'
}

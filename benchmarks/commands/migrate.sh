# Migration from etcd: the speed of the copy compared with etcd's writes, and the pause of a switch under load
#
# 64 clients write to etcd while the migration is interrupted, and it then copies that backlog. For the switch, they write
# without a pause.

etcd_option
option puts 100000 'puts in the backlog'

migrate() { JAVA_HOME=$jdk "$app/bin/balsa" migrate --from "$from" --endpoints "$to" --temp-dir "$data" "$@" </dev/null; }

# Copies everything, prints the line with the speed, and lets etcd accept puts again.
follow() {
  migrate --switch | grep 'has caught up'
  local member
  member=$(http "http://${from%%,*}/v3/maintenance/alarm" --data '{}' | sed -E 's/.*"memberID":"([0-9]+)".*/\1/')
  http "http://${from%%,*}/v3/maintenance/alarm" --output /dev/null \
    --data "{\"action\":\"DEACTIVATE\",\"alarm\":\"NOSPACE\",\"memberID\":\"$member\"}"
}

main() {
  from=$(endpoints "$port") to=$(endpoints $((port + 10)))
  build_balsa
  build_etcd
  start_etcd "$port"
  start_balsa $((port + 10))
  await_ready "$from,$to"
  fill --endpoints "$from"
  follow >/dev/null

  bench put --clients 64 --requests "${opt[puts]}" --warmup 0s --timeout 60s --endpoints "$from" >"$data/writes"
  follow | awk -v etcd="$(bench_result throughput "$data/writes")" '{ rate = $8 * 1000 / $11
    printf "etcd wrote %d revisions/s, and the copy %d: %.1f times as many\n", etcd, rate, rate / etcd }'

  bench put --clients 64 --duration 30s --endpoints "$from" >/dev/null &
  sleep 5
  migrate --switch | sed -n 's/.* after \([0-9]* ms\).*/the switch under load paused puts for \1/p'
  wait $!
  echo "$(etcd_version), $(machine)"
}

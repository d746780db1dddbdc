# What the continuous backup costs in throughput, and how long a restore takes
#
# First, a cluster without a backup and one with it take turns under puts of 256 bytes from 64 clients. A turn should span
# several uploads. Then one member is filled with values of 10,000 bytes and killed, and its backup is restored.

option url '' 'an empty destination, such as s3://BUCKET/PATH; by default, a directory next to the data'
option rounds 5 'rounds of the throughput measurement; 0 skips it'
option seconds 20 'length of a round, per cluster'
option warmup 40 'seconds of puts per cluster before the first round'
option mib 10240 'size of the store that is restored; 0 skips the restore'

# destination NAME: a subdirectory of the destination.
destination() {
  local url=${opt[url]:-$data/backups}
  local path=${url%%\?*}
  printf '%s' "$path/$1${url:${#path}}"
}

# revision PORT
revision() { http --data '{"key":"YQ=="}' "http://127.0.0.1:$1/v3/kv/range" | sed -E 's/.*"revision":"([0-9]+)".*/\1/'; }

# The CPU time in milliseconds and the revision of each cluster.
counters() {
  echo "$(cpu_millis "${members[@]:0:size}") $(revision "$port") $(cpu_millis "${members[@]:size}") $(revision "$second_port")"
}

# An upload may fall into the other cluster's turn. So the CPU time, which does not depend on that, is compared too.
measure_throughput() {
  local before clusters
  clusters=without=$(endpoints "$port"),with=$(endpoints "$second_port")
  start_balsa "$port"
  start_balsa "$second_port" "backup.url=$(destination throughput)"
  await_ready "$(endpoints "$port"),$(endpoints "$second_port")"
  bench put --clients 64 --warmup 0s --duration "${opt[warmup]}s" --endpoints "$(endpoints "$second_port")" >/dev/null
  bench put --clients 64 --warmup 0s --duration "${opt[warmup]}s" --endpoints "$(endpoints "$port")" >/dev/null
  before=$(counters)
  bench put --interleave "$clusters" --rounds "${opt[rounds]}" --clients 64 --duration "${opt[seconds]}s" --warmup 200ms \
    --warmup-rounds 0 --no-fill
  echo "$before $(counters)" | awk '{ without = 1000 * ($5 - $1) / ($6 - $2); with = 1000 * ($7 - $3) / ($8 - $4)
    printf "CPU time per put: %d µs without a backup, %d µs with one (%+.1f %%)\n", without, with, 100 * (with / without - 1) }'
  stop_clusters
}

# has_backup_of REVISION
has_backup_of() {
  http "http://127.0.0.1:$port/metrics" |
    awk -v wanted="$1" '/^backup_revision/ && $2 != "NaN" && $2 + 0 >= wanted { found = 1 } END { exit !found }'
}

measure_restore() {
  local began keys=$((opt[mib] * 1048576 / 10000))
  size=1
  printf '\nA store of %s MiB\n' "${opt[mib]}"
  start_balsa "$port" "backup.url=$(destination restore)" "limits.store_bytes_max=$(((2 * opt[mib] + 64) << 20))"
  await_ready "127.0.0.1:$port"
  fill --keys "$keys" --value-bytes 10000 --endpoints "127.0.0.1:$port"
  began=$(millis)
  until has_backup_of $((keys + 1)); do
    check_members
    sleep 0.2
  done
  echo "the backup is complete $(($(millis) - began)) ms after the last write"
  stop_member 0 KILL
  members=()
  rm -rf "${data:?}/$port-1"
  began=$(millis)
  JAVA_HOME=$jdk "$app/bin/balsa" restore "$(destination restore)" --data-dir "$data/restored" >/dev/null ||
    fail 'the restore failed'
  echo "restore $(($(millis) - began)) ms"
}

main() {
  build_balsa
  "$balsa" --version
  [ "${opt[rounds]}" = 0 ] || measure_throughput
  [ "${opt[mib]}" = 0 ] || measure_restore
  machine
}

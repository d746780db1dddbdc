# CPU profile of three members, by category
#
# Uses async-profiler, which Maven downloads. The collapsed stacks are kept in benchmarks/target/profiles, for flame
# graphs. A workload is KIND:CLIENTS, where KIND is put, get (linearizable), local (serializable get), cold (the first
# puts of a new cluster) or start (a single member until its first write).

option workloads start:1,cold:64,put:256,get:256,local:256,put:1,get:1 'workloads to profile'
option seconds 10 'length of each profile'
option warmup 40 'seconds of puts before the warm workloads'

# A sample belongs to the first category whose pattern matches its stack. A stack begins with the thread name.
categories=(
  "JIT compilation=^.(C[12] Compiler|Training)"
  'garbage collection=^.(GC Thread|G1 |VM Thread)'
  'startup, on the main thread=^.(main|load-libraries)'
  'snapshots and merges=^[^;]*(snapsh|merge)'
  'parking and waking threads=Unsafe\.(un)?park|Native\.(epollWait|eventFd)'
  'log=^[^;]*(disk|segment)'
  'socket system calls=FileDescriptor\.(read|write)|Socket\.(send|recv)'
  'store=io/balsa/kv/'
  'Raft and transport=^[^;]*raft-'
  "services=io/balsa/[^;]*(;(io/balsa|java|jdk|com/google)/[^;]*|;[^;/]*)*$"
  'gRPC and Netty on the client port=io/(grpc|netty)/'
  'other=.'
)

# profiler COMMAND: sends it to each member. %p stands for the process ID.
profiler() {
  local pid
  for pid in "${members[@]}"; do
    "$jdk/bin/jcmd" -J-XX:TieredStopAtLevel=1 "$pid" JVMTI.agent_load "$scratch/$library" "\"$1\"" >/dev/null
  done
}

# run_load KIND CLIENTS SECONDS
run_load() {
  local kind=(put)
  [ "$1" != get ] || kind=(get --consistency linearizable)
  [ "$1" != local ] || kind=(get --consistency serializable)
  bench "${kind[@]}" --clients "$2" --duration "$3s" --warmup 0s --no-fill \
    --endpoints "$(endpoints "$port")" >"$scratch/bench"
}

# Prints one line per category: the workload, the category and its share. Against a warm cluster, the load generator
# first gets a few seconds to warm up.
profile() {
  local load=${1%:*} file=$here/target/profiles/${1/:/-}.txt generator=
  if [ "$load" = start ]; then
    http --fail --output /dev/null --data 1 "http://127.0.0.1:$port/kv/first"
  elif [ "$load" = cold ]; then
    profiler start,event=cpu,interval=2ms,threads
    run_load put "${1#*:}" "${opt[seconds]}"
  else
    run_load "$load" "${1#*:}" $((opt[seconds] + 10)) &
    generator=$!
    sleep 8
    profiler start,event=cpu,interval=2ms,threads
    sleep "${opt[seconds]}"
  fi
  profiler "stop,collapsed,threads,file=$scratch/stacks-%p"
  [ -z "$generator" ] || wait "$generator"
  cat "$scratch"/stacks-* >"$file"
  rm "$scratch"/stacks-*
  printf '%s\n' "${categories[@]}" | awk -v load="$1" '
    NR == FNR { name[NR] = substr($0, 1, index($0, "=") - 1); pattern[NR] = substr($0, index($0, "=") + 1); count = NR; next }
    { for (i = 1; $0 !~ pattern[i]; i++); samples[i] += $NF; all += $NF }
    END { for (i = 1; i <= count; i++) printf "%s\t%s\t%.0f %%\n", load, name[i], 100 * samples[i] / all }' - "$file"
}

# new_cluster [WORD...]
new_cluster() {
  stop_clusters
  start_balsa "$port" "$@"
  await_ready "$(endpoints "$port")"
}

main() {
  local load is_warm=false
  library=linux-$([ "$(uname -m)" = aarch64 ] && echo arm64 || echo x64)/libasyncProfiler.so
  build_balsa
  mvn -q -B -N -f "$tree/pom.xml" dependency:copy -Dartifact=tools.profiler:async-profiler:4.6 \
    "-DoutputDirectory=$scratch" >&2
  (cd "$scratch" && "$jdk/bin/jar" --extract --file async-profiler-*.jar "$library")
  mkdir -p "$here/target/profiles"

  for load in $(items workloads); do
    case $load in
      start:*)
        size=1 new_cluster "-agentpath:$scratch/$library=start,event=cpu,interval=1ms,threads"
        is_warm=false
        ;;
      cold:*)
        new_cluster
        is_warm=false
        ;;
      put:* | get:* | local:*)
        if ! $is_warm; then
          new_cluster
          run_load put 256 "${opt[warmup]}"
          run_load get 256 $((opt[warmup] / 4 + 1))
          is_warm=true
        fi
        ;;
      *) usage_error "unknown workload '$load'" ;;
    esac
    profile "$load" >>"$scratch/shares"
  done

  awk -F '\t' '
    $1 != load { load = $1; head = head sprintf("%11s", load); row = 0 }
    { name[++row] = $2; shares[row] = shares[row] sprintf("%11s", $3) }
    END { printf "%-35s%s\n", "", head; for (i = 1; i <= row; i++) printf "%-35s%s\n", name[i], shares[i] }' "$scratch/shares"
}

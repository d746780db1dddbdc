#!/usr/bin/env bash
# Where the processor time of three members goes, by async-profiler, which comes from Maven Central.
#
#   benchmarks/profile.sh [LOAD:CLIENTS …]      # start:1 cold:64 put:256 get:256 local:256 put:1 get:1 unless given
#
# A LOAD is put, get (linearizable), local (serializable gets), cold (the first puts of a new group), or
# start (a single member until its first write).
# SECONDS_EACH (10) and WARM_UP (40) come from the environment. The stacks of each load stay in
# benchmarks/target/profiles, for a flame graph. Linux only. Everything it starts it ends.
set -euo pipefail
# shellcheck source=benchmarks/groups.sh
. "$(dirname "${BASH_SOURCE[0]}")/groups.sh"
# shellcheck source=scripts/jdk.sh
. "$tree/scripts/jdk.sh"

jdk=$(find_jdk)
seconds=${SECONDS_EACH:-10}
loads=("$@")
[ $# -gt 0 ] || loads=(start:1 cold:64 put:256 get:256 local:256 put:1 get:1)
port=24400
stacks=$tree/benchmarks/target/profiles
library=linux-$([ "$(uname -m)" = aarch64 ] && echo arm64 || echo x64)/libasyncProfiler.so

# A sample belongs to the first part whose pattern its stack has. A stack begins with its thread.
parts=(
  "Java's compilers=^.(C[12] Compiler|Training)"
  'garbage collection=^.(GC Thread|G1 |VM Thread)'
  'starting, on the main thread=^.(main|load-libraries)'
  'snapshots and their merges=^[^;]*(snapsh|merge)'
  'sleeping and waking=Unsafe\.(un)?park|Native\.(epollWait|eventFd)'
  'the log=^[^;]*(disk|segment)'
  'sockets, in Linux=FileDescriptor\.(read|write)|Socket\.(send|recv)'
  'the store=io/balsa/kv/'
  'Raft and the transport=^[^;]*raft-'
  "Balsa's services=io/balsa/[^;]*(;(io/balsa|java|jdk|com/google)/[^;]*|;[^;/]*)*$"
  'gRPC and Netty at the client port=io/(grpc|netty)/'
  'other=.'
)

# profiler COMMAND: for each member, with its pid in place of %p.
profiler() {
  local pid
  for pid in "${members[@]}"; do
    "$jdk/bin/jcmd" -J-XX:TieredStopAtLevel=1 "$pid" JVMTI.agent_load "$scratch/$library" "\"$1\"" >/dev/null
  done
}

# bench LOAD CLIENTS SECONDS
bench() {
  local kind=(put)
  [ "$1" != get ] || kind=(get --consistency linearizable)
  [ "$1" != local ] || kind=(get --consistency serializable)
  "$tree/balsa" bench "${kind[@]}" --clients "$2" --duration "$3s" --warmup 0s --no-fill \
    --endpoints "$(endpoints "$port")" >"$scratch/bench"
}

# Prints a line for each part: the load, the part, and its share. The load generator is as fresh as a
# cold group, and has some seconds to warm up beside a warm one.
profile() {
  local load=${1%:*} file=$stacks/${1/:/-}.txt generator=
  if [ "$load" = start ]; then
    curl --silent --fail --noproxy '*' --output /dev/null --data 1 "http://127.0.0.1:$port/kv/first"
  elif [ "$load" = cold ]; then
    profiler start,event=cpu,interval=2ms,threads
    bench put "${1#*:}" "$seconds"
  else
    bench "$load" "${1#*:}" $((seconds + 10)) &
    generator=$!
    sleep 8
    profiler start,event=cpu,interval=2ms,threads
    sleep "$seconds"
  fi
  profiler "stop,collapsed,threads,file=$scratch/stacks-%p"
  [ -z "$generator" ] || wait "$generator"
  cat "$scratch"/stacks-* >"$file"
  rm "$scratch"/stacks-*
  printf '%s\n' "${parts[@]}" | awk -v load="$1" '
    NR == FNR { name[NR] = substr($0, 1, index($0, "=") - 1); pattern[NR] = substr($0, index($0, "=") + 1); count = NR; next }
    { for (i = 1; $0 !~ pattern[i]; i++); samples[i] += $NF; all += $NF }
    END { for (i = 1; i <= count; i++) printf "%s\t%s\t%.0f %%\n", load, name[i], 100 * samples[i] / all }' - "$file"
}

start_group() {
  end_groups
  start_balsa "$tree/balsa" "$port"
  await_group "$(endpoints "$port")"
}

"$tree/balsa" --version >/dev/null
mvn -q -B -N -f "$tree/pom.xml" dependency:copy -Dartifact=tools.profiler:async-profiler:4.6 \
  "-DoutputDirectory=$scratch" >&2
(cd "$scratch" && "$jdk/bin/jar" --extract --file async-profiler-*.jar "$library")
mkdir -p "$stacks"

is_warm=false
for load in "${loads[@]}"; do
  if [ "${load%:*}" = start ]; then
    size=1 BALSA_JAVA_OPTS="-agentpath:$scratch/$library=start,event=cpu,interval=1ms,threads" start_group
    is_warm=false
  elif [ "${load%:*}" = cold ]; then
    start_group
    is_warm=false
  elif ! $is_warm; then
    start_group
    bench put 256 "${WARM_UP:-40}"
    bench get 256 10
    is_warm=true
  fi
  profile "$load" >>"$scratch/shares"
done

awk -F '\t' '
  $1 != load { load = $1; head = head sprintf("%11s", load); row = 0 }
  { name[++row] = $2; shares[row] = shares[row] sprintf("%11s", $3) }
  END { printf "%-34s%s\n", "", head; for (i = 1; i <= row; i++) printf "%-34s%s\n", name[i], shares[i] }' "$scratch/shares"

# Set-up that the subcommands of benchmarks/run share: builds, clusters on loopback, measurements and cleanup.

tree=${here%/*}
balsa=$tree/balsa
# The process IDs of all members, in the order they were started.
members=()
# The number of members in clusters started from now on.
size=3
# First client ports for two clusters. A member's peer port is its client port plus one.
port=24000
second_port=24020

fail() {
  printf 'benchmarks/run: %s\n' "$1" >&2
  exit 1
}

# require COMMAND...
require() {
  local name
  for name in "$@"; do
    command -v "$name" >/dev/null || fail "'$subcommand' needs $name, which is not on the PATH"
  done
}

set_up() {
  # shellcheck source=scripts/jdk.sh
  . "$tree/scripts/jdk.sh"
  jdk=$(find_jdk)
  export LC_NUMERIC=C ETCDCTL_API=3
  scratch=$(mktemp -d)
  data=$scratch/members
  mkdir "$data"
  trap clean_up EXIT
}

clean_up() {
  stop_clusters
  rm -rf "$scratch"
}

# Builds

# build_balsa [COMMIT]: builds and trains the source tree, or a commit, if necessary, and sets `app` to its installation directory.
build_balsa() {
  local current hash source=$tree
  require curl
  if [ -n "${1:-}" ]; then
    hash=$(git -C "$tree" rev-parse --verify --quiet "$1^{commit}") || usage_error "'$1' is not a commit"
    source=$here/target/commits/$hash
    if [ ! -d "$source" ]; then
      mkdir -p "$source.new" && git -C "$tree" archive "$hash" | tar -x -C "$source.new" && mv "$source.new" "$source"
    fi
  fi
  JAVA_HOME=$jdk "$source/balsa" --version >/dev/null
  read -r current <"$source/target/app/current"
  app=$source/target/app/$current
  [ -s "$app/lib/serve.aot" ] || JAVA_HOME=$jdk "$source/balsa" train
}

# Builds the Java benchmarks, and sets `classpath`.
build_benchmarks() {
  require mvn
  (cd "$tree" && mvn -q -B -ntp -pl benchmarks -am package -Dmaven.test.skip -DskipChecks) >&2
  classpath=$here/target/unchecked/classes:$(<"$here/target/unchecked/classpath")
}

# build_peer NAME INTERFACE CLASS: downloads a library, compiles its adapters, and adds its class path to `peers`. Each
# gets its own, ahead of Balsa's, because they need other versions of the same dependencies.
build_peer() {
  local to=$here/target/peers/$1 plugin=org.apache.maven.plugins:maven-dependency-plugin:3.11.0
  if [ ! -d "$to/classes" ]; then
    mvn -q -B -ntp -f "$here/peers/$1/pom.xml" "$plugin:copy-dependencies" -DoutputDirectory="$to"
    if [ "$1" = jraft ]; then
      mvn -q -B -ntp -N -f "$tree/pom.xml" "$plugin:copy" -DoutputDirectory="$to" \
        -Dartifact=com.alipay.sofa:jraft-core:1.4.1
    fi
  fi
  rm -rf "$to/classes" && mkdir -p "$to/classes/META-INF/services"
  "$jdk/bin/javac" -nowarn -proc:none -d "$to/classes" -cp "$to/*:$classpath" "$here/peers/$1"/*.java \
    2> >(grep -v '^Note:' >&2)
  echo "$3" >"$to/classes/META-INF/services/io.balsa.benchmarks.group.contender.$2"
  peers+=("path.$1=$to/classes:$to/*:$classpath")
}

# java_benchmark CLASS ARGUMENT...: runs a class in io.balsa.benchmarks, with a heap of `heap`.
java_benchmark() {
  "$jdk/bin/java" --enable-native-access=ALL-UNNAMED --sun-misc-unsafe-memory-access=allow "-Xmx${heap:-512m}" \
    -Dio.netty.leakDetection.level=disabled -classpath "$classpath" "io.balsa.benchmarks.$1" "${@:2}"
}

etcd_option() {
  option etcd '' 'etcd binary (default: the current release, built once from benchmarks/etcd with Go)'
}

# Sets `etcd` to the binary that --etcd selects.
build_etcd() {
  if [ -n "${opt[etcd]}" ]; then
    etcd=$(command -v "${opt[etcd]}") || fail "--etcd: '${opt[etcd]}' is not an executable"
    return
  fi
  etcd=$here/target/etcd
  if [ ! -x "$etcd" ] || [ "$here/etcd/go.mod" -nt "$etcd" ]; then
    require go
    echo 'Building etcd (first time, a few minutes) …' >&2
    (cd "$here/etcd" && go build -o "$etcd" .)
  fi
}

etcd_version() { "$etcd" --version | sed -n 's/^etcd Version: /etcd /p'; }

# Clusters

# launch NAME COMMAND...: starts a member, and records its command for `restart_member`.
launch() {
  printf '%s\0' "$@" >"$data/command-${#members[@]}"
  restart_member "${#members[@]}"
}

# restart_member INDEX: its output is appended to $data/NAME.log.
restart_member() {
  local words
  mapfile -d '' words <"$data/command-$1"
  "${words[@]:1}" >>"$data/${words[0]}.log" 2>&1 </dev/null &
  members[$1]=$!
}

# stop_member INDEX SIGNAL
stop_member() {
  { kill "-$2" "${members[$1]}" && wait "${members[$1]}"; } 2>/dev/null || true
  members[$1]=
}

# Kills all members and deletes their data.
stop_clusters() {
  local index
  for index in "${!members[@]}"; do stop_member "$index" KILL; done
  members=()
  rm -rf "${data:?}"/*
}

# start_etcd PORT [FLAG...]: serves clients at PORT, PORT + 2 and so on.
start_etcd() {
  local first=$1 id client peer cluster=
  for ((id = 1; id <= size; id++)); do
    cluster+=${cluster:+,}e$id=http://127.0.0.1:$((first + 2 * id - 1))
  done
  for ((id = 1; id <= size; id++)); do
    client=http://127.0.0.1:$((first + 2 * id - 2)) peer=http://127.0.0.1:$((first + 2 * id - 1))
    launch "$first-$id" "$etcd" --name "e$id" --data-dir "$data/$first-$id" --logger zap \
      --listen-client-urls "$client" --advertise-client-urls "$client" \
      --listen-peer-urls "$peer" --initial-advertise-peer-urls "$peer" \
      --initial-cluster "$cluster" --initial-cluster-token "benchmark-$$" "${@:2}"
  done
}

# start_balsa PORT [WORD...]: the same ports. A word is a setting (KEY=VALUE) or a JVM option (-X...).
start_balsa() {
  local first=$1 id other peers
  for ((id = 1; id <= size; id++)); do
    peers=
    for ((other = 1; other <= size; other++)); do
      [ "$other" = "$id" ] || peers+=${peers:+,}$other=127.0.0.1:$((first + 2 * other - 1))
    done
    if [ "$id" = 1 ]; then
      start_balsa_member "$first" "$id" cluster.bootstrap=true ${peers:+"cluster.peers=$peers"} "${@:2}"
    else
      start_balsa_member "$first" "$id" cluster.bootstrap=false "cluster.peers=$peers" "${@:2}"
    fi
  done
}

# start_balsa_member PORT ID [WORD...]. Bypasses ./balsa, whose check for changed sources would count as startup time.
start_balsa_member() {
  local first=$1 id=$2 jvm_options='' settings=() word
  for word in "${@:3}"; do
    case $word in
      -*) jvm_options+=" $word" ;;
      *) settings+=(--set "$word") ;;
    esac
  done
  launch "$first-$id" env "JAVA_HOME=$jdk" "BALSA_JAVA_OPTS=$jvm_options" "$app/bin/balsa" serve --node-id "$id" \
    --data-dir "$data/$first-$id" --log-level error \
    --listen-addr "127.0.0.1:$((first + 2 * id - 1))" --http-port "$((first + 2 * id - 2))" "${settings[@]}"
}

# endpoints PORT: the client addresses of a cluster, as for --endpoints.
endpoints() { seq -s , -f '127.0.0.1:%g' "$1" 2 $(($1 + 2 * size - 2)); }

http() { curl --silent --noproxy '*' "$@"; }

# await_ready ENDPOINTS [SECONDS]: waits until each member serves a linearizable read.
await_ready() {
  local endpoint end=$((SECONDS + ${2:-120}))
  for endpoint in ${1//,/ }; do
    # Probing the port takes less CPU from a starting member than curl does.
    until (: <"/dev/tcp/${endpoint/://}") 2>/dev/null &&
      http --fail --max-time 5 --output /dev/null --data '{"key":"YQ=="}' "http://$endpoint/v3/kv/range"; do
      check_members
      [ "$SECONDS" -lt "$end" ] || fail "timed out waiting for $endpoint"
      sleep 0.05
    done
  done
}

# Fails if a member has exited.
check_members() {
  local pid
  for pid in "${members[@]}"; do
    [ -z "$pid" ] || kill -0 "$pid" 2>/dev/null || {
      tail -n 20 "$data"/*.log >&2
      fail 'a member has exited; see the logs above'
    }
  done
}

# Measurements

# Runs the load generator.
bench() { JAVA_HOME=$jdk "$app/bin/balsa" bench "$@" </dev/null; }

millis() { printf '%s' "$((${EPOCHREALTIME/[.,]/} / 1000))"; }

machine() { echo "$(nproc) cores, load average $(cut -d ' ' -f 1 /proc/loadavg)"; }

# memory_mib Rss|Pss PID...: their total memory. Pss counts shared pages once.
memory_mib() {
  local pid
  for pid in "${@:2}"; do cat "/proc/$pid/smaps_rollup"; done |
    awk -v field="$1:" '$1 == field { sum += $2 } END { printf "%d", sum / 1024 }'
}

# Raft groups in one process

# library_options CONTENDERS CLIENTS ROUNDS SECONDS: declares the options of `compare_libraries`, with these defaults.
library_options() {
  option contenders "$1" 'implementations to compare'
  option clients "$2" 'numbers of writes in flight'
  option forks 1 'processes per contender, one after the other; take several to compare two builds'
  option rounds "$3" 'rounds for each number of clients, in each fork'
  option seconds "$4" 'length of a round, per contender'
  option warmup 30.0 'seconds of warm-up per contender'
  option baseline '' "another built source tree, whose contenders are named NAME@baseline"
}

# compare_libraries ARGUMENT...: runs LibraryComparison with these additional arguments.
compare_libraries() {
  local name paths=() built=${opt[baseline]}/benchmarks/target/unchecked
  for name in $(items contenders); do
    [[ $name == *@baseline ]] || continue
    [ -e "$built/classpath" ] || fail "$name needs --baseline, a source tree where this benchmark has been run"
    paths+=("path.$name=$built/classes:$(<"$built/classpath")")
  done
  heap=256m java_benchmark group.LibraryComparison "contenders=${opt[contenders]//,/;}" "clients=${opt[clients]//,/;}" \
    "forks=${opt[forks]}" "rounds=${opt[rounds]}" "seconds=${opt[seconds]}" "warmup=${opt[warmup]}" \
    "directory=$here/target" "${paths[@]}" "$@"
}

# The `figures` of `compare_libraries`. Their columns are the numbers of clients.
library_figures() {
  awk -F ' *[|] *' -v OFS='|' '
    $2 !~ /^[0-9]+$/ { next }
    $3 ~ / \/ / { gsub(/[.][.]/, " to "); print $3 ": writes/s", $2, $4; print $3 ": p99", $2, $5; next }
    { print $3 ": writes/s", $2, $4; print $3 ": CPU µs per write", $2, $8 }
    $9 != "?" { print $3 ": bytes allocated per write", $2, $9 }'
}

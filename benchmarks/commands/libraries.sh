# The Raft library compared with SOFAJRaft, Apache Ratis and a pipeline without Raft
#
# Each contender runs three members in one process, over loopback sockets and with fsync. Takes about eight minutes.
# benchmarks/README.md describes the contenders.

library_options bare,bare-log,balsa,jraft,ratis 1,16,64,256,1024 3 3.0
option value-bytes 256 'size of a value'
option fsync-micros 0 'simulate a slower disk, where every fsync takes at least this long; needs a C compiler'

# build_peer NAME CLASS: downloads a library and compiles its adapter. Each gets its own class path, ahead of Balsa's,
# because they need other versions of the same dependencies.
build_peer() {
  local to=$here/target/peers/$1 class=$2 plugin=org.apache.maven.plugins:maven-dependency-plugin:3.9.0
  if [ ! -d "$to/classes" ]; then
    mvn -q -B -ntp -f "$here/peers/$1/pom.xml" "$plugin:copy-dependencies" -DoutputDirectory="$to"
    if [ "$1" = jraft ]; then
      mvn -q -B -ntp -N -f "$tree/pom.xml" "$plugin:copy" -DoutputDirectory="$to" \
        -Dartifact=com.alipay.sofa:jraft-core:1.4.1
    fi
  fi
  rm -rf "$to/classes" && mkdir -p "$to/classes/META-INF/services"
  "$jdk/bin/javac" -nowarn -proc:none -d "$to/classes" -cp "$to/*:$classpath" "$here/peers/$1/$class.java" \
    2> >(grep -v '^Note:' >&2)
  echo "$class" >"$to/classes/META-INF/services/io.balsa.benchmarks.group.Contender"
  peers+=("path.$1=$to/classes:$to/*:$classpath")
}

main() {
  local name peers=()
  build_benchmarks
  for name in $(items contenders); do
    case $name in
      jraft) build_peer jraft JraftGroup ;;
      ratis) build_peer ratis RatisGroup ;;
    esac
  done
  if [ "${opt[fsync-micros]}" -gt 0 ]; then
    "${CC:-cc}" -O2 -shared -fPIC -o "$scratch/slow_sync.so" "$here/src/main/c/slow_sync.c" -ldl
    echo "every fsync takes at least ${opt[fsync-micros]} µs"
    export SYNC_MICROS=${opt[fsync-micros]} LD_PRELOAD=$scratch/slow_sync.so
  fi
  compare_libraries "value=${opt[value-bytes]}" "${peers[@]}"
}

# The Raft library compared with SOFAJRaft, Apache Ratis and a pipeline without Raft
#
# Each contender runs three members in one process, over loopback sockets and with fsync. Takes about eight minutes.
# benchmarks/README.md describes the contenders.

library_options bare,bare-log,balsa,jraft,ratis 1,16,64,256,1024 3 3.0
option value-bytes 256 'size of a value'
option fsync-micros 0 'simulate a slower disk, where every fsync takes at least this long; needs a C compiler'

main() {
  local name peers=()
  build_benchmarks
  for name in $(items contenders); do
    case $name in
      jraft) build_peer jraft Contender JraftGroup ;;
      ratis) build_peer ratis Contender RatisGroup ;;
    esac
  done
  if [ "${opt[fsync-micros]}" -gt 0 ]; then
    "${CC:-cc}" -O2 -shared -fPIC -o "$scratch/slow_sync.so" "$here/src/main/c/slow_sync.c" -ldl
    echo "every fsync takes at least ${opt[fsync-micros]} µs"
    export SYNC_MICROS=${opt[fsync-micros]} LD_PRELOAD=$scratch/slow_sync.so
  fi
  compare_libraries "value=${opt[value-bytes]}" "${peers[@]}"
}

figures() { library_figures; }

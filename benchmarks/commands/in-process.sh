# The Raft library without disk or network, compared with OpenRaft
#
# The setup of OpenRaft's published benchmark: three members in one process, in-memory logs, messages as function
# calls, a no-op state machine and empty commands. The contender `openraft` needs Rust. Takes about six minutes.

library_options balsa-in-memory,balsa-one-thread,openraft 1,64,256,1024,4096 5 2.0
option java-options '-Xms6g -Xmx6g' 'JVM options of each process'

main() {
  if [[ ${opt[contenders]} == *openraft* ]]; then
    require cargo
    cargo build -q --release --locked --manifest-path "$here/openraft/Cargo.toml"
  fi
  build_benchmarks
  compare_libraries value=0 "java=${opt[java-options]} --enable-native-access=ALL-UNNAMED" \
    "program.openraft=$here/openraft/target/release/openraft-in-memory"
}

figures() { library_figures; }

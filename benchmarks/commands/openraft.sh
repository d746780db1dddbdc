# The Raft library without disk or network, compared with OpenRaft
#
# The setup is that of the subcommand `in-process`. Needs Rust. Takes about six minutes, plus the first build.

library_options balsa-in-memory,balsa-one-thread,openraft 1,64,256,1024,4096 5 2.0
option java-options '-Xms6g -Xmx6g' 'JVM options of each process'

main() {
  require cargo
  cargo build -q --release --locked --manifest-path "$here/openraft/Cargo.toml"
  build_benchmarks
  compare_in_memory "program.openraft=$here/openraft/target/release/openraft-in-memory"
}

figures() { library_figures; }

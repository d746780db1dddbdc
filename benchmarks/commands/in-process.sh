# The Raft library without disk or network, compared with a pipeline without Raft
#
# The setup of OpenRaft's published benchmark: three members in one process, in-memory logs, messages as function
# calls, a no-op state machine and empty commands. Takes about three minutes.

library_options bare-in-memory,balsa-in-memory 1,64,256,1024,4096 3 2.0
option java-options '-Xms6g -Xmx6g' 'JVM options of each process'

main() {
  build_benchmarks
  compare_in_memory
}

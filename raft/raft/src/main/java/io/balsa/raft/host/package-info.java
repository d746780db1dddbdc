/// The implementation of a host. Start with [RunningHost]. Only [SharedThreads] knows real threads
/// and the real clock, so everything else runs in the simulator.
@NullMarked
package io.balsa.raft.host;

import org.jspecify.annotations.NullMarked;

/// Networks for tests: [MemoryNetwork] without sockets, and [LoopbackNetwork] with sockets and
/// faults.
///
/// Start with [MemoryNetwork].
@NullMarked
package io.balsa.raft.testkit.network;

import org.jspecify.annotations.NullMarked;

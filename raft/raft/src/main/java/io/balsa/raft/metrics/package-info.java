/// The counters, gauges and events of a member, for any metrics or tracing library.
///
/// Start with [RaftCounter] and [MemberObserver].
@NullMarked
package io.balsa.raft.metrics;

import org.jspecify.annotations.NullMarked;

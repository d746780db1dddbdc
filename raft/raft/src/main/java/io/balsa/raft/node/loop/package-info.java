/// The event loop. It takes requests and messages, passes them to the protocol core, and executes
/// the effects on disk and network.
///
/// Start with [EventLoop].
@NullMarked
package io.balsa.raft.node.loop;

import org.jspecify.annotations.NullMarked;

/// The transport: connections to and from other members.
///
/// Start with [SocketTransport].
///
/// ```text
///   send ──► TrafficSender ──► SendQueue ──► OutboundConnection ──► FrameStream │
///            (one per member and kind of traffic)                               │ network
///                        Receivers ◄── InboundConnection ◄── ConnectionFilter ◄─┘
/// ```
///
/// Everything after a [TrafficSender.SendQueue] runs on one event loop and needs no locks.
@NullMarked
package io.balsa.raft.net.socket;

import org.jspecify.annotations.NullMarked;

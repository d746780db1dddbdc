/// The transport between members over plain TCP.
///
/// Start with [TcpProtocol], which [io.balsa.raft.net.socket.SocketTransport#open] takes. This
/// package only carries frames from one process to another. Everything else is in
/// [io.balsa.raft.net]. docs/internals/peer-tcp.md describes the format.
@NullMarked
package io.balsa.raft.net.tcp;

import org.jspecify.annotations.NullMarked;

/// The transport between members over plain TCP.
///
/// Start with [TcpProtocol], which [io.balsa.raft.transport.socket.SocketTransport#open] takes.
/// This package only carries frames from one process to another. Everything else is in
/// [io.balsa.raft.transport]. docs/internals/peer-tcp.md describes the format.
@NullMarked
package io.balsa.raft.transport.tcp;

import org.jspecify.annotations.NullMarked;

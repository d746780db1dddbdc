/// The peer transport, independent of the protocol that carries its frames.
///
/// Start with [io.balsa.raft.transport.socket.SocketTransport]. `transport.proto` documents the
/// messages. A [io.balsa.raft.transport.protocol.TransportProtocol] carries them.
@NullMarked
package io.balsa.raft.transport;

import org.jspecify.annotations.NullMarked;

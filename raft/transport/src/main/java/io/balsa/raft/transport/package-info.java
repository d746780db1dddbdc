/// The transport between members, without the protocol that carries its frames.
///
/// Start with [io.balsa.raft.transport.socket.SocketTransport]. `transport.proto` describes and
/// explains the messages. A [io.balsa.raft.transport.protocol.TransportProtocol] carries them.
@NullMarked
package io.balsa.raft.transport;

import org.jspecify.annotations.NullMarked;

/// The peer transport, independent of the protocol that carries its frames.
///
/// Start with [io.balsa.raft.net.socket.SocketTransport]. `transport.proto` documents the messages.
/// A [io.balsa.raft.net.protocol.TransportProtocol] carries them.
@NullMarked
package io.balsa.raft.net;

import org.jspecify.annotations.NullMarked;

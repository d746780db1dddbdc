/// The transport between members over gRPC.
///
/// Start with [GrpcProtocol], which [io.balsa.raft.net.socket.SocketTransport#open] takes. This
/// package only carries frames from one process to another. Everything else is in
/// `io.balsa.raft.net`.
@NullMarked
package io.balsa.raft.grpc;

import org.jspecify.annotations.NullMarked;

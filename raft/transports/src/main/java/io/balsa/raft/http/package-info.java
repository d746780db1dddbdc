/// The transport between members over HTTP/1.1.
///
/// Start with [HttpProtocol], which [io.balsa.raft.net.socket.SocketTransport#open] takes. This
/// package only carries frames from one process to another. Everything else is in
/// `io.balsa.raft.net`. docs/internals/peer-http.md describes the requests.
@NullMarked
package io.balsa.raft.http;

import org.jspecify.annotations.NullMarked;

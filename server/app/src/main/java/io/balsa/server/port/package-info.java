/// The client port: gRPC and HTTP/1.1 on one listening socket.
///
/// Start with [ClientPort]. It sniffs the first bytes of a connection
/// ([ProtocolChoice.DetectedProtocol]): the HTTP/2 preface means gRPC, a plausible HTTP/1.1 request
/// goes to the HTTP handler, and anything else gets 400. With TLS, this happens inside the TLS
/// connection. Everything here runs on event loops, so nothing may block.
@NullMarked
package io.balsa.server.port;

import org.jspecify.annotations.NullMarked;

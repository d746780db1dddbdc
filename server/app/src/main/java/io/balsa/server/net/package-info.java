/// The client port: gRPC and HTTP/1.1 on one listening socket.
///
/// Start with [ClientPort]. It looks at the first bytes of a connection ([DetectedProtocol]): the
/// HTTP/2 preface means gRPC, a possible HTTP/1.1 request goes to the handler of `http`, and the
/// rest gets 400. With TLS, this happens inside the TLS connection. Everything here runs on event
/// loops, so nothing may block.
@NullMarked
package io.balsa.server.net;

import org.jspecify.annotations.NullMarked;

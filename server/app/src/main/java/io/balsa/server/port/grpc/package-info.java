/// The gRPC transport of the client port: calls on HTTP/2 streams, served by grpc-java's services.
@NullMarked
package io.balsa.server.port.grpc;

import org.jspecify.annotations.NullMarked;

/// What a protocol between members must provide, and parts that TCP, HTTP and gRPC share.
///
/// Start with [TransportProtocol].
@NullMarked
package io.balsa.raft.net.protocol;

import org.jspecify.annotations.NullMarked;

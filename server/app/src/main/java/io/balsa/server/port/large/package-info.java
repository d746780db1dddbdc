/// Responses that are too large to hold in memory. A [LazyMessage] knows its size without its
/// content, [MessagePieces] encodes it a piece at a time, and a [MessageSink] sends the pieces as
/// fast as the client takes them.
@NullMarked
package io.balsa.server.port.large;

import org.jspecify.annotations.NullMarked;

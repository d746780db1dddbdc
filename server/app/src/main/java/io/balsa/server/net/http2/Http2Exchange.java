package io.balsa.server.net.http2;

import io.netty.buffer.ByteBuf;
import io.netty.handler.codec.http2.Http2Exception;
import io.netty.handler.codec.http2.Http2Headers;
import io.netty.handler.codec.http2.Http2Stream;

import org.jspecify.annotations.Nullable;

/// The request and the response on one HTTP/2 stream. [Http2Handler] calls it on the event loop.
public interface Http2Exchange {
    /// Begins the exchanges of one connection.
    @FunctionalInterface
    interface Factory {
        /// Returns null if the request was rejected.
        @Nullable Http2Exchange begin(Http2Stream stream, Http2Headers headers)
                throws Http2Exception;
    }

    /// Receives the next part of the request's body, which it must not retain.
    ///
    /// @return false to keep the client from sending more, until [Http2Output#resumeInput]
    boolean onData(ByteBuf data);

    void onEndOfRequest();

    /// Ends the exchange if it has timed out.
    ///
    /// @return whether it may still time out
    boolean checkTimeouts(long nowNanos);

    /// The stream has closed: both sides have ended it, one has reset it, or the connection is
    /// lost.
    void onClosed();
}

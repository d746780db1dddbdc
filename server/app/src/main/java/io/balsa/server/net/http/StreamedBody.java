package io.balsa.server.net.http;

import java.nio.ByteBuffer;

/// A response body that is streamed for as long as its client keeps reading. The port calls it on
/// the connection's event loop, so it must not block.
public interface StreamedBody {
    /// Called once the status and headers have been written. Chunks may follow.
    void begin(Output output);

    /// [Output#isWritable] has become true again.
    void onWritable();

    /// Writes the chunks. Thread-safe. Calls have no effect after the end, or once the client has
    /// disconnected.
    interface Output {
        /// Whether the client is keeping up. Otherwise writers should wait, because unread data
        /// holds memory.
        boolean isWritable();

        /// Sends one chunk immediately.
        ///
        /// @return false if the memory budget is exhausted, in which case nothing was sent
        boolean write(ByteBuffer part);

        /// The body is complete.
        void end();

        /// Closes the connection, so that the client cannot take the body for complete.
        void abort();
    }
}

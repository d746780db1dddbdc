package io.balsa.server.net.http;

import java.nio.ByteBuffer;

/// A body that is written in parts, for as long as its client reads them. The port calls it on the
/// connection's event loop, so it must not block.
public interface StreamedBody {
    /// The client gets the status and the headers. The parts may follow.
    void begin(Output output);

    /// [Output#isWritable] has become true again.
    void onWritable();

    /// Writes the parts. Any thread may call it. After the end, and when the client has left, calls
    /// have no effect.
    interface Output {
        /// Does the client read as fast as this is written? Writers wait otherwise, because what it
        /// has not read takes up memory.
        boolean isWritable();

        /// Sends a part at once, as one chunk.
        ///
        /// @return false if there is no memory for it. It was not sent then
        boolean write(ByteBuffer part);

        /// The body is complete.
        void end();
    }
}

package io.balsa.raft.transport.protocol;

import io.netty.buffer.ByteBuf;

/// Detects a protocol from the first bytes of a connection, and rejects connections that use
/// another one.
public interface ProtocolDetector {
    /// Classifies the first bytes of a connection, without consuming them. Called again with more
    /// bytes as long as the verdict is [Verdict.NeedMoreBytes].
    Verdict detect(ByteBuf received);

    /// What to do with a connection.
    sealed interface Verdict {
        /// More bytes are needed.
        record NeedMoreBytes() implements Verdict {}

        /// It uses the protocol.
        record Accepted() implements Verdict {}

        /// It uses another protocol, and is closed.
        ///
        /// @param why the reason, for the log
        /// @param closeMessage what to send before closing, in a protocol that the other side
        ///   should understand; may be empty
        record Rejected(String why, ByteBuf closeMessage) implements Verdict {}
    }
}

package io.balsa.raft.transport.protocol;

import io.netty.buffer.ByteBuf;

/// Recognises a protocol by the first bytes of a connection, and answers connections that use
/// another one.
public interface ProtocolDetector {
    /// Judges the first bytes of a connection, without consuming them. Called again with more bytes
    /// as long as the verdict is [Verdict.NeedMoreBytes].
    Verdict judge(ByteBuf heard);

    /// What to do with a connection.
    sealed interface Verdict {
        /// More bytes are needed.
        record NeedMoreBytes() implements Verdict {}

        /// It uses the protocol.
        record Accepted() implements Verdict {}

        /// It uses another protocol, and is closed.
        ///
        /// @param why a sentence for the log
        /// @param farewell what to send before closing, in a protocol that the other side should
        ///   understand; may be empty
        record Rejected(String why, ByteBuf farewell) implements Verdict {}
    }
}

package io.balsa.raft.peer;

import io.balsa.raft.model.MemberId;

import java.nio.ByteBuffer;

/// The application's own messages between the members of a group, such as reports of their health.
/// They bypass the log, need no leader, and may be lost, duplicated or reordered. They share the
/// connection of the heartbeats, so keep them small and rare. Thread-safe.
public interface PeerMessages {
    /// The size of the largest message.
    int BYTES_MAX = 256 << 10;

    /// Called on the thread of the peer port, so it must not block. What it throws is logged.
    interface Listener {
        /// A message has arrived, in a read-only buffer.
        void onMessage(MemberId from, ByteBuffer message);

        /// The member refuses connections, as when its process has ended.
        default void onDisconnected(MemberId member) {}
    }

    /// Sends a message, unless the member is unknown or unreachable. Never blocks.
    ///
    /// @param message must not be modified afterwards
    /// @throws IllegalArgumentException if it is too large, or `to` is this member
    void send(MemberId to, ByteBuffer message);

    /// Passes all further messages of current and former members to `listener` alone.
    void listen(Listener listener);

    /// Why the last attempt to reach `member` has failed; empty if it has succeeded.
    String failure(MemberId member);
}

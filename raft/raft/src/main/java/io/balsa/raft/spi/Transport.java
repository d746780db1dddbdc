package io.balsa.raft.spi;

import io.balsa.raft.model.MemberId;

import java.io.IOException;
import java.util.SortedMap;

/// Carries messages between members or hosts, instead of Balsa's own TCP connections.
///
/// It may drop, duplicate, delay and reorder messages: the protocol stays safe (§2). Messages have
/// checksums and name their cluster. The transport must deliver them to the right receiver, and is
/// responsible for authenticating their senders.
///
/// Balsa makes one call at a time, on a thread that it uses for nothing else. What a call throws is
/// logged, and counts as a lost message.
public interface Transport extends AutoCloseable {
    /// The kinds of messages. Keep the order within each, and let no backlog of one delay the
    /// others; otherwise a busy member would appear to be dead.
    enum Traffic {
        /// Votes and heartbeats. Rare and small.
        LEADERSHIP,
        /// Entries and proposals.
        REPLICATION,
        /// Snapshots and files. Large and not urgent.
        SNAPSHOT
    }

    /// Begins to deliver messages. Called once, first.
    void start(Receiver receiver) throws IOException;

    /// The addresses of the group's members, or of the hosts, whenever they change. A transport
    /// with its own discovery can ignore them.
    default void addresses(SortedMap<MemberId, String> addresses) {}

    /// Sends `message`, which is then the transport's. It should not block: all messages wait
    /// meanwhile.
    void send(MemberId to, Traffic traffic, byte[] message) throws IOException;

    /// Called once, last.
    @Override
    void close() throws IOException;

    /// Balsa's side. Thread-safe, and never blocks.
    interface Receiver {
        /// Delivers `message`, which must not be modified afterwards.
        void onMessage(MemberId from, byte[] message);

        /// Reports that messages to `member` were dropped, once for each run of drops. Optional:
        /// they are then sent again sooner.
        void onUnreachable(MemberId member);

        /// Reports that `member` refuses connections, as when its process has ended. Optional: if
        /// it was the leader, an election then starts without a timeout. A false report is safe.
        void onDisconnected(MemberId member);
    }

    /// Another wire protocol for Balsa's own connections: one of those in `balsa-raft-transports`.
    /// Applications do not implement it.
    interface Protocol {}
}

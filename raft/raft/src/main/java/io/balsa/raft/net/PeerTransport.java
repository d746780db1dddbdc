package io.balsa.raft.net;

import io.balsa.raft.model.GroupId;
import io.balsa.raft.model.MemberId;

import java.util.Set;
import java.util.SortedMap;

/// Carries messages between members.
///
/// It must never modify a message, deliver one to the wrong member or group, or accept messages
/// from another cluster. It may drop, duplicate, delay and reorder messages: the protocol stays
/// safe (§2).
///
/// *Order* matters only for performance. A follower rejects entries that arrive out of order, and
/// the leader resends them. So a transport should preserve the order of messages from one thread to
/// one member. It should do so separately for three kinds of traffic: votes and heartbeats, log
/// replication, and snapshots. A backlog of one kind must not delay the others; otherwise busy
/// members would appear to be dead.
///
/// *Payloads* are shared: a member's log, transport and state machine read the same buffers. A
/// transport reads them through [java.nio.ByteBuffer#duplicate], at any time, and never changes
/// their bytes, positions or limits. Delivered messages belong to the receiver, so the transport
/// never reuses their memory.
///
/// All groups of a process share a transport. It must be thread-safe.
public interface PeerTransport extends AutoCloseable {
    /// Registers this process's member of `group`. Its messages go to `receiver` until the link is
    /// closed. Messages for a group that has not joined are dropped.
    ///
    /// @throws IllegalStateException if the group has already joined
    Link join(GroupId group, Receiver receiver);

    /// Closes all links and the transport. Idempotent.
    @Override
    void close();

    /// The link of a member to the others of its group. Thread-safe.
    interface Link extends AutoCloseable {
        /// Replaces the addresses of the group's members with those from the memberships in its
        /// log. Never blocks. A transport with its own discovery can ignore them.
        ///
        /// @param addresses the addresses as they were given when each member was added, including
        ///   this member; ignore invalid ones
        default void members(SortedMap<MemberId, String> addresses) {}

        /// Replaces the set of members that were removed from the group. They may still be sent
        /// messages, but it is no problem if they are unreachable. Never blocks.
        default void removed(Set<MemberId> members) {}

        /// Sends `message`, best effort. Never blocks, and never throws if a member is unreachable:
        /// the message is dropped, and [Receiver#onUnreachable] reports it. Messages that are too
        /// large or do not fit into the queue are also dropped.
        ///
        /// @param to another member, never this one
        void send(MemberId to, PeerMessage message);

        /// Why the last attempt to reach `member` has failed; empty if it has succeeded, or the
        /// transport cannot tell. Never blocks.
        default String failure(MemberId member) {
            return "";
        }

        /// Closes the link. Nothing more is sent or delivered, except by calls in progress. The
        /// group may then join again. Idempotent.
        @Override
        void close();
    }

    /// Receives messages. Called on transport threads, or on the sender's thread, possibly during
    /// [Link#send], so it must not block.
    ///
    /// Calls may be concurrent and in any order. A member queues the message and processes it on
    /// its own thread. An exception is a bug in the receiver: the message is lost, and the
    /// transport logs the exception and continues.
    interface Receiver {
        /// A message from `from` has arrived for this group.
        void onMessage(MemberId from, PeerMessage message);

        /// The connection to `member` failed, or messages to it were dropped. Called once per run
        /// of drops, not per message; otherwise a receiver that resends immediately would loop
        /// forever.
        void onUnreachable(MemberId member);

        /// No connection to or from `member` is left, and an attempt to connect has failed, as when
        /// its process has ended. If it was the leader, an election starts without waiting for a
        /// timeout. May be called for each failed attempt.
        ///
        /// A false report is safe, and a transport need not report this at all.
        default void onDisconnected(MemberId member) {}
    }
}

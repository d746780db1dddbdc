package io.balsa.raft.node;

import io.balsa.raft.core.MemberId;

import java.util.SortedMap;

/// Carries messages between members.
///
/// It must never change a message, deliver one to another member or group, or accept messages from
/// another cluster. It may lose, repeat, delay and reorder messages: the protocol stays safe (§2).
///
/// *Order* matters only for speed. A follower refuses entries that arrive too early, and gets them
/// again. So a transport should keep the order of messages from one thread to one member. It should
/// do so separately for three kinds of traffic: votes and heartbeats, messages about the log, and
/// snapshots. A backlog of one kind must not delay the others; otherwise busy members would seem to
/// be dead.
///
/// *Payloads* are shared: the log, the transport and the state machine of a member read the same
/// buffers. A transport reads them through [java.nio.ByteBuffer#duplicate], as long as it likes,
/// and never changes their bytes, positions or limits. Delivered messages belong to the receiver,
/// so the transport never reuses their memory.
///
/// All groups of a process share a transport. It must be thread-safe.
public interface Transport extends AutoCloseable {
    /// Connects a member of `group` in this process. Its messages go to `receiver` from now on,
    /// until the link is closed. Messages for a group that has not joined are lost.
    ///
    /// @throws IllegalStateException when the group has already joined
    Link join(GroupId group, Receiver receiver);

    /// Closes all links, and ends. Further calls have no effect.
    @Override
    void close();

    /// The link of a member to the others of its group. Thread-safe.
    interface Link extends AutoCloseable {
        /// Sets the addresses of the group's members, from the memberships in its log. They replace
        /// earlier addresses. Never blocks. A transport that finds members in another way can
        /// ignore them.
        ///
        /// @param addresses the addresses as they were given when each member was added, including
        ///   this member; ignore invalid ones
        default void members(SortedMap<MemberId, String> addresses) {}

        /// Tries to deliver `message`. Never blocks, and never throws if a member is unreachable:
        /// the message is dropped, and [Receiver#onUnreachable] reports it. Messages that are too
        /// large, or for which there is no room, are also dropped.
        ///
        /// @param to another member, never this one
        void send(MemberId to, PeerMessage message);

        /// Ends the link. Nothing more is sent, and nothing more is delivered except calls in
        /// progress. Then the group may join again. Further calls have no effect.
        @Override
        void close();
    }

    /// Receives messages. Called on threads of the transport, or on the sender's thread, possibly
    /// during [Link#send]. So it must not block.
    ///
    /// Calls may run at the same time, in any order. A member stores the message and processes it
    /// on its own thread. An exception is a bug of the receiver: the message is lost, and the
    /// transport logs it and continues.
    interface Receiver {
        /// `from` has sent this to this member of this group.
        void onMessage(MemberId from, PeerMessage message);

        /// The connection to `member` failed, or messages to it were dropped. Called once for all
        /// that are dropped in a row, not for each message. Otherwise a receiver that sends again
        /// at once would never stop.
        void onUnreachable(MemberId member);
    }
}

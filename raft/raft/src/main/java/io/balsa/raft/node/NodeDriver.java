package io.balsa.raft.node;

import io.balsa.raft.RaftState;
import io.balsa.raft.core.Effect;
import io.balsa.raft.core.Event;
import io.balsa.raft.core.Raft;
import io.balsa.raft.core.Rejection;
import io.balsa.raft.model.MemberId;
import io.balsa.raft.net.PeerMessage;
import io.balsa.raft.node.limit.QueueBudget;
import io.balsa.raft.node.limit.TransferQuota;
import io.balsa.raft.node.options.SnapshotOptions.SnapshotTransferLimits;
import io.balsa.raft.node.space.SharedDisk;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/// What drives one member: it decides when the member's time passes, and how much the member may
/// take of what it shares with others. This is all that a member knows of the process around it.
///
/// The defaults are those of a member that shares nothing, which [StandaloneDriver] drives. A
/// process with many groups gives each member a driver that coordinates it with the rest.
///
/// A driver cannot affect safety. It delays the core's timer and the member's requests, drops
/// messages and rejects proposals, all of which the protocol tolerates at any time.
///
/// The methods of this interface are thread-safe, and must not block. Those of [Hooks] and
/// [Controls] are confined to the event loop.
public interface NodeDriver {
    /// Connects the driver to the member's event loop. Called once, before the first iteration.
    Hooks attach(RaftSetup<?> setup, Controls loop);

    /// The owner of the disk that the member's files are on.
    SharedDisk disk();

    /// The logger for events that an operator should see.
    default MemberLogger logger(Logger usual) {
        return MemberLogger.of(usual);
    }

    /// The number of members among which fixed-size caches are divided, including this one.
    default int members() {
        return 1;
    }

    /// The most memory that this member should keep for as long as it runs.
    default long shareBytes() {
        return Long.MAX_VALUE;
    }

    /// Whether the driver watches the other processes. The member then neither measures its peers,
    /// nor repeats messages while it is idle.
    default boolean watchesPeers() {
        return false;
    }

    /// The quota for the snapshots that this member sends. Called once.
    default TransferQuota transfers(SnapshotTransferLimits limits) {
        return TransferQuota.of(limits);
    }

    /// The limit that forbids more payloads in the inbox now; null if there is none.
    default QueueBudget.@Nullable Limit reachedLimit() {
        return null;
    }

    /// The inbox holds `deltaBytes` more of payloads, or fewer if that is negative.
    default void onQueued(long deltaBytes) {}

    /// Called once, after the member has stopped or has failed to start.
    default void close() {}

    /// The driver's part of an iteration. The event loop calls these methods in this order.
    interface Hooks {
        /// Called once, after the core has started.
        default void start() {}

        /// Begins an iteration, before the inbox is drained.
        Pace pace();

        /// Called before the drained items are processed.
        default void beforeItems(long now) {}

        /// What the core must process for `event`; null for nothing. Every event passes here.
        default @Nullable Event filter(Event event, long now) {
            return event;
        }

        /// Whether a membership change has to wait for a later iteration.
        default boolean defersChange(long now) {
            return false;
        }

        /// Whether the member may take the leader's entries. The leader resends what is dropped.
        default boolean takesEntries() {
            return true;
        }

        /// Handles a message from the driver of another member.
        default void receive(MemberId from, PeerMessage.Activity message, long now) {}

        /// Steps the core with the timer events that are due, after all messages were processed.
        void pollTimers(long now);

        /// Why the member must not take a proposal now; null if it may.
        default @Nullable Rejection rejectProposal() {
            return null;
        }

        /// Whether the completion of this write may wait for the next message, instead of waking
        /// the loop.
        default boolean defersCompletion(Effect.Persist write) {
            return false;
        }

        /// Called after the core's effects were executed.
        default void afterEffects(long now) {}

        /// Called after the state was published, whether or not it has changed.
        default void afterPublish(RaftState state) {}

        /// The time of the next iteration that the core or the driver needs.
        long deadline(long now);

        /// Called once, after the event loop has stopped.
        default void close() {}
    }

    /// How long work may wait in this iteration, so that more of it shares a round of messages.
    ///
    /// @param proposalNanos how long proposals wait for the batch in flight, at least. If it is
    ///   positive, the apply lane also learns of a leader's callers only with their commit
    /// @param commitNanos how long the commit index waits for the next entries, at least
    /// @param statusNanos how old the published status of the followers may be
    record Pace(long proposalNanos, long commitNanos, long statusNanos) {}

    /// What a driver may ask of the event loop, from within its [Hooks].
    interface Controls {
        /// The core, for its state. Use [#step] to change it.
        Raft core();

        /// Passes `event` to [Hooks#filter], and then to the core.
        void step(Event event);

        void send(MemberId to, PeerMessage message);

        /// Whether no request and no write is pending.
        boolean isIdle();

        /// Whether a write is pending.
        boolean isWriting();

        /// Whether more entries could only pile up, because the state machine does not apply.
        boolean isApplyBlocked();

        /// Whether a read, a change or a listener may wait for what a follower acknowledges.
        boolean awaitsFollowers();

        /// Until the next iteration, an acknowledgement of `index` does not wake the loop.
        void deferAcknowledgementsOf(long index);

        long logEntries();

        /// The size of the payloads in the log.
        long logBytes();

        /// Takes the next step towards a log that ends at the applied entry: a snapshot, or a purge
        /// without the usual retention.
        ///
        /// @param isUrgent whether to purge even what a follower will need after its snapshot
        void shortenLog(boolean isUrgent);

        /// The memory of the cached entries.
        long cachedBytes();

        /// The memory of the commands that wait for the leader, for room or for the state machine.
        long waitingBytes();

        /// Evicts all entries that can be read from disk instead.
        void shrinkCache();

        /// Prepares for a long time without iterations: frees what it can, and publishes the
        /// current status of the followers.
        void prepareForPause();
    }
}

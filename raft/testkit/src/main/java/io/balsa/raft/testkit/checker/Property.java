package io.balsa.raft.testkit.checker;

import io.balsa.raft.RaftState;
import io.balsa.raft.core.Effect;
import io.balsa.raft.core.Event;
import io.balsa.raft.core.Message;
import io.balsa.raft.core.SnapshotMetadata;
import io.balsa.raft.model.EntryId;
import io.balsa.raft.model.MemberId;
import io.balsa.raft.spi.Entry;
import io.balsa.raft.spi.LogWrite;
import io.balsa.raft.spi.RecoveredLog;

import java.util.List;

/// An invariant of a group. It is notified of everything that happens, and throws a [Violation]
/// when it is broken. [GroupLogs] is updated before each call.
public interface Property {
    /// A member has opened its log, with this content.
    default void onStarted(MemberId member, RecoveredLog recovery, List<Entry> entries) {}

    /// A member has lost its disk, and will find an empty one.
    default void onDiskLost(MemberId member) {}

    /// A member's core has processed an event.
    default void onEvent(MemberId member, Event event) {}

    /// A member's core has returned effects, which are not executed yet.
    default void onEffects(MemberId member, List<Effect> effects) {}

    /// A member has sent a message of the protocol.
    default void onSent(MemberId from, MemberId to, Message message) {}

    /// A change was written to a member's disk.
    default void onWritten(MemberId member, LogWrite write) {}

    /// A member has dropped an entry at the end of its log.
    default void onDropped(MemberId member, EntryId entry) {}

    /// The first member that knows `entry` to be committed is `by`. The entry was committed in the
    /// term `inTerm` or earlier.
    default void onCommitted(MemberId by, EntryId entry, long inTerm) {}

    /// A member is about to apply a command.
    ///
    /// @param fingerprint identifies the command
    default void onApplied(MemberId member, EntryId entry, long fingerprint) {}

    /// A member's state machine has applied the command at `index`.
    ///
    /// @param digest identifies the state
    default void onReached(MemberId member, long index, long digest) {}

    /// A member's state machine has restored a snapshot.
    ///
    /// @param digest identifies the state
    default void onRestored(MemberId member, SnapshotMetadata snapshot, long digest) {}

    /// A member is about to purge its log up to `through`, inclusive.
    default void onPurged(MemberId member, EntryId through) {}

    /// A client was told that its command was applied, as `entry`.
    default void onAcknowledged(EntryId entry) {}

    /// The state that a running member reports.
    default void onState(RaftState state) {}
}

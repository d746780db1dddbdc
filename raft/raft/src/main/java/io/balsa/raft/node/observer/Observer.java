package io.balsa.raft.node.observer;

import io.balsa.raft.core.Effect;
import io.balsa.raft.core.Event;
import io.balsa.raft.core.SnapshotMetadata;
import io.balsa.raft.metrics.MemberObserver.SnapshotMerge;
import io.balsa.raft.metrics.MemberObserver.SnapshotSave;
import io.balsa.raft.metrics.MemberObserver.TransferStep;
import io.balsa.raft.model.EntryId;
import io.balsa.raft.model.MemberId;
import io.balsa.raft.spi.Entry;

import java.util.List;

/// Hooks into a member, called on its own lanes. For invariant checks in tests. Applications get
/// less, through [ObserverList].
public interface Observer {
    /// Observes nothing.
    Observer NONE = new Observer() {};

    /// The core has processed `event`.
    default void onEvent(Event event) {}

    /// The core has returned `effects`, which are executed next.
    default void onEffects(List<Effect> effects) {}

    /// Entries were written to this member's disk.
    ///
    /// @param nanos the duration of the write
    default void onWritten(List<Entry> entries, long nanos) {}

    /// The state machine is about to apply a command.
    default void onApply(EntryId id) {}

    /// The state machine has applied a command. Its future is completed next.
    default void onApplied(Entry command) {}

    /// A snapshot of this member's state is durable.
    default void onSaved(SnapshotSave save) {}

    /// A snapshot transfer to or from `peer` has reached `step`.
    default void onTransfer(MemberId peer, TransferStep step) {}

    /// A merge of the latest snapshot's deltas has succeeded or failed.
    default void onMerge(SnapshotMerge merge) {}

    /// The state machine is restored from a snapshot.
    default void onRestore(SnapshotMetadata snapshot) {}
}

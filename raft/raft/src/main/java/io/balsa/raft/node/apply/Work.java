package io.balsa.raft.node.apply;

import io.balsa.raft.core.SnapshotMetadata;
import io.balsa.raft.model.EntryId;
import io.balsa.raft.node.apply.PendingRequest.Command;
import io.balsa.raft.node.machine.StateMachineAdapter.StorageFault;
import io.balsa.raft.spi.Entry;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.concurrent.CompletableFuture;

/// What the event loop and readers ask of the [Applier].
sealed interface Work<R> {
    /// The entries from `first` on are these callers' commands.
    record Expect<R>(EntryId first, List<Command<R>> callers) implements Work<R> {}

    /// The leader of `term` may have appended these callers' commands, after `afterIndex`.
    record Resolve<R>(long term, long afterIndex, List<Command<R>> callers) implements Work<R> {}

    /// Apply entries up to `index`. If `entries` is null, read them from disk.
    record Apply<R>(long index, @Nullable List<Entry> entries) implements Work<R> {}

    /// Apply entries up to `index`, once the read lane has the next ones.
    record Fetch<R>(long index, CompletableFuture<List<Entry>> entries) implements Work<R> {}

    /// Load the state at the start or after a pause, and apply what is committed.
    record Open<R>() implements Work<R> {}

    /// Rebuild the state, because damage was found.
    record Rebuild<R>(StorageFault fault) implements Work<R> {}

    /// Restore the latest snapshot, which covers at least `metadata`.
    record Restore<R>(SnapshotMetadata metadata) implements Work<R> {}

    /// Check whether a snapshot is due.
    record CheckSnapshot<R>() implements Work<R> {}

    /// No entries will follow `index`, because this member was removed from its group.
    record End<R>(long index) implements Work<R> {}

    /// Run these reads when `index` is applied.
    record Read<R>(long index, List<PendingRequest.Read<?>> queries) implements Work<R> {}
}

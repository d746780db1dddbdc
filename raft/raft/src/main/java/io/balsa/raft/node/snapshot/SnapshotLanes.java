package io.balsa.raft.node.snapshot;

import io.balsa.base.Lane;
import io.balsa.base.LaneRuntime;
import io.balsa.raft.Incremental;
import io.balsa.raft.core.Event;
import io.balsa.raft.model.EntryId;
import io.balsa.raft.net.PeerTransport;
import io.balsa.raft.node.RaftSetup;
import io.balsa.raft.node.machine.StateMachineAdapter;
import io.balsa.raft.node.observer.Observer;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/// A member's snapshot lanes: one takes snapshots, the other sends and receives them.
public final class SnapshotLanes {
    private final SnapshotBuilder builder;
    private final @Nullable BackgroundMerge merge;
    private final SnapshotTransferLane traffic;
    private final LaneRuntime runtime;
    private final Observer observer;
    private final Runnable consider;
    private final Lane lane;
    private final FileSource source;
    private final Queue<Runnable> exports = new ConcurrentLinkedQueue<>();

    /// What these lanes need of the apply lane.
    ///
    /// @param considerSnapshot makes it check whether a snapshot is due
    public record ApplyLane(Runnable considerSnapshot, LongSupplier appliedIndex) {}

    /// @param link the link to other members
    /// @param report receives events for the core
    /// @param term the member's current term
    public SnapshotLanes(
            RaftSetup<?> setup,
            SnapshotBuilder builder,
            PeerTransport.Link link,
            Consumer<Event> report,
            LongSupplier term,
            ApplyLane apply) {
        this.builder = builder;
        var machine = StateMachineAdapter.of(setup.machine());
        consider = apply.considerSnapshot();
        runtime = setup.environment().runtime();
        observer = setup.environment().observer();
        merge = merge(setup, machine.merger());
        lane = runtime.lane("snapshot", this::run);
        source =
                new FileSource(
                        setup.member(),
                        machine.files(),
                        builder.store(),
                        index -> apply.appliedIndex().getAsLong() >= index && !builder.isStoring(),
                        setup.snapshots().transfer());
        traffic =
                new SnapshotTransferLane(
                        source,
                        link,
                        report,
                        term,
                        setup.versions().directory(),
                        setup.environment());
        traffic.onCorrupt(() -> {
            builder.replaceLatest();
            consider.run();
        });
    }

    private @Nullable BackgroundMerge merge(
            RaftSetup<?> setup, Incremental.@Nullable Merger merger) {
        var environment =
                new BackgroundMerge.Environment(runtime::now, observer, builder::isStopping);
        return merger == null
                ? null
                : new BackgroundMerge(
                        builder.store(), merger, setup.snapshots().merges(), environment);
    }

    /// The lane that sends and receives snapshots.
    public SnapshotTransferLane traffic() {
        return traffic;
    }

    /// Starts the timer for periodic snapshots.
    public void begin() {
        lane.wake();
    }

    /// Takes a snapshot after any snapshot in progress. Completes with its last entry.
    public CompletableFuture<EntryId> take() {
        var future = builder.request();
        consider.run();
        return future;
    }

    /// Takes a snapshot, and writes it with its files to `archive`. Completes with its last entry.
    public CompletableFuture<EntryId> export(Path archive) {
        return take().thenApplyAsync(
                        taken -> {
                            if (builder.isStopping()) {
                                throw new CompletionException(SnapshotBuilder.stopped());
                            }
                            try {
                                return SnapshotArchive.write(source, archive);
                            } catch (IOException failure) {
                                throw new CompletionException(failure);
                            }
                        },
                        task -> {
                            exports.add(task);
                            lane.wake();
                            if (builder.isStopping()) {
                                runExports();
                            }
                        });
    }

    /// Called after a run of the apply lane, which may have supplied a view.
    public void onApplied() {
        if (builder.hasWork()) {
            lane.wake();
        }
    }

    private void run() {
        var next = builder.run(runtime::now, observer);
        runExports();
        lane.wakeAt(merge == null ? next : Math.min(next, merge.run()));
        if (builder.isWanted()) {
            consider.run();
        }
    }

    private void runExports() {
        for (var export = exports.poll(); export != null; export = exports.poll()) {
            export.run();
        }
    }

    /// Aborts the snapshot in progress at its next write.
    public void stop() {
        builder.stop();
    }

    /// Stops both lanes, and waits for the application's code on them. Only call this after the
    /// apply lane has stopped.
    public void close() {
        lane.close();
        builder.close();
        runExports(); // They fail.
        traffic.close();
    }
}

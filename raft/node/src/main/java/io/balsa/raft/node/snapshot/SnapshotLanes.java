package io.balsa.raft.node.snapshot;

import io.balsa.raft.core.EntryId;
import io.balsa.raft.core.Event;
import io.balsa.raft.node.RaftSetup;
import io.balsa.raft.node.Transport;
import io.balsa.raft.node.runtime.Lane;
import io.balsa.raft.node.runtime.NodeRuntime;

import org.jspecify.annotations.Nullable;

import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/// What a member does with snapshots: takes them on one lane, sends and receives them on another.
public final class SnapshotLanes {
    private final SnapshotBuilder builder;
    private final @Nullable BackgroundMerge merge;
    private final SnapshotTransferLane traffic;
    private final NodeRuntime runtime;
    private final Runnable consider;
    private final Lane lane;

    /// @param link the way to the others
    /// @param report hears what the core must know
    /// @param consider lets the apply lane look whether a snapshot is due
    public SnapshotLanes(
            RaftSetup<?> setup,
            SnapshotBuilder builder,
            Transport.Link link,
            Consumer<Event> report,
            Runnable consider) {
        this.builder = builder;
        this.consider = consider;
        runtime = setup.environment().runtime();
        merge = merge(setup);
        lane = runtime.lane("snapshot", this::run);
        traffic =
                new SnapshotTransferLane(
                        builder.store(), link, setup.snapshots().transfer(), report, runtime);
    }

    private @Nullable BackgroundMerge merge(RaftSetup<?> setup) {
        var merger = setup.machine().merger();
        var environment =
                new BackgroundMerge.Environment(
                        runtime::now, setup.environment().observer(), builder::isStopping);
        return merger == null
                ? null
                : new BackgroundMerge(
                        builder.store(), merger, setup.snapshots().merges(), environment);
    }

    /// Those to other members and from them.
    public SnapshotTransferLane traffic() {
        return traffic;
    }

    /// Lets the time run after which a snapshot is due.
    public void begin() {
        lane.wake();
    }

    /// Takes a snapshot now, as soon as none is being taken. Completes with the last entry that it
    /// holds.
    public CompletableFuture<EntryId> take() {
        var answer = builder.ask();
        consider.run();
        return answer;
    }

    /// More was applied, and the apply lane may have handed over a view of the state.
    public void onApplied() {
        if (builder.hasWork()) {
            lane.wake();
        }
    }

    private void run() {
        var next = builder.run(runtime::now);
        lane.wakeAt(merge == null ? next : Math.min(next, merge.run()));
        if (builder.isWanted()) {
            consider.run();
        }
    }

    /// Drops the snapshot that is being written, as soon as its view writes on.
    public void stop() {
        builder.stop();
    }

    /// Ends both lanes. Only once the apply lane has ended.
    public void close() {
        lane.close();
        builder.close();
        traffic.close();
    }
}

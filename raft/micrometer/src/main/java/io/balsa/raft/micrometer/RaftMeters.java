package io.balsa.raft.micrometer;

import static java.util.Objects.requireNonNull;

import io.balsa.raft.RaftNode;
import io.balsa.raft.RaftState;
import io.balsa.raft.RaftState.FollowerStatus;
import io.balsa.raft.RaftState.SnapshotTransfer;
import io.balsa.raft.Subscription;
import io.balsa.raft.model.MemberId;
import io.balsa.raft.node.Node;
import io.balsa.raft.node.metrics.EntryStage;
import io.balsa.raft.node.metrics.RaftCounter;
import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.MultiGauge;
import io.micrometer.core.instrument.MultiGauge.Row;
import io.micrometer.core.instrument.Tags;
import io.micrometer.core.instrument.binder.BaseUnits;
import io.micrometer.core.instrument.binder.MeterBinder;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.ToDoubleBiFunction;
import java.util.function.ToDoubleFunction;

/// The Micrometer meters of one member. All are named `raft.…` and tagged with the member's id and
/// your own tags. Reading them is very cheap.
///
/// Binding enables [io.balsa.raft.node.RuntimeSwitches#stages]. Close this with the member, to
/// unsubscribe from its state.
public final class RaftMeters implements MeterBinder, AutoCloseable {
    private static final List<FollowerValue> FOLLOWER_VALUES =
            List.of(
                    new FollowerValue(
                            "raft.follower.counts",
                            "1 if the follower counts toward the quorum, otherwise 0",
                            null,
                            (unused, follower) -> follower.progress().counts() ? 1 : 0),
                    new FollowerValue(
                            "raft.follower.lag",
                            "Entries that the follower is behind",
                            "entries",
                            RaftMeters::lag),
                    new FollowerValue(
                            "raft.follower.in.flight",
                            "Size of the entries in flight to the follower",
                            BaseUnits.BYTES,
                            (unused, follower) -> follower.progress().inFlightBytes()),
                    new FollowerValue(
                            "raft.follower.snapshot.arrived",
                            "Bytes of the current snapshot transfer that the follower has"
                                    + " received",
                            BaseUnits.BYTES,
                            (unused, follower) ->
                                    ofSnapshot(follower, SnapshotTransfer::arrivedBytes)),
                    new FollowerValue(
                            "raft.follower.snapshot.size",
                            "Size of the snapshot being sent to the follower",
                            BaseUnits.BYTES,
                            (unused, follower) -> ofSnapshot(follower, SnapshotTransfer::bytes)));

    private final Node<?> node;
    private final Tags tags;
    private final List<Subscription> subscriptions = new CopyOnWriteArrayList<>();

    /// @param tags tags for every meter, for example the name of the group
    public RaftMeters(RaftNode<?> node, Tags tags) {
        this.node = (Node<?>) node;
        this.tags = tags.and("member", node.state().member().toString());
    }

    @Override
    public void bindTo(MeterRegistry registry) {
        node.switches().stages(true);
        StateMeters.bind(node, tags, registry);
        bindCounters(registry);
        bindTimes(registry);
        bindFollowers(registry);
    }

    // ---- Counters ----

    private void bindCounters(MeterRegistry registry) {
        for (var counter : RaftCounter.values()) {
            FunctionCounter.builder(
                            name("raft.", counter), node, member -> member.counters().of(counter))
                    .description(counter.what())
                    .tags(tags)
                    .register(registry);
        }
        for (var limit : node.counters().rejections().keySet()) {
            FunctionCounter.builder(
                            "raft.rejections",
                            node,
                            member -> member.counters().rejections().getOrDefault(limit, 0L))
                    .description("Requests rejected because of a limit")
                    .tags(tags.and("limit", limit))
                    .register(registry);
        }
    }

    /// `ELECTIONS_WON` is `elections.won`, after the prefix.
    static String name(String prefix, RaftCounter counter) {
        return prefix + counter.name().toLowerCase(Locale.ROOT).replace('_', '.');
    }

    // ---- Latencies ----

    private void bindTimes(MeterRegistry registry) {
        for (var stage : EntryStage.values()) {
            new TimeMeters(
                            "raft.entry",
                            "Latency of entries up to a stage",
                            () ->
                                    requireNonNull(
                                            node.stages().get(stage), "every stage is measured"))
                    .bind(registry, tags.and("stage", stage.name().toLowerCase(Locale.ROOT)));
        }
        new TimeMeters("raft.disk.write", "Latency of a batched write to the log", node::diskWrites)
                .bind(registry, tags);
    }

    // ---- Followers, on a leader ----

    private void bindFollowers(MeterRegistry registry) {
        var meters = new ArrayList<FollowerMeter>();
        for (var value : FOLLOWER_VALUES) {
            meters.add(new FollowerMeter(multiGauge(registry, value), value));
        }
        var seen = new Seen(meters);
        subscriptions.add(node.listen(state -> seen.show(state.followers().keySet())));
    }

    private MultiGauge multiGauge(MeterRegistry registry, FollowerValue value) {
        return MultiGauge.builder(value.name)
                .description(value.what)
                .baseUnit(value.unit)
                .tags(tags)
                .register(registry);
    }

    /// A per-follower gauge.
    ///
    /// @param unit the unit; null if the value is not a quantity
    private record FollowerValue(
            String name,
            String what,
            @Nullable String unit,
            ToDoubleBiFunction<RaftState, FollowerStatus> value) {}

    private record FollowerMeter(MultiGauge gauge, FollowerValue value) {}

    /// Keeps a gauge for each follower. Runs on the state listener thread only.
    private final class Seen {
        private final List<FollowerMeter> meters;
        private SortedSet<MemberId> shown = new TreeSet<>();

        Seen(List<FollowerMeter> meters) {
            this.meters = meters;
        }

        void show(Set<MemberId> followers) {
            if (!followers.equals(shown)) {
                shown = new TreeSet<>(followers);
                meters.forEach(meter -> meter.gauge.register(rows(meter.value), true));
            }
        }

        private List<Row<?>> rows(FollowerValue value) {
            return shown.stream().<Row<?>>map(follower -> row(follower, value)).toList();
        }

        private Row<?> row(MemberId follower, FollowerValue value) {
            return Row.of(
                    Tags.of("follower", follower.toString()),
                    () -> {
                        var state = node.state();
                        var known = state.followers().get(follower);
                        return known == null ? Double.NaN : value.value.applyAsDouble(state, known);
                    });
        }
    }

    private static double lag(RaftState leader, FollowerStatus follower) {
        return Math.max(0, leader.lastEntry().index() - follower.matchedIndex());
    }

    private static double ofSnapshot(
            FollowerStatus follower, ToDoubleFunction<SnapshotTransfer> value) {
        var transfer = follower.snapshot();
        return transfer == null ? 0 : value.applyAsDouble(transfer);
    }

    @Override
    public void close() {
        subscriptions.forEach(Subscription::close);
        subscriptions.clear();
    }
}

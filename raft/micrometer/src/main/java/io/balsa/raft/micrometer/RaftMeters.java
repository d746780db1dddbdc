package io.balsa.raft.micrometer;

import static java.util.Objects.requireNonNull;

import io.balsa.base.Histogram;
import io.balsa.raft.RaftNode;
import io.balsa.raft.Subscription;
import io.balsa.raft.metrics.EntryStage;
import io.balsa.raft.metrics.RaftCounter;
import io.balsa.raft.metrics.RaftGauge;
import io.balsa.raft.model.MemberId;
import io.balsa.raft.node.member.Node;
import io.balsa.raft.node.recovery.RepairingMember;
import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.FunctionTimer;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.Meter;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.MultiGauge;
import io.micrometer.core.instrument.MultiGauge.Row;
import io.micrometer.core.instrument.Tags;
import io.micrometer.core.instrument.TimeGauge;
import io.micrometer.core.instrument.binder.MeterBinder;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/// The Micrometer meters of one member. All are named `raft.…` and tagged with the member's id and
/// your own tags. Reading them is very cheap.
///
/// Binding enables [io.balsa.raft.RuntimeSwitches#stages]. Close this with the member, to remove
/// its meters.
public final class RaftMeters implements MeterBinder, AutoCloseable {
    /// The buckets of a histogram end at powers of two of nanoseconds, from 16 µs to 17 s.
    private static final int BUCKET_BITS_MIN = 14;

    private static final int BUCKET_BITS_MAX = 34;

    private final RaftNode<?> node;
    private final Tags tags;
    private final List<Subscription> subscriptions = new CopyOnWriteArrayList<>();

    /// @param tags tags for every meter, for example the name of the group
    public RaftMeters(RaftNode<?> node, Tags tags) {
        this.node = node;
        this.tags = tags.and("member", node.state().member().toString());
    }

    @Override
    public void bindTo(MeterRegistry registry) {
        node.switches().stages(true);
        var before = Set.copyOf(registry.getMeters());
        for (var gauge : RaftGauge.OF_MEMBER) {
            Gauge.builder(gauge.name(), () -> gauge.value().applyAsDouble(node.state()))
                    .description(gauge.what())
                    .baseUnit(gauge.unit())
                    .tags(tags)
                    .register(registry);
        }
        subscriptions.add(removal(registry, before, tags));
        if (node instanceof RepairingMember<?> repairing) {
            subscriptions.add(
                    repairing.whenStarted(started -> bindMeasurements(registry, started)));
        } else {
            bindMeasurements(registry, (Node<?>) node);
        }
        bindFollowers(registry);
    }

    private void bindMeasurements(MeterRegistry registry, Node<?> started) {
        var before = Set.copyOf(registry.getMeters());
        bindCounters(registry, started);
        bindTimes(registry, started);
        subscriptions.add(removal(registry, before, tags));
    }

    /// Removes the meters with these tags that are new by now. A registry would keep them in the
    /// place of those of a restarted member.
    static Subscription removal(MeterRegistry registry, Set<Meter> before, Tags tags) {
        var wanted = tags.stream().toList();
        var own =
                registry.getMeters().stream()
                        .filter(meter ->
                                !before.contains(meter)
                                        && meter.getId().getTags().containsAll(wanted))
                        .toList();
        return () -> own.forEach(registry::remove);
    }

    // ---- Counters ----

    private void bindCounters(MeterRegistry registry, Node<?> node) {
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

    private void bindTimes(MeterRegistry registry, Node<?> node) {
        for (var stage : EntryStage.values()) {
            bindTime(
                    registry,
                    "raft.entry",
                    "Latency of entries up to a stage",
                    tags.and("stage", stage.name().toLowerCase(Locale.ROOT)),
                    () -> requireNonNull(node.stages().get(stage), "every stage is measured"));
        }
        bindTime(
                registry,
                "raft.disk.write",
                "Latency of a batched write to the log",
                tags,
                node::diskWrites);
    }

    /// Count and total, percentiles since the start, and a histogram for percentiles of any period.
    private static void bindTime(
            MeterRegistry registry,
            String name,
            String what,
            Tags tags,
            Supplier<Histogram> times) {
        FunctionTimer.builder(
                        name,
                        times,
                        source -> source.get().count(),
                        source -> source.get().totalNanos(),
                        TimeUnit.NANOSECONDS)
                .description(what)
                .tags(tags)
                .register(registry);
        for (var percentile : RaftGauge.PERCENTILES) {
            TimeGauge.builder(
                            name + ".percentile",
                            times,
                            TimeUnit.NANOSECONDS,
                            source -> source.get().nanosAtPercentile(percentile))
                    .description(what + ": percentile since startup")
                    .tags(tags.and("percentile", Double.toString(percentile)))
                    .strongReference(true) // The other meters hold `times` only weakly.
                    .register(registry);
        }
        for (var bits = BUCKET_BITS_MIN; bits <= BUCKET_BITS_MAX; bits++) {
            var atMostNanos = (1L << bits) - 1;
            bindBucket(
                    registry,
                    name,
                    what,
                    times,
                    tags.and("le", Double.toString(atMostNanos / 1e9)),
                    atMostNanos);
        }
        bindBucket(registry, name, what, times, tags.and("le", "+Inf"), Long.MAX_VALUE);
    }

    /// A counter for each bucket, because Micrometer's own histograms cannot be filled from
    /// outside.
    private static void bindBucket(
            MeterRegistry registry,
            String name,
            String what,
            Supplier<Histogram> times,
            Tags tags,
            long atMostNanos) {
        FunctionCounter.builder(
                        name + ".histogram", times, source -> source.get().countAtMost(atMostNanos))
                .description(what + ": number of samples of at most `le` seconds")
                .tags(tags)
                .register(registry);
    }

    // ---- Followers, on a leader ----

    private void bindFollowers(MeterRegistry registry) {
        var gauges = new LinkedHashMap<RaftGauge<RaftGauge.Follower>, MultiGauge>();
        for (var gauge : RaftGauge.OF_FOLLOWER) {
            gauges.put(
                    gauge,
                    MultiGauge.builder(gauge.name())
                            .description(gauge.what())
                            .baseUnit(gauge.unit())
                            .tags(tags)
                            .register(registry));
        }
        var shown = new TreeSet<MemberId>();
        subscriptions.add(
                node.listen(state -> {
                    if (!shown.equals(state.followers().keySet())) {
                        shown.clear();
                        shown.addAll(state.followers().keySet());
                        gauges.forEach((gauge, meters) ->
                                meters.register(
                                        shown.stream()
                                                .<Row<?>>map(follower -> row(follower, gauge))
                                                .toList(),
                                        true));
                    }
                }));
        subscriptions.add(
                () -> gauges.values().forEach(meters -> meters.register(List.of(), true)));
    }

    private Row<?> row(MemberId follower, RaftGauge<RaftGauge.Follower> gauge) {
        return Row.of(
                Tags.of("follower", follower.toString()),
                () -> {
                    var state = node.state();
                    var known = state.followers().get(follower);
                    return known == null
                            ? Double.NaN
                            : gauge.value().applyAsDouble(new RaftGauge.Follower(state, known));
                });
    }

    @Override
    public void close() {
        subscriptions.forEach(Subscription::close);
        subscriptions.clear();
    }
}

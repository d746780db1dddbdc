package io.balsa.raft.micrometer;

import io.balsa.raft.HostStatus;
import io.balsa.raft.RaftHost;
import io.balsa.raft.Subscription;
import io.balsa.raft.host.RunningHost;
import io.balsa.raft.metrics.RaftCounter;
import io.balsa.raft.metrics.RaftCounters;
import io.micrometer.core.instrument.Clock;
import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tags;
import io.micrometer.core.instrument.binder.MeterBinder;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.ToDoubleFunction;

/// The Micrometer meters of a [RaftHost]: gauges named `raft.host.…`, and the sums of its replicas'
/// counters, also under `raft.host.…`. Their number does not depend on the number of groups. For
/// the details of one group, bind [RaftMeters] to its node, with a tag for the group. Close this
/// with the host, to remove its meters.
public final class HostMeters implements MeterBinder, AutoCloseable {
    /// A sample visits every replica, so the meters of one scrape share it.
    private static final long SAMPLE_NANOS = 1_000_000_000;

    private static final List<StatusValue> GAUGES =
            List.of(
                    new StatusValue("groups", "Replicas on this host", HostStatus::groups),
                    new StatusValue(
                            "stopped",
                            "Replicas that were stopped or have failed",
                            HostStatus::stopped),
                    new StatusValue(
                            "not.applying",
                            "Running replicas whose state machine does not keep up",
                            HostStatus::notApplying),
                    new StatusValue(
                            "log.bytes",
                            "Used part of the budget for the log",
                            HostStatus::logBytes),
                    new StatusValue(
                            "leaders", "Replicas that lead their group", HostStatus::leaders),
                    new StatusValue(
                            "leaderless",
                            "Running replicas that know no leader",
                            HostStatus::leaderless),
                    new StatusValue("quiescent", "Replicas of idle groups", HostStatus::quiescent),
                    new StatusValue(
                            "memory.bytes",
                            "Used part of the memory budget",
                            HostStatus::memoryBytes),
                    new StatusValue(
                            "live.hosts",
                            "Live hosts, including this one",
                            status -> status.liveHosts().size()));

    private final RunningHost<?> host;
    private final Tags tags;
    private final List<Subscription> bindings = new CopyOnWriteArrayList<>();
    private @Nullable Sample sample;

    private record StatusValue(String name, String what, ToDoubleFunction<HostStatus> value) {}

    private record Sample(long takenAt, HostStatus status, RaftCounters counters) {}

    /// @param tags tags for every meter
    public HostMeters(RaftHost<?> host, Tags tags) {
        this.host = (RunningHost<?>) host;
        this.tags = tags;
    }

    @Override
    public void bindTo(MeterRegistry registry) {
        var clock = registry.config().clock();
        var before = Set.copyOf(registry.getMeters());
        for (var gauge : GAUGES) {
            Gauge.builder(
                            "raft.host." + gauge.name(),
                            () -> gauge.value().applyAsDouble(sample(clock).status()))
                    .description(gauge.what())
                    .tags(tags)
                    .register(registry);
        }
        for (var counter : RaftCounter.values()) {
            FunctionCounter.builder(
                            RaftMeters.name("raft.host.", counter),
                            host,
                            unused -> sample(clock).counters().of(counter))
                    .description(counter.what())
                    .tags(tags)
                    .register(registry);
        }
        FunctionCounter.builder(
                        "raft.host.rejections",
                        host,
                        unused -> rejections(sample(clock).counters()))
                .description("Requests rejected because of a limit")
                .tags(tags)
                .register(registry);
        bindings.add(RaftMeters.removal(registry, before, tags));
    }

    @Override
    public void close() {
        bindings.forEach(Subscription::close);
        bindings.clear();
    }

    private static long rejections(RaftCounters counters) {
        return counters.rejections().values().stream().mapToLong(Long::longValue).sum();
    }

    private synchronized Sample sample(Clock clock) {
        var now = clock.monotonicTime();
        if (sample == null || now - sample.takenAt() >= SAMPLE_NANOS) {
            sample = new Sample(now, host.status(), host.counters());
        }
        return sample;
    }
}

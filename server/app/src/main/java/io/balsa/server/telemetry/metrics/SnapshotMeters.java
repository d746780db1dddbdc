package io.balsa.server.telemetry.metrics;

import io.balsa.raft.log.snapshot.SnapshotChain;
import io.balsa.raft.node.metrics.SnapshotMerge;
import io.balsa.raft.node.metrics.SnapshotMerge.Failure;
import io.balsa.raft.node.metrics.SnapshotMerge.Trigger;
import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tags;

import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import java.util.function.ToDoubleFunction;

/// Metrics of the latest snapshot's composition, and of its merges.
final class SnapshotMeters {
    private static final String FAILED = "raft_snapshot_merge_failed";
    private static final String SUCCESS = "raft_snapshot_merge_success";
    private static final double MEGABYTE = 1 << 20;

    private final MeterRegistry registry;
    private final AtomicLong merges = new AtomicLong();
    private final AtomicLong failedMerges = new AtomicLong();
    private volatile Supplier<SnapshotChain> chain = () -> SnapshotChain.NONE;

    SnapshotMeters(MeterRegistry registry) {
        this.registry = registry;
        for (var trigger : Trigger.values()) {
            var _ = successes(trigger);
            // Registered at zero, so that the first failure shows as an increase.
            for (var failure : Failure.values()) {
                var _ = failures(failed(trigger, 0, failure));
            }
        }
    }

    private Counter successes(Trigger trigger) {
        return Counter.builder(SUCCESS)
                .description("successful snapshot merges")
                .tag("trigger", trigger.label())
                .register(registry);
    }

    private Counter failures(Tags labels) {
        return Counter.builder(FAILED)
                .description("failed attempts to merge snapshots")
                .tags(labels)
                .register(registry);
    }

    private static Tags failed(Trigger trigger, int retries, Failure failure) {
        return labels(trigger, retries, "failed", failure.name());
    }

    private static Tags labels(Trigger trigger, int retries, String result, String code) {
        return Tags.of(
                "trigger",
                trigger.label(),
                "retries",
                Integer.toString(retries),
                "result",
                result,
                "error_code",
                code);
    }

    void onMerge(SnapshotMerge merge) {
        var trigger = merge.trigger();
        var failure = merge.failure();
        (failure == null ? merges : failedMerges).incrementAndGet();
        if (failure == null) {
            successes(trigger).increment();
        } else {
            failures(failed(trigger, merge.retries(), failure)).increment();
        }
        var labels =
                failure == null
                        ? labels(trigger, merge.retries(), "success", "")
                        : failed(trigger, merge.retries(), failure);
        Latencies.of(
                        registry,
                        "raft_snapshot_merge_duration_ms",
                        "duration of snapshot merges",
                        labels)
                .record(Latencies.millis(merge.nanos()));
    }

    SnapshotState state() {
        return new SnapshotState(chain.get(), merges.get(), failedMerges.get());
    }

    void bind(Supplier<SnapshotChain> chain) {
        this.chain = chain;
        gauge(
                "raft_snapshot_checkpoint_size_bytes",
                "size of the latest snapshot's base",
                chain,
                SnapshotChain::baseBytes);
        gauge(
                "raft_snapshot_delta_chain_length",
                "number of deltas on top of the snapshot base",
                chain,
                SnapshotChain::deltas);
        gauge(
                "raft_snapshot_delta_cumulative_mb",
                "total size of the snapshot deltas, in MiB",
                chain,
                now -> now.deltaBytes() / MEGABYTE);
    }

    private void gauge(
            String name,
            String what,
            Supplier<SnapshotChain> chain,
            ToDoubleFunction<SnapshotChain> value) {
        Gauge.builder(name, chain, now -> value.applyAsDouble(now.get()))
                .description(what)
                .strongReference(true)
                .register(registry);
    }
}

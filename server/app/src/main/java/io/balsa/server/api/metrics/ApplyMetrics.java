package io.balsa.server.api.metrics;

import static io.balsa.server.api.metrics.Exposition.doubling;

import static java.util.concurrent.TimeUnit.MILLISECONDS;

import io.balsa.base.Histogram;
import io.balsa.kv.store.command.Command;
import io.balsa.kv.store.command.CommandListener;
import io.balsa.server.api.metrics.Exposition.Distribution;
import io.balsa.server.api.metrics.Exposition.Labels;
import io.balsa.server.kernel.runtime.ServiceRuntime;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicLongArray;
import java.util.stream.IntStream;

/// Observes commands on the apply thread.
///
/// Timing a command takes two clock reads and a lock on the path of every write. So only
/// compactions are always timed, and the others only if extensive metrics are enabled.
final class ApplyMetrics implements CommandListener {
    /// etcd's default for `--warning-apply-duration`.
    private static final long SLOW_NANOS = MILLISECONDS.toNanos(100);

    /// The buckets of TTLs end at 1 s, 2 s, 4 s and so on.
    private static final int TTL_BUCKETS = 24;

    private final ServiceRuntime runtime;
    private final boolean isExtensive;
    private final Map<Kind, Histogram.Recorder> times = new ConcurrentHashMap<>();
    private final AtomicLong slow = new AtomicLong();
    private final Histogram.Recorder compactions = new Histogram.Recorder();
    private volatile long compactedAtMillis;

    /// The grants in each bucket, and those above the last.
    private final AtomicLongArray ttls = new AtomicLongArray(TTL_BUCKETS + 1);

    private final AtomicLong ttlMillisSum = new AtomicLong();
    private long startedAt;

    private record Kind(String operation, boolean succeeded) {}

    ApplyMetrics(ServiceRuntime runtime, boolean isExtensive) {
        this.runtime = runtime;
        this.isExtensive = isExtensive;
    }

    @Override
    public void onApply(Command command) {
        if (isExtensive || command instanceof Command.Compact) {
            startedAt = runtime.scheduler().nanoTime();
        }
    }

    @Override
    public void onApplied(Command command, boolean succeeded) {
        if (isExtensive) {
            var nanos = elapsedNanos();
            var kind = new Kind(operation(command), succeeded);
            times.computeIfAbsent(kind, _ -> new Histogram.Recorder()).record(nanos, 1);
            slow.addAndGet(nanos > SLOW_NANOS ? 1 : 0);
        }
        if (succeeded && command instanceof Command.Compact) {
            compactions.record(elapsedNanos(), 1);
            compactedAtMillis = runtime.wallClock().millis();
        } else if (succeeded && command instanceof Command.GrantLease grant) {
            ttls.incrementAndGet(ttlBucket(Math.ceilDiv(grant.ttlMillis(), 1_000)));
            ttlMillisSum.addAndGet(grant.ttlMillis());
        }
    }

    private long elapsedNanos() {
        return runtime.scheduler().nanoTime() - startedAt;
    }

    private static int ttlBucket(long seconds) {
        return Math.min(TTL_BUCKETS, Long.SIZE - Long.numberOfLeadingZeros(seconds - 1));
    }

    /// etcd's name for the command, if it has one.
    private static String operation(Command command) {
        return switch (command) {
            case Command.Execute execute -> execute.operation().getClass().getSimpleName();
            case Command.Compact _, Command.BumpRevision _, Command.RequireBump _ -> "Compaction";
            case Command.Replay _ -> "Txn";
            case Command.GrantLease _ -> "LeaseGrant";
            case Command.RevokeLease _ -> "LeaseRevoke";
            case Command.RenewLeases _ -> "LeaseRenew";
            case Command.CheckpointLeases _ -> "LeaseCheckpoint";
            case Command.RejectPuts _, Command.Freeze _ -> "Alarm";
            case Command.RaiseVersion _ -> "ClusterVersionSet";
            case Command.ChangeMember _ -> "ClusterMemberAttrSet";
            case Command.RecordBackup _ -> "BackupRecord";
            case Command.MarkTime _ -> "TimeMark";
            case Command.DeclareLost _ -> "LossDeclare";
            case Command.SetQuota _ -> "QuotaSet";
            case Command.ChangeAuth _, Command.ExtendTokens _ -> "Auth";
            case Command.OnBehalfOf(_, var inner) -> operation(inner);
        };
    }

    void write(Exposition out) {
        out.gauge("etcd_debugging_mvcc_db_compaction_last", "Unix time of the last compaction.")
                .set(MILLISECONDS.toSeconds(compactedAtMillis));
        out.histogram(
                        "etcd_debugging_mvcc_index_compaction_pause_duration_milliseconds",
                        doubling("0.5", 14),
                        "How long compactions delayed other commands.")
                .set(Distribution.millis(compactions.histogram()));
        out.histogram(
                        "etcd_debugging_lease_ttl_total",
                        doubling("1", TTL_BUCKETS),
                        "TTLs of granted leases, in seconds.")
                .set(ttls());
        if (isExtensive) {
            writeTimes(out);
        }
    }

    private Distribution ttls() {
        var atMost = IntStream.range(0, ttls.length()).mapToLong(ttls::get).toArray();
        for (var bucket = 1; bucket < atMost.length; bucket++) {
            atMost[bucket] += atMost[bucket - 1];
        }
        return new Distribution(
                atMost[TTL_BUCKETS],
                ttlMillisSum.get() / 1e3,
                seconds -> atMost[ttlBucket((long) seconds)]);
    }

    private void writeTimes(Exposition out) {
        out.counter("etcd_server_slow_apply_total", "Commands that took over 100 ms to apply.")
                .set(slow.get());
        var durations =
                out.histogram(
                        "etcd_server_apply_duration_seconds",
                        doubling("0.0001", 20),
                        "Time to apply a command.");
        times.forEach((kind, recorder) -> {
            var labels = Labels.of("op", kind.operation).and("success", kind.succeeded);
            durations.set(labels.and("version", "v3"), Distribution.seconds(recorder.histogram()));
        });
    }
}

package io.balsa.server.main.startup;

import static java.util.concurrent.TimeUnit.MINUTES;
import static java.util.concurrent.TimeUnit.SECONDS;

import io.balsa.base.thread.OpenResources;
import io.balsa.raft.data.OpenData;
import io.balsa.raft.managed.ManagedMemberBuilder;
import io.balsa.raft.peer.PeerPort;
import io.balsa.server.api.metrics.ServerMetrics;
import io.balsa.server.kernel.health.DiskProbe;
import io.balsa.server.kernel.pipeline.AuditSink;
import io.balsa.server.kernel.runtime.ServiceRuntime;

import org.jspecify.annotations.Nullable;

import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Predicate;

/// What the wiring builds a member on. The simulator supplies its own.
///
/// @param cluster the cluster id
/// @param data the log and the snapshots, which the member closes
/// @param placement tells the Raft member its directory, and the highest cluster version that it
///   supports
/// @param adminToken whether a token is the admin token; null if there is none
/// @param metrics null to measure nothing
/// @param libraries completes once the classes of the APIs may be initialized
/// @param resources are closed after the member's threads have stopped
public record Environment(
        long cluster,
        OpenData data,
        PeerPort peerPort,
        Consumer<ManagedMemberBuilder<?>> placement,
        ServiceRuntime runtime,
        DiskProbe.Target probeFile,
        @Nullable Predicate<String> adminToken,
        ClientUrls urls,
        Tuning tuning,
        AuditSink audit,
        @Nullable ServerMetrics metrics,
        CompletableFuture<?> libraries,
        OpenResources resources) {

    /// Limits that are not configurable. The simulator lowers them, so that a short run reaches
    /// them.
    ///
    /// @param queuedLoginsMax how many passwords a client network may have waiting to be hashed
    /// @param baseTimeoutNanos the request timeout is this plus two election timeouts, as in etcd
    /// @param compactionPeriodNanos how often a retention by revisions is enforced, as in etcd
    public record Tuning(int queuedLoginsMax, long baseTimeoutNanos, long compactionPeriodNanos) {
        /// The values of a real member.
        public static final Tuning DEFAULT =
                new Tuning(1_000, SECONDS.toNanos(5), MINUTES.toNanos(5));

        public Tuning withQueuedLoginsMax(int max) {
            return new Tuning(max, baseTimeoutNanos, compactionPeriodNanos);
        }

        public Tuning withBaseTimeoutNanos(long nanos) {
            return new Tuning(queuedLoginsMax, nanos, compactionPeriodNanos);
        }

        public Tuning withCompactionPeriodNanos(long nanos) {
            return new Tuning(queuedLoginsMax, baseTimeoutNanos, nanos);
        }
    }
}

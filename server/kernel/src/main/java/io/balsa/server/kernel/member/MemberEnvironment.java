package io.balsa.server.kernel.member;

import static java.util.concurrent.TimeUnit.MINUTES;
import static java.util.concurrent.TimeUnit.SECONDS;

import io.balsa.raft.model.MemberId;
import io.balsa.server.kernel.backup.archive.Archive;
import io.balsa.server.kernel.health.DiskProbe;
import io.balsa.server.kernel.pipeline.AuditSink;
import io.balsa.server.kernel.runtime.ServiceRuntime;
import io.balsa.server.kernel.store.ReplicatedStore.RequestListener;
import io.balsa.server.kernel.store.ReplicatedStore.WriteTracer;

import org.jspecify.annotations.Nullable;

import java.util.OptionalInt;
import java.util.function.Function;
import java.util.function.Predicate;

/// What the services of a member run on, apart from its Raft node. The simulator replaces it.
///
/// @param cluster the cluster id
/// @param nameHash of the cluster's configured name
/// @param backups the destination of the continuous backup; null if there is none
/// @param adminToken whether a token is the admin token; null if there is none
/// @param peerVersions see [io.balsa.server.kernel.store.ClusterVersion#versions]
public record MemberEnvironment(
        long cluster,
        int nameHash,
        ServiceRuntime runtime,
        DiskProbe.Target probeFile,
        @Nullable Archive backups,
        @Nullable Predicate<String> adminToken,
        Function<MemberId, OptionalInt> peerVersions,
        Tuning tuning,
        AuditSink audit,
        RequestListener listener,
        WriteTracer tracer) {

    /// Limits that are not configurable. The simulator lowers them, so that a short run reaches
    /// them.
    ///
    /// @param queuedLoginsMax how many passwords a client network may have waiting to be hashed
    /// @param baseTimeoutNanos the request timeout is this plus two election timeouts, as in etcd
    /// @param backupObjectBytes the size at which an object of the continuous backup is full
    /// @param compactionPeriodNanos how often a retention by revisions is enforced, as in etcd
    public record Tuning(
            int queuedLoginsMax,
            long baseTimeoutNanos,
            int backupObjectBytes,
            long compactionPeriodNanos) {
        /// The values of a real member.
        public static final Tuning DEFAULT =
                new Tuning(1_000, SECONDS.toNanos(5), 4 << 20, MINUTES.toNanos(5));

        /// The defaults, with backup objects of which a few fit the heap's spare room.
        public static Tuning forHeap(long bytes) {
            return DEFAULT.withBackupObjectBytes(
                    (int) Math.min(DEFAULT.backupObjectBytes, bytes / 64));
        }

        public Tuning withQueuedLoginsMax(int max) {
            return new Tuning(max, baseTimeoutNanos, backupObjectBytes, compactionPeriodNanos);
        }

        public Tuning withBaseTimeoutNanos(long nanos) {
            return new Tuning(queuedLoginsMax, nanos, backupObjectBytes, compactionPeriodNanos);
        }

        public Tuning withBackupObjectBytes(int bytes) {
            return new Tuning(queuedLoginsMax, baseTimeoutNanos, bytes, compactionPeriodNanos);
        }

        public Tuning withCompactionPeriodNanos(long nanos) {
            return new Tuning(queuedLoginsMax, baseTimeoutNanos, backupObjectBytes, nanos);
        }
    }
}

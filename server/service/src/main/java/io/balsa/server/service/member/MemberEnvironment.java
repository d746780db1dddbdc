package io.balsa.server.service.member;

import io.balsa.server.service.backup.archive.Archive;
import io.balsa.server.service.health.DiskProbe;
import io.balsa.server.service.pipeline.AuditSink;
import io.balsa.server.service.runtime.ServiceRuntime;
import io.balsa.server.service.store.RequestListener;
import io.balsa.server.service.store.WriteTracer;

import org.jspecify.annotations.Nullable;

import java.util.function.Predicate;

/// What the services of a member run on, apart from its Raft node. The simulator replaces it.
///
/// @param cluster the cluster id
/// @param adminToken whether a token is the admin token; null if there is none
public record MemberEnvironment(
        long cluster,
        ServiceRuntime runtime,
        Disks disks,
        @Nullable Predicate<String> adminToken,
        Tuning tuning,
        AuditSink audit,
        RequestListener listener,
        WriteTracer tracer) {
    /// The files of a member, other than its log and its snapshots.
    ///
    /// @param backups the destination of the continuous backup; null if there is none
    public record Disks(DiskProbe.Target probe, @Nullable Archive backups) {}
}

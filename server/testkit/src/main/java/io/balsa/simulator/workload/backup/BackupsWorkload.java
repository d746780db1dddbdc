package io.balsa.simulator.workload.backup;

import static java.util.concurrent.TimeUnit.MILLISECONDS;

import com.google.protobuf.ByteString;

import io.balsa.simulator.cluster.ClusterSettings;
import io.balsa.simulator.cluster.SimulatedApiClient;
import io.balsa.simulator.cluster.SimulatedCluster;
import io.balsa.simulator.cluster.SimulatedServer;
import io.balsa.simulator.property.backup.BackupFile;
import io.balsa.simulator.property.backup.BackupsEqualTheStore;
import io.balsa.simulator.property.backup.NoPartialBackups;
import io.balsa.simulator.property.backup.RestoresServeTheBackup;
import io.balsa.simulator.workload.Workload;
import io.balsa.simulator.workload.WorkloadContext;
import io.balsa.wire.etcd.AuthGrpc;
import io.balsa.wire.etcd.AuthUserAddRequest;
import io.balsa.wire.etcd.DeleteRangeRequest;
import io.balsa.wire.etcd.KVGrpc;
import io.balsa.wire.etcd.LeaseGrantRequest;
import io.balsa.wire.etcd.LeaseGrpc;
import io.balsa.wire.etcd.PutRequest;
import io.grpc.MethodDescriptor;

import org.jspecify.annotations.Nullable;

import java.util.List;

/// An operator who downloads backups, and writes for them to contain. Some runs also have a
/// continuous backup, and some end with a restore.
public final class BackupsWorkload implements Workload {
    /// More than the rate of the fastest clock.
    private static final int CLOCK_RATE_MAX = 6;

    private static final long LEASE = 0xBAC;

    private final WorkloadContext context;
    private final SimulatedCluster cluster;
    private final BackupsEqualTheStore contents;
    private final NoPartialBackups files;
    private final RestoresServeTheBackup restores;
    private final SimulatedApiClient operator;
    private final UntimelyDownloads untimelyDownloads;
    private final @Nullable ContinuousBackupWorkload continuous;
    private final boolean isRestoring;
    private boolean isFinishing;
    private boolean isDone;

    public BackupsWorkload(WorkloadContext context) {
        this.context = context;
        this.cluster = context.cluster();
        this.contents = context.checking(new BackupsEqualTheStore(cluster));
        this.files = context.checking(new NoPartialBackups(cluster.world()));
        this.restores =
                context.checking(
                        new RestoresServeTheBackup(
                                cluster,
                                context.random().nextLong(),
                                WorkloadContext.ROOT_PASSWORD));
        this.operator = cluster.newClient("backup operator");
        var isContinuous = context.oneIn(2);
        this.isRestoring = context.oneIn(2);
        this.untimelyDownloads = new UntimelyDownloads(context, contents);
        this.continuous = isContinuous ? new ContinuousBackupWorkload(context) : null;
    }

    @Override
    public void start() {
        write(cluster.newClient("backup writer"));
        operator.startAfter(context.drawNanos(1_000), this::downloadUnlessFinishing);
        untimelyDownloads.start();
        if (continuous != null) {
            continuous.start();
        }
    }

    private void write(SimulatedApiClient writer) {
        if (isFinishing) {
            return;
        }
        var key = ByteString.copyFromUtf8("backups/" + context.random().nextInt(4));
        var choice = context.random().nextInt(8);
        if (choice == 0) {
            send(
                    writer,
                    LeaseGrpc.getLeaseGrantMethod(),
                    LeaseGrantRequest.newBuilder().setID(LEASE).setTTL(600).build());
        } else if (choice == 1) {
            send(
                    writer,
                    KVGrpc.getDeleteRangeMethod(),
                    DeleteRangeRequest.newBuilder().setKey(key).build());
        } else if (choice == 2 && cluster.adminToken() == null) {
            // No other workload has users.
            send(
                    writer,
                    AuthGrpc.getUserAddMethod(),
                    AuthUserAddRequest.newBuilder()
                            .setName("backup")
                            .setPassword("secret")
                            .build());
        } else {
            var put =
                    PutRequest.newBuilder()
                            .setKey(key)
                            .setValue(
                                    ByteString.copyFromUtf8(
                                            Integer.toString(context.random().nextInt(1_000))))
                            .setLease(context.oneIn(4) ? LEASE : 0);
            send(writer, KVGrpc.getPutMethod(), put.build());
        }
    }

    private <Q> void send(SimulatedApiClient writer, MethodDescriptor<Q, ?> method, Q request) {
        context.call(
                writer,
                method,
                request,
                (_, _) -> writer.startAfter(context.drawNanos(120), () -> write(writer)));
    }

    private void download() {
        if (isDone) {
            return;
        }
        var isLast = isFinishing;
        var member = context.any(cluster.members());
        var wasMember = isMember(member);
        var commands = contents.commands();
        var since = context.world().now();
        new Download(
                        context,
                        operator,
                        member.address(),
                        backup -> {
                            if (backup != null) {
                                var hadQuorum =
                                        wasMember
                                                && isMember(member)
                                                && context.world().now() - since < fallbackNanos();
                                onDownloaded(member, backup, hadQuorum ? commands : 0);
                                isDone |= isLast;
                            }
                            if (isLast) {
                                operator.startAfter(context.drawNanos(50), this::download);
                            } else if (!isFinishing) {
                                operator.startAfter(
                                        context.drawNanos(backup == null ? 300 : 1_000),
                                        this::downloadUnlessFinishing);
                            }
                        })
                .start();
    }

    /// A member without a quorum sends its local state, but only after its request timeout. That
    /// takes longer than this even on the fastest clock.
    private long fallbackNanos() {
        var electionNanos = MILLISECONDS.toNanos(ClusterSettings.ELECTION_MILLIS_MIN);
        return (cluster.tuning().baseTimeoutNanos() + 2 * electionNanos) / CLOCK_RATE_MAX;
    }

    private void downloadUnlessFinishing() {
        if (!isFinishing) {
            download();
        }
    }

    /// Others know at once that they cannot reach a quorum.
    private static boolean isMember(SimulatedServer member) {
        return member.isUp() && member.state().membership().isMember(member.id());
    }

    private void onDownloaded(SimulatedServer member, BackupFile backup, int commands) {
        contents.verify("the download from " + member, backup, commands);
        if (context.oneIn(3)) {
            files.verifyTruncated(backup, context.random());
        }
        if (isRestoring && !context.oneIn(3)) {
            restores.choose(backup);
        }
    }

    @Override
    public void finish() {
        isFinishing = true;
        operator.start(this::download);
        if (continuous != null) {
            continuous.finish();
        }
    }

    @Override
    public List<String> pending() {
        if (!isDone) {
            return List.of("the download of a backup");
        }
        return continuous == null ? List.of() : continuous.pending();
    }
}

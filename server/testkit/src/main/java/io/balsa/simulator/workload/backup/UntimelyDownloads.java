package io.balsa.simulator.workload.backup;

import static java.util.concurrent.TimeUnit.MILLISECONDS;

import com.google.protobuf.ByteString;

import io.balsa.server.kernel.request.NotAMember;
import io.balsa.simulator.cluster.SimulatedApiClient;
import io.balsa.simulator.property.backup.BackupsEqualTheStore;
import io.balsa.simulator.workload.WorkloadContext;
import io.balsa.wire.etcd.KVGrpc;
import io.balsa.wire.etcd.LeaseGrantRequest;
import io.balsa.wire.etcd.LeaseGrpc;
import io.balsa.wire.etcd.LeaseRevokeRequest;
import io.balsa.wire.etcd.PutRequest;
import io.balsa.wire.etcd.TxnRequest;

/// Downloads backups at instants that random timing hardly ever hits: from a member that has just
/// learned of its removal, and while the keys of a revoked lease are being deleted.
final class UntimelyDownloads {
    private static final long LEASE = 0xBAD;
    private static final int KEYS = 6;
    private static final long POLL_NANOS = MILLISECONDS.toNanos(50);

    private final WorkloadContext context;
    private final BackupsEqualTheStore contents;
    private final SimulatedApiClient client;
    private final boolean isRevoking;

    UntimelyDownloads(WorkloadContext context, BackupsEqualTheStore contents) {
        this.context = context;
        this.contents = contents;
        this.client = context.cluster().newClient("second backup operator");
        this.isRevoking = context.oneIn(5);
        if (isRevoking) {
            context.cluster().limitRevocations(1);
        }
    }

    void start() {
        awaitRemoval();
        if (isRevoking) {
            client.startAfter(context.drawNanos(1_000), this::grantLease);
        }
    }

    /// A removed member knows that its state is obsolete, so its backup must not miss a command.
    private void awaitRemoval() {
        context.cluster().members().stream()
                .filter(member -> member.isUp() && NotAMember.isRemoved(member.state()))
                .findFirst()
                .ifPresentOrElse(
                        removed -> {
                            context.world().count("backups: requested from a removed member");
                            var put =
                                    PutRequest.newBuilder()
                                            .setKey(ByteString.copyFromUtf8("backups/missed"))
                                            .build();
                            context.call(
                                    client,
                                    KVGrpc.getPutMethod(),
                                    put,
                                    (_, _) -> download(removed.address(), contents.commands()));
                        },
                        () -> client.startAfter(POLL_NANOS, this::awaitRemoval));
    }

    private void grantLease() {
        var grant = LeaseGrantRequest.newBuilder().setID(LEASE).setTTL(600).build();
        context.call(client, LeaseGrpc.getLeaseGrantMethod(), grant, (_, _) -> attachKeys());
    }

    private void attachKeys() {
        var txn = TxnRequest.newBuilder();
        for (var key = 0; key < KEYS; key++) {
            txn.addSuccessBuilder()
                    .getRequestPutBuilder()
                    .setKey(ByteString.copyFromUtf8("backups/leased/" + key))
                    .setLease(LEASE);
        }
        context.call(client, KVGrpc.getTxnMethod(), txn.build(), (_, _) -> revokeLease());
    }

    private void revokeLease() {
        var revocation = LeaseRevokeRequest.newBuilder().setID(LEASE).build();
        context.call(client, LeaseGrpc.getLeaseRevokeMethod(), revocation, (_, _) -> {});
        client.startAfter(
                context.cluster().hardware().network().times(3).draw(context.random()),
                () -> download(context.anyAddress(), 0));
    }

    private void download(String address, int commands) {
        new Download(
                        context,
                        client,
                        address,
                        backup -> {
                            if (backup != null) {
                                contents.verify("the download from " + address, backup, commands);
                            }
                        })
                .start();
    }
}

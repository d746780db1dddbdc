package io.balsa.simulator.property.storage;

import static java.util.concurrent.TimeUnit.SECONDS;

import io.balsa.simulator.cluster.SimulatedApiClient;
import io.balsa.simulator.cluster.SimulatedCluster;
import io.balsa.simulator.cluster.SimulatedServer;
import io.balsa.simulator.property.Property;
import io.balsa.wire.etcd.MaintenanceGrpc;
import io.balsa.wire.etcd.SnapshotRequest;
import io.balsa.wire.etcd.SnapshotResponse;
import io.grpc.CallOptions;
import io.grpc.ClientCall;
import io.grpc.Metadata;
import io.grpc.Status;

import org.jspecify.annotations.Nullable;

/// A backup that its client has stopped reading can still be completed after its values have been
/// overwritten, compacted and cleaned. The workloads' stores are too small to show this: a member
/// has read all their values before it first waits for a client.
public record SlowReadersKeepTheirValues(SimulatedCluster cluster) implements Property {
    /// Together more than a member and a connection buffer.
    private static final int KEYS = 5;

    private static final int VALUE_BYTES = 60 << 10;

    /// Enough for an idle member to notice a snapshot, and to clean.
    private static final long CLEANING_NANOS = SECONDS.toNanos(2);

    private static final long TIMEOUT_NANOS = SECONDS.toNanos(30);

    @Override
    public void check() {
        var world = cluster.world();
        var operator = new Compactor(cluster);
        for (var key = 0; key < KEYS; key++) {
            operator.put("large" + key, VALUE_BYTES);
        }
        var member = operator.member();
        var download = new Download(member);
        var _ = world.runUntil(() -> download.hasBegun || download.end != null, TIMEOUT_NANOS);
        for (var key = 0; key < KEYS; key++) {
            operator.put("large" + key, 0);
        }
        operator.compactAndSnapshot();
        world.runFor(CLEANING_NANOS);
        if (member.isUp() && member.running().replica().upkeep().statistics().pinnedBytes() > 0) {
            world.count("storage: a slow reader holds cleaned files");
        }
        download.call.request(Integer.MAX_VALUE);
        var _ = world.runUntil(() -> download.end != null, TIMEOUT_NANOS);
        var isServed = download.end != null && download.end.isOk();
        if (download.hasBegun && !isServed && cluster.activeMembers().contains(member)) {
            world.fail(
                    getClass(), "a slow backup of %s ends with %s".formatted(member, download.end));
        }
    }

    /// Reads only the first part.
    private final class Download extends ClientCall.Listener<SnapshotResponse> {
        final ClientCall<SnapshotRequest, SnapshotResponse> call;
        boolean hasBegun;
        @Nullable Status end;

        Download(SimulatedServer member) {
            call =
                    cluster.newClient("slow reader")
                            .channel(member.address())
                            .newCall(MaintenanceGrpc.getSnapshotMethod(), CallOptions.DEFAULT);
            call.start(this, SimulatedApiClient.headers(cluster.adminToken()));
            call.sendMessage(SnapshotRequest.getDefaultInstance());
            call.halfClose();
            call.request(1);
        }

        @Override
        public void onMessage(SnapshotResponse part) {
            hasBegun = true;
        }

        @Override
        public void onClose(Status status, Metadata trailers) {
            end = status;
        }
    }
}

package io.balsa.server.kernel.pipeline;

import io.balsa.raft.testkit.world.SimulatedDisk;
import io.balsa.server.VirtualMembers;
import io.balsa.server.kernel.restore.RestoredStore;
import io.balsa.server.kernel.snapshot.SnapshotFile;
import io.balsa.server.kernel.snapshot.SnapshotFile.Checksum;
import io.balsa.simulator.cluster.SimulatedCluster;
import io.balsa.simulator.cluster.SimulatedServer;
import io.balsa.wire.etcd.MaintenanceGrpc;
import io.balsa.wire.etcd.SnapshotRequest;
import io.grpc.Channel;

import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;

/// Downloads backups, and starts new clusters from them.
final class Backups {
    private Backups() {}

    static byte[] download(Channel channel) {
        var backup = new ByteArrayOutputStream();
        MaintenanceGrpc.newBlockingStub(channel)
                .snapshot(SnapshotRequest.getDefaultInstance())
                .forEachRemaining(part -> backup.writeBytes(part.getBlob().toByteArray()));
        return backup.toByteArray();
    }

    /// Starts a cluster of one member from a backup.
    static SimulatedServer restore(VirtualMembers members, byte[] backup) throws Exception {
        var member = members.add(VirtualMembers.settings(1, 1, Map.of("cluster.name", "restored")));
        var voters = new TreeMap<>(Map.of(member.id(), SimulatedCluster.peerAddress(1)));
        var options = new RestoredStore.Options(true, null, Duration.ZERO, false);
        var file = new SimulatedDisk(new SplittableRandom(0)).create("backup", backup.length);
        file.write(0, ByteBuffer.wrap(backup));
        try (var snapshot = SnapshotFile.open(file, (_, _) -> {}, Checksum.REQUIRED)) {
            member.restore(new RestoredStore(snapshot, options, (_, _) -> {}), voters);
        }
        member.start();
        members.runUntil(member::isUp);
        return member;
    }
}

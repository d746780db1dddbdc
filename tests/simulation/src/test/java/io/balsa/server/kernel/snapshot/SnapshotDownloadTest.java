package io.balsa.server.kernel.snapshot;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;

import io.balsa.base.disk.MemoryDisk;
import io.balsa.kv.store.files.Upkeep;
import io.balsa.server.StreamReader;
import io.balsa.server.VirtualMembers;
import io.balsa.server.kernel.snapshot.SnapshotFile.Checksum;
import io.balsa.server.kernel.snapshot.SnapshotFile.Progress;
import io.balsa.simulator.cluster.SimulatedServer;
import io.balsa.wire.etcd.CompactionRequest;
import io.balsa.wire.etcd.HashKVRequest;
import io.balsa.wire.etcd.KVGrpc;
import io.balsa.wire.etcd.MaintenanceGrpc;
import io.balsa.wire.etcd.PutRequest;
import io.balsa.wire.etcd.SnapshotRequest;
import io.balsa.wire.etcd.SnapshotResponse;
import io.grpc.Status;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Map;

class SnapshotDownloadTest {
    private static final int KEYS = 40;
    private static final int VALUE_BYTES = 100_000;

    @RegisterExtension final VirtualMembers members = new VirtualMembers();

    private final SimulatedServer server = members.alone(Map.of("snapshot.entries_max", "20"));
    private final KVGrpc.KVBlockingStub kv = KVGrpc.newBlockingStub(members.channel(server));

    /// Returns the last revision.
    private long fillWith(String letter) {
        var value = ByteString.copyFromUtf8(letter.repeat(VALUE_BYTES));
        var revision = 0L;
        for (var i = 0; i < KEYS; i++) {
            var put = PutRequest.newBuilder().setKey(ByteString.copyFromUtf8("key " + i));
            revision = kv.put(put.setValue(value).build()).getHeader().getRevision();
        }
        return revision;
    }

    private void compact(long revision) {
        var _ = kv.compact(CompactionRequest.newBuilder().setRevision(revision).build());
    }

    private StreamReader<SnapshotRequest, SnapshotResponse> download() {
        var reader = new StreamReader<SnapshotRequest, SnapshotResponse>(members);
        MaintenanceGrpc.newStub(members.channel(server))
                .snapshot(SnapshotRequest.getDefaultInstance(), reader);
        return reader;
    }

    private Upkeep.Statistics files() {
        return server.running().replica().upkeep().statistics();
    }

    @Test
    void aSlowClientGetsTheValuesThatAreOverwrittenAndCompactedMeanwhile() throws IOException {
        compact(fillWith("a"));
        fillWith("b");
        var reader = download();
        var part = reader.next();
        var disk = new MemoryDisk();
        var file = disk.grow("backup");

        fillWith("c"); // So much dies that every file is cleaned, wherever it ends.
        compact(fillWith("d"));
        fillWith("e");
        members.await(() -> files().pinnedBytes() >= 2L * KEYS * VALUE_BYTES);
        file.append(part.getBlob().asReadOnlyByteBuffer());
        while (part.getRemainingBytes() > 0) {
            members.advance(Duration.ofSeconds(5));
            part = reader.next();
            file.append(part.getBlob().asReadOnlyByteBuffer());
        }

        assertThat(reader.end().isOk()).isTrue();
        var letters = new ArrayList<String>();
        try (var backup =
                SnapshotFile.open(disk.open("backup"), Progress.IGNORED, Checksum.REQUIRED)) {
            backup.keyValues(it -> letters.add(it.value().text().substring(0, 1)));
            backup.changes(it -> letters.add(it.value().text().substring(0, 1)));
        }
        assertThat(String.join("", letters)).isEqualTo("a".repeat(KEYS) + "b".repeat(KEYS));
        members.await(() -> files().pins() == 0 && files().pinnedBytes() == 0);
    }

    @Test
    void aLargeRowIsSentInSmallParts() {
        var value = ByteString.copyFrom(new byte[1_000_000]);
        var _ =
                kv.put(
                        PutRequest.newBuilder()
                                .setKey(value.substring(0, 1))
                                .setValue(value)
                                .build());
        var reader = download();

        SnapshotResponse part;
        do {
            part = reader.next();
            assertThat(part.getBlob().size()).isLessThanOrEqualTo(64 << 10);
        } while (part.getRemainingBytes() > 0);
    }

    @Test
    void aClientThatStopsReadingIsCutOff() {
        fillWith("a");
        var reader = download();
        reader.next();

        members.advance(Duration.ofMinutes(4));
        assertThat(files().pins()).isEqualTo(1);
        members.advance(Duration.ofMinutes(2));

        assertThat(files().pins()).isZero();
        assertThat(reader.skipToEnd().getCode()).isEqualTo(Status.Code.DEADLINE_EXCEEDED);
        assertThat(download().skipToEnd().isOk()).isTrue();
    }

    @Test
    void aCancelledDownloadReleasesItsPin() {
        fillWith("a");
        var reader = download();
        reader.next();

        reader.close();

        members.advance(Duration.ofSeconds(1));
        assertThat(files().pins()).isZero();
    }

    @Test
    void aDamagedBlockFailsTheBackupAndTheHash() throws IOException {
        fillWith("a");
        var oldest = SimulatedServer.STORE_DIRECTORY + "/" + server.storeDisk().list().getFirst();
        server.disk().flipBit(oldest, Byte.SIZE * VALUE_BYTES / 2);

        var end = download().skipToEnd();

        assertThat(end.getCode()).isEqualTo(Status.Code.UNAVAILABLE);
        assertThat(end.getDescription()).contains("is damaged");
        var maintenance = MaintenanceGrpc.newBlockingStub(members.channel(server));
        assertThatThrownBy(() -> maintenance.hashKV(HashKVRequest.getDefaultInstance()))
                .hasMessageStartingWith("UNAVAILABLE");
        assertThat(files().pins()).isZero();
    }
}

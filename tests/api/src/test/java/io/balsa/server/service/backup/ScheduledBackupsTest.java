package io.balsa.server.service.backup;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;

import io.balsa.server.VirtualMembers;
import io.balsa.server.service.backup.snapshot.Progress;
import io.balsa.server.service.backup.snapshot.SnapshotFile;
import io.balsa.server.service.backup.snapshot.SnapshotFile.Checksum;
import io.balsa.simulator.cluster.SimulatedServer;
import io.balsa.wire.etcd.KVGrpc;
import io.balsa.wire.etcd.PutRequest;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;

class ScheduledBackupsTest {

    @RegisterExtension final VirtualMembers members = new VirtualMembers();

    @Test
    void backsUpPeriodicallyAndKeepsTheNewest() throws IOException {
        var server =
                members.alone(
                        Map.of(
                                "backup.dir",
                                "backups",
                                "backup.interval_secs",
                                "10",
                                "backup.keep",
                                "2"));
        var disk = server.backups().disk();
        disk.create("member-1-notes.db", 1).close();
        members.advance(Duration.ofSeconds(5));
        var first = backups(server).getFirst();
        var put = PutRequest.newBuilder().setKey(ByteString.copyFromUtf8("k")).build();
        var revision =
                KVGrpc.newBlockingStub(members.channel(server)).put(put).getHeader().getRevision();

        members.advance(Duration.ofMinutes(1));

        assertThat(backups(server)).hasSize(2).doesNotContain(first);
        assertThat(revision(server, backups(server).getLast())).isEqualTo(revision);
        assertThat(disk.list()).contains("member-1-notes.db");
    }

    /// An empty member cannot tell whether it is new or was wiped.
    @Test
    void savesNothingAtAnEmptyMemberThatNoLeaderHasBroughtUpToDate() throws IOException {
        var settings = VirtualMembers.settingsOfThree(Map.of("backup.dir", "backups"));
        var empty = members.start(settings.getLast());

        members.advance(Duration.ofMinutes(5));
        assertThat(backups(empty)).isEmpty();

        members.startAll(settings.subList(0, 2));
        members.advance(Duration.ofSeconds(61));
        assertThat(backups(empty)).hasSize(1);
    }

    private static List<String> backups(SimulatedServer server) throws IOException {
        return server.backups().list().stream()
                .filter(name -> name.matches(".*-\\d+T\\d+Z\\.db"))
                .toList();
    }

    private static long revision(SimulatedServer server, String name) throws IOException {
        var file = server.backups().disk().open(name);
        try (var snapshot = SnapshotFile.open(file, Progress.IGNORED, Checksum.REQUIRED)) {
            return snapshot.revision();
        }
    }
}

package io.balsa.server.startup.directory;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.raft.core.Ballot;
import io.balsa.raft.core.EntryId;
import io.balsa.raft.core.MemberId;
import io.balsa.raft.core.Membership;
import io.balsa.raft.log.Entry;
import io.balsa.raft.log.LogWrite;
import io.balsa.raft.log.MembershipFormat;
import io.balsa.raft.log.disk.DataDirectory;
import io.balsa.raft.log.disk.Disk;
import io.balsa.raft.log.disk.MemoryDisk;
import io.balsa.raft.log.repair.MemberStores;
import io.balsa.raft.log.repair.SegmentFiles;
import io.balsa.raft.log.segment.SegmentedLog;
import io.balsa.server.config.ConfigReader;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

class ForcedOnceTest {
    private static final long CLUSTER = 7L << Integer.SIZE;
    private static final MemberId SELF = MemberId.of(1);

    private final Disk log = new MemoryDisk();
    private final Disk snapshots = new MemoryDisk();
    @TempDir private Path path;

    @BeforeEach
    void createTheDirectory() throws IOException {
        DataDirectory.open(path, CLUSTER, SELF).close();
    }

    @Test
    void changesTheClusterIdButNotItsName() throws Exception {
        addAMember(2);

        start(true);

        assertThat(membership().members()).containsExactly(SELF);
        assertThat(cluster()).isNotEqualTo(CLUSTER);
        assertThat(cluster() >> Integer.SIZE).isEqualTo(CLUSTER >> Integer.SIZE);
    }

    @Test
    void takesEffectAgainOnlyAfterAStartWithoutTheSetting() throws Exception {
        addAMember(2);
        start(true);
        var forced = cluster();
        addAMember(3);

        start(true);
        start(false);
        assertThat(membership().members()).hasSize(2);
        assertThat(cluster()).isEqualTo(forced);

        start(true);
        assertThat(membership().members()).containsExactly(SELF);
    }

    @Test
    void isHarmlessOnAMemberThatHadItFromTheStart() throws Exception {
        start(true);
        addAMember(2);

        start(true);

        assertThat(membership().members()).hasSize(2);
        assertThat(cluster()).isEqualTo(CLUSTER);
    }

    private void start(boolean forces) throws Exception {
        var config = ConfigReader.withoutFile(Map.of("cluster.force_new", "" + forces));
        try (var directory = DataDirectory.openExisting(path)) {
            ForcedCluster.apply(config, directory, this::stores);
        }
    }

    private void addAMember(long id) throws IOException {
        var two = Membership.ofVoters(new TreeMap<>(Map.of(SELF, "a:1", MemberId.of(id), "b:1")));
        try (var stores = stores()) {
            var last = stores.log().recovery().log().lastEntry();
            var next = new EntryId(last.term() + 1, last.index() + 1);
            var entry = new Entry(next, Entry.Kind.MEMBERSHIP, MembershipFormat.encode(two));
            stores.log()
                    .write(
                            new LogWrite(
                                    new Ballot(next.term(), null), last.index(), List.of(entry)));
        }
    }

    private Membership membership() throws IOException {
        try (var stores = stores()) {
            return stores.log().recovery().log().memberships().getLast().membership();
        }
    }

    private MemberStores stores() throws IOException {
        return MemberStores.open(new SegmentFiles(log, SegmentedLog.PAGE_BYTES), snapshots, false);
    }

    private long cluster() throws IOException {
        return DataDirectory.ownerOf(path).orElseThrow().cluster();
    }
}

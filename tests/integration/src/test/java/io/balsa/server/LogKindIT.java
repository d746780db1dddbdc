package io.balsa.server;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;

import io.balsa.raft.model.LogTrust;
import io.balsa.testkit.TestCluster;
import io.balsa.wire.etcd.KVGrpc;
import io.balsa.wire.etcd.PutRequest;
import io.balsa.wire.etcd.RangeRequest;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/// Migrates a member's log to another implementation, as docs/operate/rocksdb.md describes.
class LogKindIT {
    private static final String KIND = "storage.log";

    @RegisterExtension final TestCluster members = new TestCluster();

    @Test
    void supportsARollingMigration() throws Exception {
        var settings = members.settingsOfThree();
        var servers = new ArrayList<>(members.startAll(settings));
        put(servers, "before");
        for (var i = 0; i < settings.size(); i++) {
            servers.remove(i).close();
            put(servers, "without " + i);
            settings.get(i).put(KIND, "rocksdb");
            var changed = members.start(settings.get(i));
            servers.add(i, changed);
            var leader = TestCluster.leader(servers);
            TestCluster.await(() ->
                    changed.state().logTrust() == LogTrust.PROVEN
                            && changed.state().appliedIndex() >= leader.state().commitIndex());
            assertThat(directories(settings.get(i))).contains("log-rocksdb");
        }
        put(servers, "after");
        assertThat(count(TestCluster.leader(servers))).isEqualTo(5);
    }

    @Test
    void migratesBackWithAllEntries() throws Exception {
        var settings = new HashMap<>(TestCluster.settings(members.directory()));
        settings.put(KIND, "rocksdb");
        var first = members.start(settings);
        TestCluster.awaitLeader(first);
        put(List.of(first), "a");
        first.close();

        settings.put(KIND, "segmented");
        var second = members.start(settings);
        TestCluster.awaitLeader(second);
        assertThat(count(second)).isEqualTo(1);
        assertThat(directories(settings)).contains("log").doesNotContain("log-rocksdb");
    }

    private void put(List<Server> servers, String key) {
        var leader = TestCluster.leader(servers);
        var keys = KVGrpc.newBlockingStub(members.channel(leader));
        keys.put(PutRequest.newBuilder().setKey(ByteString.copyFromUtf8(key)).build());
    }

    private long count(Server server) {
        var zero = ByteString.copyFrom(new byte[1]);
        var all = RangeRequest.newBuilder().setKey(zero).setRangeEnd(zero).setCountOnly(true);
        return KVGrpc.newBlockingStub(members.channel(server)).range(all.build()).getCount();
    }

    private static List<String> directories(Map<String, String> settings) throws Exception {
        try (var files = Files.list(Path.of(settings.get("node.data_dir")))) {
            return files.map(file -> file.getFileName().toString()).toList();
        }
    }
}

package io.balsa.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;

import io.balsa.raft.core.LogTrust;
import io.balsa.wire.etcd.DeleteRangeRequest;
import io.balsa.wire.etcd.KVGrpc;
import io.balsa.wire.etcd.KVGrpc.KVBlockingStub;
import io.balsa.wire.etcd.PutRequest;
import io.balsa.wire.etcd.RangeRequest;
import io.balsa.wire.etcd.RangeResponse;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Map;

/// Members with their pairs in memory and in RocksDB are one group.
class EngineTest {
    private static final int KEYS = 60;

    @RegisterExtension final TestMembers members = new TestMembers();

    @Test
    void changesMemberByMemberAndAnswersAlike() throws Exception {
        var settings = members.settingsOfThree();
        settings.forEach(each -> each.put("snapshot.entries_max", "50"));
        var servers = new ArrayList<>(members.startAll(settings));
        put(TestMembers.leader(servers), "a");
        for (var i = 0; i < settings.size(); i++) {
            servers.remove(i).close();
            settings.get(i).put("storage.engine", "rocksdb");
            var changed = members.start(settings.get(i));
            servers.add(i, changed);
            var leader = TestMembers.leader(servers);
            put(leader, "b" + i);
            TestMembers.await(() ->
                    changed.state().logTrust() == LogTrust.PROVEN
                            && changed.state().appliedIndex() >= leader.state().commitIndex());
            assertThat(all(changed)).isEqualTo(all(leader));
        }
        assertThat(all(TestMembers.leader(servers)).getCount()).isEqualTo(4 * KEYS);
    }

    @Test
    void leavesNothingBehindWhenItIsNotUsedAnyMore() throws Exception {
        var settings = new HashMap<>(TestMembers.settings(members.folder()));
        settings.put("storage.engine", "rocksdb");
        var first = members.start(settings);
        TestMembers.awaitLeader(first);
        put(first, "a");
        first.close();
        assertThat(pairs(settings)).exists();

        settings.put("storage.engine", "memory");
        var second = members.start(settings);
        TestMembers.awaitLeader(second);

        assertThat(all(second).getCount()).isEqualTo(KEYS);
        assertThat(pairs(settings)).doesNotExist();
    }

    private static Path pairs(Map<String, String> settings) {
        return Path.of(settings.get("node.data_dir"), "pairs-rocksdb");
    }

    private KVBlockingStub keys(Server server) {
        return KVGrpc.newBlockingStub(members.channel(server));
    }

    private void put(Server server, String prefix) {
        for (var number = 0; number < KEYS; number++) {
            var key = ByteString.copyFromUtf8(prefix + number);
            keys(server).put(PutRequest.newBuilder().setKey(key).setValue(key).build());
        }
    }

    private RangeResponse all(Server server) {
        var zero = ByteString.copyFrom(new byte[1]);
        var all = RangeRequest.newBuilder().setKey(zero).setRangeEnd(zero).setSerializable(true);
        return keys(server).range(all.build()).toBuilder().clearHeader().build();
    }

    @Test
    void refusesADeletionThatWouldNotFitIntoTheHeap() throws Exception {
        var settings = new HashMap<>(TestMembers.settings(members.folder()));
        settings.put("storage.engine", "rocksdb");
        settings.put("history.heap_percent", "1");
        var server = members.start(settings);
        TestMembers.awaitLeader(server);
        var keys = keys(server);
        var value = ByteString.copyFrom(new byte[1 << 19]);
        for (var i = Runtime.getRuntime().maxMemory() / 100 / value.size(); i >= 0; i--) {
            keys.put(
                    PutRequest.newBuilder()
                            .setKey(ByteString.copyFromUtf8("a" + i))
                            .setValue(value)
                            .build());
        }
        var range = DeleteRangeRequest.newBuilder().setKey(ByteString.copyFromUtf8("a"));
        var all = range.setRangeEnd(ByteString.copyFromUtf8("b")).build();
        var one = range.setRangeEnd(ByteString.copyFromUtf8("a1")).build();

        assertThatThrownBy(() -> keys.deleteRange(all))
                .hasMessageContaining("delete smaller ranges");
        assertThat(keys.deleteRange(one).getDeleted()).isEqualTo(1);
    }
}

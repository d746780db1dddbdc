package io.balsa.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;

import io.balsa.raft.core.LogTrust;
import io.balsa.wire.etcd.DeleteRangeRequest;
import io.balsa.wire.etcd.KVGrpc;
import io.balsa.wire.etcd.KVGrpc.KVBlockingStub;
import io.balsa.wire.etcd.LeaseGrantRequest;
import io.balsa.wire.etcd.LeaseGrpc;
import io.balsa.wire.etcd.LeaseRevokeRequest;
import io.balsa.wire.etcd.PutRequest;
import io.balsa.wire.etcd.RangeRequest;
import io.balsa.wire.etcd.RangeResponse;
import io.balsa.wire.etcd.TxnRequest;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;

import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Map;

/// Members with the in-memory and the RocksDB engine can share a cluster.
@Order(2) // Slow classes start first.
class EngineIT {
    private static final int KEYS = 60;
    private static final ByteString LARGE = ByteString.copyFrom(new byte[1 << 19]);

    /// More than a hundredth of the heap.
    private static final long LARGE_KEYS =
            Runtime.getRuntime().maxMemory() / 100 / LARGE.size() + 1;

    @RegisterExtension final TestMembers members = new TestMembers();

    @Test
    void supportsARollingChangeWithIdenticalResponses() throws Exception {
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
        var settings = new HashMap<>(TestMembers.settings(members.directory()));
        settings.put("storage.engine", "rocksdb");
        var first = members.start(settings);
        TestMembers.awaitLeader(first);
        put(first, "a");
        first.close();
        assertThat(keyValues(settings)).exists();

        settings.put("storage.engine", "memory");
        var second = members.start(settings);
        TestMembers.awaitLeader(second);

        assertThat(all(second).getCount()).isEqualTo(KEYS);
        assertThat(keyValues(settings)).doesNotExist();
    }

    private static Path keyValues(Map<String, String> settings) {
        return Path.of(settings.get("node.data_dir"), "store-rocksdb");
    }

    private KVBlockingStub keys(Server server) {
        return KVGrpc.newBlockingStub(members.channel(server));
    }

    private void put(Server server, String prefix) {
        var keys = keys(server);
        for (var number = 0; number < KEYS; number++) {
            var key = ByteString.copyFromUtf8(prefix + number);
            keys.put(PutRequest.newBuilder().setKey(key).setValue(key).build());
        }
    }

    private RangeResponse all(Server server) {
        var zero = ByteString.copyFrom(new byte[1]);
        var all = RangeRequest.newBuilder().setKey(zero).setRangeEnd(zero).setSerializable(true);
        return keys(server).range(all.build()).toBuilder().clearHeader().build();
    }

    /// A RocksDB member whose key-values exceed its history limit. Their keys start with `a` and
    /// are attached to lease 7.
    private Server withMoreThanItsHistoryHolds() throws Exception {
        var server =
                members.alone(
                        Map.of(
                                "storage.engine",
                                "rocksdb",
                                "history.heap_percent",
                                "1",
                                "limits.txn_operations_max",
                                "10000"));
        var channel = members.channel(server);
        var grant = LeaseGrantRequest.newBuilder().setID(7).setTTL(3_600).build();
        var _ = LeaseGrpc.newBlockingStub(channel).leaseGrant(grant);
        var put = PutRequest.newBuilder().setValue(LARGE).setLease(7);
        for (var i = 0; i < LARGE_KEYS; i++) {
            put.setKey(ByteString.copyFromUtf8("a" + i));
            var _ = KVGrpc.newBlockingStub(channel).put(put.build());
        }
        return server;
    }

    @Test
    void rejectsADeletionThatWouldNotFitIntoTheHeap() throws Exception {
        var keys = keys(withMoreThanItsHistoryHolds());
        var range = DeleteRangeRequest.newBuilder().setKey(ByteString.copyFromUtf8("a"));
        var all = range.setRangeEnd(ByteString.copyFromUtf8("b")).build();
        var one = range.setRangeEnd(ByteString.copyFromUtf8("a1")).build();
        var oneByOne = TxnRequest.newBuilder();
        for (var i = 0; i < LARGE_KEYS; i++) {
            var key = ByteString.copyFromUtf8("a" + i);
            if (i % 2 == 0) {
                oneByOne.addSuccessBuilder().getRequestDeleteRangeBuilder().setKey(key);
            } else {
                oneByOne.addSuccessBuilder().getRequestPutBuilder().setKey(key);
            }
        }

        assertThatThrownBy(() -> keys.deleteRange(all))
                .hasMessageContaining("delete smaller ranges");
        assertThatThrownBy(() -> keys.txn(oneByOne.build()))
                .hasMessageContaining("delete smaller ranges");
        assertThat(keys.deleteRange(one).getDeleted()).isEqualTo(1);
    }

    @Test
    void revokesALeaseWhoseKeysExceedTheDeletionLimit() throws Exception {
        var server = withMoreThanItsHistoryHolds();
        var leases = LeaseGrpc.newBlockingStub(members.channel(server));

        TestMembers.await(() -> tryToRevoke(leases, 7));

        assertThat(all(server).getCount()).isZero();
    }

    /// False if the first step is rejected, because compaction has not caught up with the puts. A
    /// later step that fails has another status.
    private static boolean tryToRevoke(LeaseGrpc.LeaseBlockingStub leases, long id) {
        try {
            var _ = leases.leaseRevoke(LeaseRevokeRequest.newBuilder().setID(id).build());
            return true;
        } catch (StatusRuntimeException failure) {
            if (failure.getStatus().getCode() != Status.Code.RESOURCE_EXHAUSTED) {
                throw failure;
            }
            return false;
        }
    }
}

package io.balsa.scenarios.overload;

import static com.google.protobuf.ByteString.copyFromUtf8;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;

import io.balsa.scenarios.Cluster;
import io.balsa.scenarios.MemberCommand;
import io.balsa.scenarios.MemberProcess;
import io.balsa.wire.etcd.CompactionRequest;
import io.balsa.wire.etcd.DeleteRangeRequest;
import io.balsa.wire.etcd.KVGrpc;
import io.balsa.wire.etcd.KVGrpc.KVBlockingStub;
import io.balsa.wire.etcd.LeaseGrantRequest;
import io.balsa.wire.etcd.LeaseGrpc;
import io.balsa.wire.etcd.LeaseRevokeRequest;
import io.balsa.wire.etcd.PutRequest;
import io.balsa.wire.etcd.RangeRequest;
import io.balsa.wire.etcd.TxnRequest;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.parallel.Isolated;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/// A member with a heap of 256 MB and a quota of 4 GiB never runs out of memory.
@Tag("nightly")
@Isolated
class SmallHeapIT {
    private static final int TXN_KEYS = 5_000;
    private static final ByteString FROM = copyFromUtf8("k");
    private static final ByteString END = copyFromUtf8("l");
    private static final Pattern HEAP_BYTES =
            Pattern.compile("jvm_memory_committed_bytes.area=.heap.. (\\S+)");

    @RegisterExtension private final Cluster cluster = new Cluster();

    private MemberProcess member;
    private KVBlockingStub kv;

    @BeforeEach
    void start() throws Exception {
        var launcher = MemberCommand.installLauncher(cluster.directory(), "-Xmx256m");
        cluster.start(
                1,
                it ->
                        it.useCommand(launcher)
                                .set("internal.check_contracts", false)
                                // Extends the request timeout, for deleting all keys at once.
                                .set("raft.election_timeout_ms", 20_000)
                                .set("raft.election_timeout_max_ms", 40_000)
                                .set("limits.txn_operations_max", TXN_KEYS)
                                .set("limits.store_bytes_max", 4L << 30));
        member = cluster.awaitLeader();
        kv = KVGrpc.newBlockingStub(cluster.connect(member));
    }

    @Test
    void rejectsPutsOnceTheIndexIsFullUntilKeysAreDeleted() throws Exception {
        assertThatThrownBy(() -> putKeys(2_000_000)).hasMessageContaining("space exceeded");
        assertThat(count()).isGreaterThan(500_000);

        var all = DeleteRangeRequest.newBuilder().setKey(FROM).setRangeEnd(END).build();
        var revision = kv.deleteRange(all).getHeader().getRevision();
        kv.compact(CompactionRequest.newBuilder().setRevision(revision).build());

        putKeys(TXN_KEYS);
        assertThat(count()).isEqualTo(TXN_KEYS);
        assertThat(member.terminate()).isZero();
    }

    @Test
    void revokesALeaseWhoseValuesExceedTheHeap() throws Exception {
        var leases = LeaseGrpc.newBlockingStub(cluster.connect(member));
        leases.leaseGrant(LeaseGrantRequest.newBuilder().setID(7).setTTL(3_600).build());
        var put = PutRequest.newBuilder().setValue(ByteString.copyFrom(new byte[1_400_000]));
        for (var i = 0; i < 230; i++) {
            kv.put(put.setKey(copyFromUtf8("k" + i)).setLease(7).build());
        }

        leases.leaseRevoke(LeaseRevokeRequest.newBuilder().setID(7).build());

        assertThat(count()).isZero();
        assertThat(member.terminate()).isZero();
    }

    @Test
    void aJoinerWhoseHeapIsTooSmallStopsAndIsNotPromoted() throws Exception {
        putKeys(250_000);
        var joiner = cluster.add(2);
        var command = new ArrayList<>(MemberCommand.installLauncher(joiner.home(), "-Xmx90m"));
        command.addAll(List.of("serve", "--exit-on-stdin-eof", "--name=small"));
        command.add("--set=cluster.name=scenario");
        command.add("--join=" + member.peerAddress());
        command.add("--data-dir=" + joiner.dataDirectory());
        command.add("--listen-addr=" + joiner.peerAddress());
        command.add("--http-port=" + joiner.clientPort());

        joiner.start(command);

        assertThat(joiner.awaitExit()).isNotZero();
        assertThat(joiner.log()).contains("this learner cannot hold the store");
        putKeys(TXN_KEYS);
        cluster.awaitResponse(member, "/health", 200, "\"health\":\"true\"");
    }

    /// The keys that stay keep G1 from freeing whole regions before it resizes the heap.
    @Test
    void givesBackTheHeapThatOldVersionsHaveTaken() throws Exception {
        var peakBytes = 0.0;
        for (var round = 1; heapBytes() > 0.85 * peakBytes; round++) {
            assertThat(round).as("rounds in which the heap has not shrunk").isLessThan(1_000);
            peakBytes = Math.max(peakBytes, heapBytes());
            putKeys(TXN_KEYS);
            var put = PutRequest.newBuilder().setKey(copyFromUtf8("stays" + round)).build();
            var revision = kv.put(put).getHeader().getRevision();
            if (round % 20 == 0) {
                kv.compact(CompactionRequest.newBuilder().setRevision(revision).build());
            }
        }
    }

    private double heapBytes() throws InterruptedException {
        var metric = HEAP_BYTES.matcher(member.http().get("/metrics").body());
        assertThat(metric.find()).isTrue();
        return Double.parseDouble(metric.group(1));
    }

    private void putKeys(int keys) {
        for (var first = 0; first < keys; first += TXN_KEYS) {
            var txn = TxnRequest.newBuilder();
            for (var key = first; key < first + TXN_KEYS; key++) {
                txn.addSuccessBuilder()
                        .getRequestPutBuilder()
                        .setKey(copyFromUtf8("k%015d".formatted(key)))
                        .setValue(copyFromUtf8("value"));
            }
            kv.txn(txn.build());
        }
    }

    private long count() {
        var range = RangeRequest.newBuilder().setKey(FROM).setRangeEnd(END).setCountOnly(true);
        return kv.range(range.build()).getCount();
    }
}

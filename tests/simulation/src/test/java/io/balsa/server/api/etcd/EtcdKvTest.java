package io.balsa.server.api.etcd;

import static com.google.protobuf.ByteString.copyFromUtf8;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;

import io.balsa.server.VirtualMembers;
import io.balsa.simulator.cluster.SimulatedServer;
import io.balsa.wire.etcd.CompactionRequest;
import io.balsa.wire.etcd.Compare;
import io.balsa.wire.etcd.Compare.CompareResult;
import io.balsa.wire.etcd.Compare.CompareTarget;
import io.balsa.wire.etcd.DeleteRangeRequest;
import io.balsa.wire.etcd.KVGrpc;
import io.balsa.wire.etcd.KVGrpc.KVBlockingStub;
import io.balsa.wire.etcd.KeyValue;
import io.balsa.wire.etcd.PutRequest;
import io.balsa.wire.etcd.RangeRequest;
import io.balsa.wire.etcd.RangeRequest.SortOrder;
import io.balsa.wire.etcd.RangeRequest.SortTarget;
import io.balsa.wire.etcd.RangeResponse;
import io.balsa.wire.etcd.RequestOp;
import io.balsa.wire.etcd.TxnRequest;
import io.grpc.StatusRuntimeException;

import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import java.util.List;
import java.util.Map;

class EtcdKvTest {
    private static final int REQUEST_BYTES_MAX = 10_000;

    @RegisterExtension final VirtualMembers members = new VirtualMembers();

    private SimulatedServer server;
    private KVBlockingStub kv;

    @BeforeEach
    void startAMember() {
        server =
                members.alone(
                        Map.of(
                                "limits.request_bytes_max",
                                Integer.toString(REQUEST_BYTES_MAX),
                                "limits.txn_operations_max",
                                "2"));
        kv = KVGrpc.newBlockingStub(members.channel(server));
    }

    @Test
    void putsAndGets() {
        var header = kv.put(put("a", "1").build()).getHeader();
        kv.put(put("a", "2").build());

        assertThat(header.getMemberId()).isEqualTo(1);
        assertThat(header.getClusterId()).isNotZero();
        assertThat(header.getRevision()).isEqualTo(2);
        assertThat(header.getRaftTerm()).isPositive();
        var reply = kv.range(range("a").build());
        assertThat(reply.getHeader().getRevision()).isEqualTo(3);
        assertThat(reply.getCount()).isEqualTo(1);
        assertThat(reply.getKvs(0))
                .isEqualTo(
                        KeyValue.newBuilder()
                                .setKey(copyFromUtf8("a"))
                                .setValue(copyFromUtf8("2"))
                                .setCreateRevision(2)
                                .setModRevision(3)
                                .setVersion(2)
                                .build());
    }

    @Test
    void returnsPreviousKeyValues() {
        assertThat(kv.put(put("a", "1").setPrevKv(true).build()).hasPrevKv()).isFalse();
        assertThat(kv.put(put("a", "2").setPrevKv(true).build()).getPrevKv().getValue())
                .isEqualTo(copyFromUtf8("1"));

        var reply = kv.deleteRange(delete("a").setPrevKv(true).build());
        assertThat(reply.getDeleted()).isEqualTo(1);
        assertThat(reply.getPrevKvs(0).getValue()).isEqualTo(copyFromUtf8("2"));
        assertThat(kv.range(range("a").build()).getKvsCount()).isZero();
    }

    @Test
    void rejectsTooExpensiveRequestsWithoutWriting() {
        var limits = Map.of("limits.txn_keys_max", "9");
        server.configure(VirtualMembers.settings(1, 1, limits));
        members.restart(server);
        for (var key = 0; key < 6; key++) {
            kv.put(put("k" + key, "v".repeat(20)).build());
        }
        var all = range("k").setRangeEnd(copyFromUtf8("l"));
        var newest =
                all.clone()
                        .setSortTarget(SortTarget.MOD)
                        .setSortOrder(SortOrder.DESCEND)
                        .setLimit(1)
                        .build();
        var read = RequestOp.newBuilder().setRequestRange(newest);
        var write = RequestOp.newBuilder().setRequestPut(put("k0", "new"));

        assertThatThrownBy(() ->
                        kv.txn(
                                TxnRequest.newBuilder()
                                        .addSuccess(write)
                                        .addSuccess(read)
                                        .addCompare(
                                                Compare.newBuilder()
                                                        .setKey(copyFromUtf8("k"))
                                                        .setRangeEnd(copyFromUtf8("l"))
                                                        .setResult(CompareResult.GREATER))
                                        .build()))
                .hasMessageStartingWith("INVALID_ARGUMENT: etcdserver: transaction visits too");
        assertThat(kv.range(range("k0").build()).getKvs(0).getVersion()).isEqualTo(1);
    }

    @Test
    void readsRangesInAnyOrder() {
        for (var key : new String[] {"b/3", "b/1", "b/2", "c"}) {
            kv.put(put(key, "").build());
        }
        var page = range("b/").setRangeEnd(copyFromUtf8("b0")).setLimit(2);

        var reply = kv.range(page.build());
        assertThat(reply.getKvsList()).extracting(EtcdKvTest::key).containsExactly("b/1", "b/2");
        assertThat(reply.getMore()).isTrue();
        assertThat(reply.getCount()).isEqualTo(3);
        var newest = page.setSortOrder(SortOrder.DESCEND).setSortTarget(SortTarget.MOD);
        assertThat(kv.range(newest.build()).getKvsList())
                .extracting(EtcdKvTest::key)
                .containsExactly("b/2", "b/1");
        assertThat(kv.range(page.setCountOnly(true).build()).getKvsList()).isEmpty();
    }

    @Test
    void returnsManyKeysInOneResponse() {
        for (var i = 0; i < 50; i++) {
            kv.put(put("key-%02d".formatted(i), "value").build());
        }

        var all = ByteString.copyFrom(new byte[1]);
        var reply = kv.range(RangeRequest.newBuilder().setKey(all).setRangeEnd(all).build());
        assertThat(reply.getKvsList()).hasSize(50);
        assertThat(reply.getKvs(49).getValue()).isEqualTo(copyFromUtf8("value"));
    }

    @Test
    void servesSerializableReads() {
        kv.put(put("a", "1").build());

        assertThat(kv.range(range("a").setSerializable(true).build()).getCount()).isEqualTo(1);
    }

    @Test
    void comparesAndSets() {
        var lock =
                TxnRequest.newBuilder()
                        .addCompare(absent("lock"))
                        .addSuccess(RequestOp.newBuilder().setRequestPut(put("lock", "me")))
                        .addFailure(RequestOp.newBuilder().setRequestRange(range("lock")))
                        .build();

        var first = kv.txn(lock);
        assertThat(first.getSucceeded()).isTrue();
        assertThat(first.getResponses(0).hasResponsePut()).isTrue();
        var second = kv.txn(lock);
        assertThat(second.getSucceeded()).isFalse();
        assertThat(second.getResponses(0).getResponseRange().getKvs(0).getValue())
                .isEqualTo(copyFromUtf8("me"));
    }

    @Test
    void readsInATransactionWithoutWriting() {
        kv.put(put("a", "1").build());
        var read = RequestOp.newBuilder().setRequestRange(range("a").setSerializable(true));
        var txn = TxnRequest.newBuilder().addSuccess(read);

        assertThat(kv.txn(txn.build()).getResponses(0).getResponseRange().getCount()).isEqualTo(1);
        var compared = kv.txn(TxnRequest.newBuilder().addCompare(absent("b")).build());
        assertThat(compared.getSucceeded()).isTrue();
        assertThat(compared.getHeader().getRevision()).isEqualTo(2);
    }

    @Test
    void readsOldRevisionsUntilTheyAreCompacted() {
        kv.put(put("a", "1").build());
        kv.put(put("a", "2").build());
        kv.deleteRange(delete("a").build());
        assertThat(kv.range(range("a").build()).getKvsList()).isEmpty();
        assertThat(kv.range(range("a").setRevision(3).build()).getKvs(0).getValue())
                .isEqualTo(copyFromUtf8("2"));

        var compacted = kv.compact(compaction(3).setPhysical(true).build());

        assertThat(compacted.getHeader().getRevision()).isEqualTo(4);
        assertThat(kv.range(range("a").setRevision(3).build()).getCount()).isEqualTo(1);
        rejects(
                "OUT_OF_RANGE: etcdserver: mvcc: required revision has been compacted",
                () -> kv.range(range("a").setRevision(2).build()),
                () -> kv.compact(compaction(3).build()));
        rejects(
                "OUT_OF_RANGE: etcdserver: mvcc: required revision is a future revision",
                () -> kv.compact(compaction(5).build()));
    }

    @Test
    void streamsARangeInChunksThatMergeIntoOneResponse() {
        for (var i = 0; i < 100; i++) {
            kv.put(put("k%02d".formatted(i), "v".repeat(9_000)).build());
        }
        var all = range("k").setRangeEnd(copyFromUtf8("l"));
        for (var request :
                List.of(
                        all.build(),
                        all.clone().setLimit(37).build(),
                        all.clone().setRevision(50).build(),
                        all.clone().setCountOnly(true).build(),
                        range("k05").build(),
                        range("x").build())) {
            var whole = RangeResponse.newBuilder();
            var chunks = 0;
            for (var stream = kv.rangeStream(request); stream.hasNext(); chunks++) {
                whole.mergeFrom(stream.next().getRangeResponse());
            }

            assertThat(whole.build()).isEqualTo(kv.range(request));
            assertThat(chunks > 1).isEqualTo(whole.getKvsCount() > 10);
        }
    }

    @Test
    void streamsARangeThatIsSortedByAnyTarget() {
        for (var i = 0; i < 150; i++) {
            kv.put(put("k%02d".formatted(i * 37 % 100), "v" + i * 11 % 50).build());
        }
        for (var target :
                List.of(SortTarget.CREATE, SortTarget.MOD, SortTarget.VERSION, SortTarget.VALUE)) {
            for (var limit : List.of(0, 30, 37)) {
                var request =
                        range("k")
                                .setRangeEnd(copyFromUtf8("l"))
                                .setSortTarget(target)
                                .setLimit(limit);
                var whole = RangeResponse.newBuilder();

                kv.rangeStream(request.build())
                        .forEachRemaining(chunk -> whole.mergeFrom(chunk.getRangeResponse()));

                assertThat(whole.build())
                        .isEqualTo(kv.range(request.setSortOrder(SortOrder.ASCEND).build()));
            }
        }
    }

    @Test
    void rejectsWithEtcdsErrors() {
        var empty = RequestOp.getDefaultInstance();
        rejects(
                "INVALID_ARGUMENT: etcdserver: key is not provided",
                () -> kv.put(put("", "1").build()),
                () -> kv.range(range("").build()),
                () -> kv.deleteRange(delete("").build()));
        rejects(
                "INVALID_ARGUMENT: etcdserver: value is provided",
                () -> kv.put(put("a", "1").setIgnoreValue(true).build()));
        rejects(
                "INVALID_ARGUMENT: etcdserver: key not found",
                () -> kv.put(put("a", "").setIgnoreValue(true).build()),
                () -> kv.txn(TxnRequest.newBuilder().addSuccess(empty).build()));
        rejects(
                "INVALID_ARGUMENT: etcdserver: invalid sort option",
                () -> kv.range(range("a").setSortTargetValue(9).build()),
                () -> kv.range(range("a").setSortOrderValue(9).build()));
        rejects(
                "OUT_OF_RANGE: etcdserver: mvcc: required revision is a future revision",
                () -> kv.range(range("a").setRevision(99).build()));
    }

    @Test
    void rejectsInvalidTransactions() {
        var put = RequestOp.newBuilder().setRequestPut(put("a", "1")).build();
        rejects(
                "INVALID_ARGUMENT: etcdserver: duplicate key given in txn request",
                () -> kv.txn(TxnRequest.newBuilder().addSuccess(put).addSuccess(put).build()));
        rejects(
                "INVALID_ARGUMENT: etcdserver: too many operations in txn request",
                () ->
                        kv.txn(
                                TxnRequest.newBuilder()
                                        .addCompare(absent("a"))
                                        .addCompare(absent("b"))
                                        .addCompare(absent("c"))
                                        .build()));
        rejects(
                "INVALID_ARGUMENT: balsa: unknown compare target",
                () ->
                        kv.txn(
                                TxnRequest.newBuilder()
                                        .addCompare(absent("a").toBuilder().setTargetValue(77))
                                        .build()));
    }

    @Test
    void rejectsUnsupportedFeatures() {
        rejects(
                "NOT_FOUND: etcdserver: requested lease not found",
                () -> kv.put(put("a", "1").setLease(5).build()));
        rejects(
                "INVALID_ARGUMENT: etcdserver: lease is provided",
                () -> kv.put(put("a", "1").setLease(5).setIgnoreLease(true).build()));
        rejects(
                "INVALID_ARGUMENT: etcdserver: key not found",
                () -> kv.put(put("new", "1").setIgnoreLease(true).build()));
        rejects(
                "UNIMPLEMENTED: RangeStream does not support custom sort orders",
                () -> kv.rangeStream(range("a").setSortOrder(SortOrder.DESCEND).build()).next());
        rejects(
                "UNIMPLEMENTED: RangeStream does not support revision filters",
                () -> kv.rangeStream(range("a").setMinModRevision(2).build()).next());
    }

    @Test
    void rejectsKeysValuesAndRequestsThatAreTooLarge() {
        rejects(
                "INVALID_ARGUMENT: etcdserver: request is too large",
                () -> kv.put(put("k".repeat(REQUEST_BYTES_MAX), "1").build()),
                () -> kv.put(put("a", "v".repeat(REQUEST_BYTES_MAX)).build()),
                () -> kv.put(put("a", "v".repeat(4 << 20)).build()));
        assertThat(kv.put(put("k".repeat(100), "v".repeat(9_000)).build()).hasHeader()).isTrue();
    }

    private static void rejects(String status, ThrowingCallable... calls) {
        for (var call : calls) {
            assertThatThrownBy(call)
                    .isInstanceOf(StatusRuntimeException.class)
                    .hasMessageStartingWith(status);
        }
    }

    private static PutRequest.Builder put(String key, String value) {
        return PutRequest.newBuilder().setKey(copyFromUtf8(key)).setValue(copyFromUtf8(value));
    }

    private static RangeRequest.Builder range(String key) {
        return RangeRequest.newBuilder().setKey(copyFromUtf8(key));
    }

    private static DeleteRangeRequest.Builder delete(String key) {
        return DeleteRangeRequest.newBuilder().setKey(copyFromUtf8(key));
    }

    private static CompactionRequest.Builder compaction(long revision) {
        return CompactionRequest.newBuilder().setRevision(revision);
    }

    private static Compare absent(String key) {
        return Compare.newBuilder()
                .setKey(copyFromUtf8(key))
                .setTarget(CompareTarget.VERSION)
                .setResult(CompareResult.EQUAL)
                .build();
    }

    private static String key(KeyValue keyValue) {
        return keyValue.getKey().toStringUtf8();
    }
}

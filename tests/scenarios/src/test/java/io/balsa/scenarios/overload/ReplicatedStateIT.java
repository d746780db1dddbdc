package io.balsa.scenarios.overload;

import static com.google.protobuf.ByteString.copyFromUtf8;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import static java.util.concurrent.TimeUnit.MINUTES;

import com.google.protobuf.ByteString;

import io.balsa.client.BalsaClient;
import io.balsa.client.Bytes;
import io.balsa.client.Operation;
import io.balsa.client.Transaction;
import io.balsa.scenarios.Cluster;
import io.balsa.scenarios.MemberCommand;
import io.balsa.scenarios.MemberProcess;
import io.balsa.wire.etcd.CompactionRequest;
import io.balsa.wire.etcd.DeleteRangeRequest;
import io.balsa.wire.etcd.DeleteRangeResponse;
import io.balsa.wire.etcd.KVGrpc;
import io.balsa.wire.etcd.KVGrpc.KVBlockingStub;
import io.balsa.wire.etcd.LeaseGrantRequest;
import io.balsa.wire.etcd.LeaseGrpc;
import io.balsa.wire.etcd.LeaseRevokeRequest;
import io.balsa.wire.etcd.RequestOp;
import io.balsa.wire.etcd.TxnRequest;
import io.balsa.wire.etcd.WatchCreateRequest;
import io.balsa.wire.etcd.WatchGrpc;
import io.balsa.wire.etcd.WatchRequest;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.Future;
import java.util.function.IntConsumer;
import java.util.stream.IntStream;

/// Fills each kind of replicated state to its quota, at the smallest supported heap and with a
/// backup. The member survives that, a restart, and the deletion of it all.
@Tag("nightly")
@Isolated
class ReplicatedStateIT {
    private static final ByteString FROM = copyFromUtf8("k");
    private static final ByteString END = copyFromUtf8("l");
    private static final int BATCH = 128;

    @RegisterExtension private final Cluster cluster = new Cluster();

    private MemberProcess member;
    private KVBlockingStub kv;

    @BeforeEach
    void start() throws Exception {
        var launcher = MemberCommand.installLauncher(cluster.directory(), "-Xmx90m -XX:+UseG1GC");
        cluster.start(
                1,
                it ->
                        it.useCommand(launcher)
                                .set("internal.check_contracts", false)
                                .set(
                                        "backup.url",
                                        cluster.directory().resolve("backup").toString()));
        connect();
    }

    private void connect() throws Exception {
        member = cluster.awaitLeader();
        kv = KVGrpc.newBlockingStub(cluster.connect(member));
    }

    private void restart() throws Exception {
        member.requireRunning();
        member.kill();
        member.start();
        connect();
    }

    @ParameterizedTest
    @CsvSource({"10, 128", "30000, 10", "100000, 5", "524300, 1"})
    void keysOfAnySizeAreDeletedAtOnceUnderWatches(int keyBytes, int keysPerRequest)
            throws Exception {
        fill(request -> put(request * keysPerRequest, keysPerRequest, keyBytes));
        restart();

        var deletion =
                kv.deleteRange(
                        DeleteRangeRequest.newBuilder().setKey(FROM).setRangeEnd(END).build());

        assertIsWatched(deletion);
        restart();
        assertIsWatched(deletion);
        var revision = deletion.getHeader().getRevision();
        kv.compact(CompactionRequest.newBuilder().setRevision(revision).build());
        put(0, keysPerRequest, keyBytes);
        assertThat(member.terminate()).isZero();
    }

    @Test
    void leasesAreRefusedBeforeTheyFillTheHeap() throws Exception {
        var leases = LeaseGrpc.newFutureStub(cluster.connect(member));
        var grant = LeaseGrantRequest.newBuilder().setTTL(3_600);
        fill(batch ->
                IntStream.rangeClosed(batch * BATCH + 1, (batch + 1) * BATCH)
                        .mapToObj(id -> leases.leaseGrant(grant.setID(id).build()))
                        .toList()
                        .forEach(ReplicatedStateIT::await));
        restart();

        var revoking = LeaseGrpc.newBlockingStub(cluster.connect(member));
        for (var id = 1; id <= 2 * BATCH; id++) {
            revoking.leaseRevoke(LeaseRevokeRequest.newBuilder().setID(id).build());
        }
        put(0, 1, 10);
        assertThat(member.terminate()).isZero();
    }

    @Test
    void idempotentWritesMayHaveResponsesOfAnySize() throws Exception {
        var key = Bytes.of("large");
        var value = Bytes.of("v".repeat(524_300));
        for (var i = 0; i < 200; i++) {
            try (var client = BalsaClient.of(member.clientAddress())) {
                client.keys().getAndPut(key, value, 0);
            }
        }
        var operations = new ArrayList<>(Collections.nCopies(120, Operation.get("large")));
        operations.add(Operation.put("other", ""));

        try (var client = BalsaClient.of(member.clientAddress())) {
            var transaction = Transaction.of(operations.toArray(Operation[]::new));
            assertThat(client.keys().commit(transaction).results()).hasSize(121);
        }

        restart();
        put(0, 1, 10);
        assertThat(member.terminate()).isZero();
    }

    @Test
    void aTransactionMayBeAsWideAsInEtcdIfItsFieldsFitTheHeap() throws Exception {
        var delete = DeleteRangeRequest.newBuilder().setKey(FROM);
        assertThat(kv.txn(wide(delete)).getResponsesCount()).isEqualTo(24);

        assertThatThrownBy(() -> kv.txn(wide(delete.setRangeEnd(END).setPrevKv(true))))
                .hasMessage("INVALID_ARGUMENT: etcdserver: request is too large");

        restart();
        put(0, 1, 10);
    }

    private static TxnRequest wide(DeleteRangeRequest.Builder delete) {
        var operation = RequestOp.newBuilder().setRequestDeleteRange(delete).build();
        for (var width : List.of(32, 32, 24)) {
            var txn = TxnRequest.newBuilder().addAllSuccess(Collections.nCopies(width, operation));
            operation = RequestOp.newBuilder().setRequestTxn(txn).build();
        }
        return operation.getRequestTxn();
    }

    private static void fill(IntConsumer request) {
        assertThatThrownBy(() -> IntStream.range(0, 100_000).forEach(request))
                .hasStackTraceContaining("database space exceeded");
    }

    private void put(int first, int keys, int keyBytes) {
        var txn = TxnRequest.newBuilder();
        for (var key = first; key < first + keys; key++) {
            var name = "k%09d".formatted(key) + "x".repeat(keyBytes - 10);
            txn.addSuccessBuilder().getRequestPutBuilder().setKey(copyFromUtf8(name));
        }
        kv.txn(txn.build());
    }

    /// Four watches get all events at the same time, beside eight of another key.
    private void assertIsWatched(DeleteRangeResponse deletion) throws Exception {
        var stub = WatchGrpc.newBlockingV2Stub(cluster.connect(member));
        var streams =
                IntStream.range(0, 12)
                        .mapToObj(_ -> stub.withMaxInboundMessageSize(Integer.MAX_VALUE).watch())
                        .toList();
        for (var number = 0; number < streams.size(); number++) {
            var watch =
                    WatchCreateRequest.newBuilder()
                            .setKey(FROM)
                            .setRangeEnd(number < 4 ? END : ByteString.EMPTY)
                            .setStartRevision(deletion.getHeader().getRevision())
                            .setPrevKv(number % 2 == 0);
            streams.get(number).write(WatchRequest.newBuilder().setCreateRequest(watch).build());
        }
        for (var stream : streams.subList(0, 4)) {
            assertThat(stream.read(1, MINUTES).getCreated()).isTrue();
            assertThat(stream.read(1, MINUTES).getEventsCount()).isEqualTo(deletion.getDeleted());
        }
        streams.forEach(stream -> stream.cancel("done", null));
    }

    private static void await(Future<?> response) {
        try {
            response.get(1, MINUTES);
        } catch (Exception failure) {
            throw new IllegalStateException(failure);
        }
    }
}

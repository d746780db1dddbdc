package io.balsa.scenarios.overload;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import static java.util.concurrent.TimeUnit.SECONDS;

import com.google.protobuf.ByteString;

import io.balsa.scenarios.Cluster;
import io.balsa.scenarios.Polling;
import io.balsa.wire.etcd.Compare;
import io.balsa.wire.etcd.KVGrpc;
import io.balsa.wire.etcd.PutRequest;
import io.balsa.wire.etcd.RangeRequest;
import io.balsa.wire.etcd.RequestOp;
import io.balsa.wire.etcd.TxnRequest;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.SplittableRandom;

/// Transactions of a few kilobytes that would scan 100,000 keys 128 times are rejected, and do not
/// delay the writes of another client.
@Tag("nightly")
class ExpensiveTransactionsIT {
    private static final int KEYS = 100_000;
    private static final int KEYS_PER_TXN = 20_000;
    private static final Duration LATENCY_MAX =
            Duration.ofSeconds(Long.getLong("scenario.latencySecondsMax", 15));
    private static final ByteString ZERO = ByteString.copyFrom(new byte[1]);

    private static final RangeRequest ALL_KEYS =
            RangeRequest.newBuilder().setKey(ZERO).setRangeEnd(ZERO).build();
    private static final RangeRequest LARGEST_VALUE =
            ALL_KEYS.toBuilder()
                    .setSortTarget(RangeRequest.SortTarget.VALUE)
                    .setSortOrder(RangeRequest.SortOrder.DESCEND)
                    .setLimit(1)
                    .build();
    private static final Compare NO_VALUE_IS_Z =
            Compare.newBuilder()
                    .setKey(ZERO)
                    .setRangeEnd(ZERO)
                    .setTarget(Compare.CompareTarget.VALUE)
                    .setResult(Compare.CompareResult.NOT_EQUAL)
                    .setValue(ByteString.copyFromUtf8("z"))
                    .build();

    @RegisterExtension private final Cluster cluster = new Cluster();

    @Test
    void areRejectedWithoutDelayingOtherClients() throws Exception {
        // The raised limit only serves to fill the store with few requests.
        cluster.start(3, member -> member.set("limits.txn_operations_max", KEYS_PER_TXN));
        cluster.awaitLeader();
        fill();
        var honest = cluster.member(2).http().withTimeout(LATENCY_MAX);
        var writer =
                cluster.repeat(
                        _ -> assertThat(honest.post("/kv/honest", "x")).matches(it -> it.isOk()));

        assertRejected(ranges(127, LARGEST_VALUE).addSuccess(put("a", "b")));
        assertRejected(ranges(128, LARGEST_VALUE));
        assertRejected(ranges(128, ALL_KEYS));
        assertRejected(
                TxnRequest.newBuilder()
                        .addAllCompare(Collections.nCopies(128, NO_VALUE_IS_Z))
                        .addSuccess(put("a", "b")));
        commit(3, ranges(2, LARGEST_VALUE).addSuccess(put("a", "b")));
        assertThat(writer.stop()).as("honest writes").isPositive();

        // A restart replays the same entries.
        var restarted = cluster.member(3);
        restarted.kill();
        restarted.start();
        cluster.awaitValue(restarted, "a", "b");
    }

    private void fill() {
        var random = new SplittableRandom(1);
        for (var first = 0; first < KEYS; first += KEYS_PER_TXN) {
            var txn = TxnRequest.newBuilder();
            for (var key = first; key < first + KEYS_PER_TXN; key++) {
                var value = "%010d".formatted(random.nextLong(10_000_000_000L));
                txn.addSuccess(put("%08d".formatted(key), value));
            }
            commit(1, txn);
        }
    }

    /// Sends the transaction to each member twice.
    private void assertRejected(TxnRequest.Builder txn) {
        for (var member : List.of(1, 2, 3, 1, 2, 3)) {
            assertThatThrownBy(() -> commit(member, txn))
                    .hasMessageStartingWith("INVALID_ARGUMENT")
                    .hasMessageContaining("too many keys");
        }
    }

    private void commit(int member, TxnRequest.Builder txn) {
        KVGrpc.newBlockingStub(cluster.connect(cluster.member(member)))
                .withDeadlineAfter(Polling.TIMEOUT.toSeconds(), SECONDS)
                .txn(txn.build());
    }

    private static TxnRequest.Builder ranges(int count, RangeRequest range) {
        var operation = RequestOp.newBuilder().setRequestRange(range).build();
        return TxnRequest.newBuilder().addAllSuccess(Collections.nCopies(count, operation));
    }

    private static RequestOp put(String key, String value) {
        var put =
                PutRequest.newBuilder()
                        .setKey(ByteString.copyFromUtf8(key))
                        .setValue(ByteString.copyFromUtf8(value));
        return RequestOp.newBuilder().setRequestPut(put).build();
    }
}

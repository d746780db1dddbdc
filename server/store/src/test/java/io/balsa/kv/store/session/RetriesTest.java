package io.balsa.kv.store.session;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.kv.store.LoggedStore;
import io.balsa.kv.store.RandomCommands;
import io.balsa.kv.store.codec.CommandFormat;
import io.balsa.kv.store.model.Bytes;
import io.balsa.kv.store.model.KeyRange;
import io.balsa.kv.store.model.KvLimits.WorkLimits;
import io.balsa.kv.store.model.KvResult;
import io.balsa.kv.store.model.KvResult.Rejected;
import io.balsa.kv.store.model.KvResult.TxnResult;
import io.balsa.kv.store.model.LazyResult;
import io.balsa.kv.store.model.Operation;
import io.balsa.kv.store.model.Operation.DeleteRange;
import io.balsa.kv.store.model.Operation.Put;
import io.balsa.kv.store.model.Operation.Txn;
import io.balsa.kv.store.model.Problem;
import io.balsa.kv.store.model.RangeQuery;
import io.balsa.kv.store.model.SessionSerial;
import io.balsa.raft.model.EntryId;

import org.junit.jupiter.api.Test;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/// A session keeps no response. A retry gets one that is rebuilt from the history.
class RetriesTest {
    private static final Bytes KEY = Bytes.of("k");
    private static final Put PUT = new Put(KEY, Bytes.of("v"), false);
    private static final RangeQuery GET = RangeQuery.of(KeyRange.of(KEY));

    private final LoggedStore store = new LoggedStore();

    @Test
    void everyRetryGetsTheFirstResponseWhateverWasWrittenSince() {
        for (var seed = 0; seed < 200; seed++) {
            var replica = new LoggedStore();
            var random = new RandomCommands(seed);
            var operations = new ArrayList<Operation>();
            var responses = new ArrayList<KvResult>();
            for (var serial = 0; serial < 100; serial++) {
                operations.add(random.command());
                responses.add(replica.apply(operations.getLast(), serial(serial)));
            }
            var revision = replica.store.revision();

            for (var serial = 0; serial < 100; serial++) {
                assertThat(replica.apply(operations.get(serial), serial(serial)))
                        .as("seed %d: %s", seed, operations.get(serial))
                        .isEqualTo(responses.get(serial));
            }
            assertThat(replica.store.revision()).isEqualTo(revision);
        }
    }

    @Test
    void aReadAmidWritesSeesOnlyTheEarlierOnes() {
        List.of("a", "b", "c", "e").forEach(key -> store.put(key, "old"));
        var all = RangeQuery.of(KeyRange.ALL);
        var txn =
                txn(
                        all,
                        new Put(Bytes.of("d"), Bytes.of("new"), true),
                        all,
                        new DeleteRange(KeyRange.of(Bytes.of("b")), true),
                        all.limited(3),
                        new Put(Bytes.of("e"), Bytes.of("new"), true),
                        new Put(Bytes.of("f"), Bytes.of("new"), true),
                        new DeleteRange(new KeyRange(Bytes.of("a"), Bytes.of("d")), true),
                        all);
        var first = store.apply(txn, serial(1));
        store.delete(KeyRange.ALL);

        assertThat(store.apply(txn, serial(1))).isInstanceOf(TxnResult.class).isEqualTo(first);
    }

    @Test
    void noMemberReadsOrKeepsTheValuesOfALargeResponse() throws IOException {
        store.apply(new Put(KEY, Bytes.owning(new byte[524_300]), false));
        var operations = new ArrayList<Operation>(Collections.nCopies(120, GET));
        operations.add(new Put(Bytes.of("other"), KEY, false));
        var txn = new Txn(List.of(), operations, List.of());

        var result = store.store.apply(new EntryId(1, 2), CommandFormat.encode(txn, serial(1)));

        assertThat(result).isInstanceOf(LazyResult.Deferred.class);
        assertThat(store.checkpointAndClean()).hasSizeLessThan(1_000);
        assertThat(store.apply(txn, serial(1))).isEqualTo(result.result());
    }

    @Test
    void afterACompactionARetryIsToldItsRevisionAndChangesNothing() {
        store.apply(PUT);
        for (var operation :
                List.of(
                        new Put(KEY, KEY, true),
                        txn(PUT, GET),
                        new DeleteRange(KeyRange.ALL, true))) {
            var serial = serial(store.store.revision());
            var revision = store.apply(operation, serial).revision();
            store.compact(revision);

            assertThat(store.apply(operation, serial))
                    .isEqualTo(new Rejected(revision, Problem.RESPONSE_GONE));
            assertThat(store.store.revision()).isEqualTo(revision);
        }
    }

    @Test
    void aResponseWithoutKeyValuesOutlastsACompaction() {
        store.put("other", "v");
        var txn = txn(PUT, new DeleteRange(KeyRange.of(Bytes.of("other")), false));
        var first = store.apply(txn, serial(1));
        store.compact(store.apply(PUT).revision());

        assertThat(store.apply(txn, serial(1))).isEqualTo(first);
    }

    /// Counting is free at the latest revision only.
    @Test
    void aRetryCostsAtMostAMultipleOfItsLimit() {
        for (var key = 0; key < 100; key++) {
            store.put("key" + key, "");
        }
        var count = RangeQuery.of(KeyRange.ALL).projected(RangeQuery.Projection.COUNT);
        var command = CommandFormat.encode(txn(PUT, count), serial(1), new WorkLimits(10));
        var revision = store.apply(command.duplicate()).revision();

        assertThat(store.apply(command)).isEqualTo(new Rejected(revision, Problem.RESPONSE_GONE));
    }

    @Test
    void aSerialThatIsRepeatedWithAnotherOperationIsRejected() {
        var operations =
                List.of(
                        PUT,
                        new Put(KEY, KEY, true),
                        new Put(Bytes.of("other"), KEY, false),
                        new DeleteRange(KeyRange.of(KEY), false),
                        new DeleteRange(KeyRange.of(KEY), true),
                        new DeleteRange(KeyRange.ALL, true),
                        txn(),
                        txn(PUT),
                        new Txn(List.of(), List.of(), List.of(PUT)),
                        txn(PUT, GET),
                        txn(PUT, GET.limited(1)));
        for (var serial = 0; serial < operations.size(); serial++) {
            var first = operations.get(serial);
            store.apply(first, serial(serial));
            var rejected = new Rejected(store.store.revision(), Problem.SERIAL_REUSED);

            for (var other : operations) {
                if (!other.equals(first)) {
                    assertThat(store.apply(other, serial(serial))).isEqualTo(rejected);
                }
            }
        }
    }

    private static Txn txn(Operation... operations) {
        return new Txn(List.of(), List.of(operations), List.of());
    }

    private static SessionSerial serial(long number) {
        return new SessionSerial(Bytes.of("s"), number, true, 0);
    }
}

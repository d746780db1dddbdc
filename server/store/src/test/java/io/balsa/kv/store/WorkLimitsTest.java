package io.balsa.kv.store;

import static org.assertj.core.api.Assertions.assertThat;

import static java.util.stream.Collectors.toCollection;

import io.balsa.kv.store.codec.CommandFormat;
import io.balsa.kv.store.command.Command;
import io.balsa.kv.store.model.Bytes;
import io.balsa.kv.store.model.Compare;
import io.balsa.kv.store.model.Compare.Relation;
import io.balsa.kv.store.model.KeyRange;
import io.balsa.kv.store.model.KeyValue;
import io.balsa.kv.store.model.KvLimits.WorkLimits;
import io.balsa.kv.store.model.KvResult;
import io.balsa.kv.store.model.KvResult.RangeResult;
import io.balsa.kv.store.model.KvResult.Rejected;
import io.balsa.kv.store.model.KvResult.TxnResult;
import io.balsa.kv.store.model.LazyResult;
import io.balsa.kv.store.model.Operation;
import io.balsa.kv.store.model.Operation.DeleteRange;
import io.balsa.kv.store.model.Operation.Put;
import io.balsa.kv.store.model.Operation.Txn;
import io.balsa.kv.store.model.Problem;
import io.balsa.kv.store.model.RangeQuery;
import io.balsa.kv.store.model.RangeQuery.Order;
import io.balsa.kv.store.model.RangeQuery.Projection;
import io.balsa.kv.store.model.RangeQuery.RevisionFilter;
import io.balsa.kv.store.model.RangeQuery.SortBy;
import io.balsa.kv.store.model.RangeQuery.Span;
import io.balsa.kv.store.model.SessionSerial;
import io.balsa.raft.model.EntryId;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HexFormat;
import java.util.List;
import java.util.SplittableRandom;
import java.util.TreeSet;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// The cost limits of requests, on which all members agree, whichever computes the response.
@org.junit.jupiter.api.Order(1) // Slow classes start first.
class WorkLimitsTest {
    /// Enough keys that a response with all of them is deferred.
    private static final int KEYS = 1_500;

    private static final RangeQuery LATEST =
            RangeQuery.of(KeyRange.ALL).sorted(SortBy.MOD_REVISION, Order.DESCENDING).limited(1);
    private static final RangeQuery ALL = RangeQuery.of(KeyRange.ALL);
    private static final Put PUT = new Put(Bytes.of("a"), Bytes.of("b"), false);

    private final KvStore store = filled();

    @Test
    void membersAgreeRegardlessOfWhenResponsesAreComputed() {
        var deferred = 0;
        var rejected = 0;
        for (var seed = 0; seed < 100; seed++) {
            var random = new RandomCommands(seed);
            var limits = new WorkLimits(1 + seed * 100L);
            var eager = filled();
            var lazy = filled();
            var unevaluated = filled();
            var responses = new ArrayList<KvResult>();
            var later = new ArrayList<LazyResult>();
            for (var i = 0; i < 8; i++) {
                var sessionSerial = sessionSerial(random);
                var command = CommandFormat.encode(txn(random), sessionSerial, limits);
                var before = eager.digest();
                responses.add(apply(eager, command.duplicate()).result());
                later.add(apply(lazy, command.duplicate()));
                apply(unevaluated, command);

                assertThat(unevaluated.digest()).as("seed %d", seed).isEqualTo(eager.digest());
                assertThat(lazy.digest()).isEqualTo(eager.digest());
                deferred += later.getLast() instanceof KvResult ? 0 : 1;
                if (isOverLimit(responses.getLast())) {
                    rejected++;
                    assertThat(sessionSerial != null || eager.digest() == before).isTrue();
                }
            }
            assertThat(later.stream().map(LazyResult::result)).isEqualTo(responses);
        }
        assertThat(deferred).as("deferred responses").isGreaterThan(50);
        assertThat(rejected).as("commands over a limit").isGreaterThan(50);
    }

    @Test
    void aLargeRangeSeesTheWritesBeforeItEvenIfTheyAreCompactedBeforeItIsComputed() {
        for (var seed = 0; seed < 20; seed++) {
            var random = new SplittableRandom(seed);
            var store = filled();
            var keys = new TreeSet<>(keysOf(store.read(ALL, WorkLimits.DEFAULT).result()));
            var operations = new ArrayList<Operation>();
            var expected = new ArrayList<List<Bytes>>();
            var starts =
                    IntStream.range(0, KEYS / 10).boxed().collect(toCollection(ArrayList::new));
            Collections.shuffle(starts, random);
            for (var start : starts.subList(0, 20)) {
                var key = Bytes.of("a%03d%s".formatted(start, random.nextBoolean() ? "0" : "0+"));
                if (random.nextBoolean()) {
                    operations.add(new Put(key, key, false));
                    keys.add(key);
                } else {
                    var end = Bytes.of("a%03d0".formatted(start + 1));
                    operations.add(new DeleteRange(new KeyRange(key, end), false));
                    keys.subSet(key, end).clear();
                }
                operations.add(ALL);
                expected.add(List.copyOf(keys));
            }

            var lazy =
                    apply(store, CommandFormat.encode(new Txn(List.of(), operations, List.of())));
            apply(store, CommandFormat.encode(new DeleteRange(KeyRange.ALL, false)));
            apply(store, CommandFormat.encode(new Command.Compact(store.revision())));

            assertThat(lazy).isInstanceOf(LazyResult.Postponed.class);
            assertThat(((TxnResult) lazy.result()).results())
                    .filteredOn(RangeResult.class::isInstance)
                    .map(WorkLimitsTest::keysOf)
                    .isEqualTo(expected);
        }
    }

    private static List<Bytes> keysOf(KvResult range) {
        return ((RangeResult) range).keyValues().stream().map(KeyValue::key).toList();
    }

    /// Each search of the history compares them.
    @Test
    void longKeysCostMoreToReadAtAnEarlierRevision() {
        var prefix = "long/" + "k".repeat(100_000);
        for (var i = 0; i < 20; i++) {
            apply(new Put(Bytes.of(prefix + i % 10), Bytes.EMPTY, false), WorkLimits.DEFAULT);
        }
        var past = RangeQuery.of(KeyRange.prefix(Bytes.of("long/"))).at(store.revision() - 10);

        assertThat(store.read(past, WorkLimits.DEFAULT)).isInstanceOf(LazyResult.Deferred.class);
        assertThat(apply(txn(past, 1), new WorkLimits(1_000)))
                .isEqualTo(new Rejected(store.revision(), Problem.TOO_MANY_KEYS));
    }

    /// Also if the transaction's own writes make that revision historical.
    @Test
    void countingAnEarlierStateCostsTheKeysThatItReads() {
        var count = RangeQuery.of(KeyRange.ALL).projected(Projection.COUNT).at(store.revision());
        var delete = new DeleteRange(KeyRange.ALL, false);
        var txn = new Txn(List.of(), List.of(delete, count, count, count), List.of());

        assertThat(apply(txn, new WorkLimits(2 * KEYS)))
                .isEqualTo(new Rejected(store.revision(), Problem.TOO_MANY_KEYS));
        assertThat(apply(txn, new WorkLimits(4 * KEYS))).isInstanceOf(TxnResult.class);
    }

    @Test
    void largeValuesAreNotSortedOnTheApplyThread() {
        for (var key : List.of("large/1", "large/2")) {
            apply(new Put(Bytes.of(key), Bytes.of("v".repeat(500_000)), false), WorkLimits.DEFAULT);
        }
        var query = RangeQuery.of(KeyRange.prefix(Bytes.of("large/"))).projected(Projection.KEYS);
        var sorted = query.sorted(SortBy.VALUE, Order.ASCENDING);

        assertThat(store.read(query, WorkLimits.DEFAULT)).isInstanceOf(RangeResult.class);

        assertThat(List.of(sorted, sorted.at(store.revision() - 1)))
                .allMatch(each ->
                        store.read(each, WorkLimits.DEFAULT) instanceof LazyResult.Deferred);
    }

    @Test
    void aLargeValueIsNotCopiedOnTheApplyThreadEvenIfItIsCached() {
        var key = Bytes.of("large");
        apply(new Put(key, Bytes.of("v".repeat(100_000)), false), WorkLimits.DEFAULT);

        assertThat(store.read(RangeQuery.of(KeyRange.of(key)), WorkLimits.DEFAULT))
                .isInstanceOf(LazyResult.Deferred.class);
    }

    @Test
    void largeValuesCostNothingIfOnlyTheirKeysAreNeeded() {
        var large = KeyRange.prefix(Bytes.of("large/"));
        apply(
                new Put(Bytes.of("large/1"), Bytes.of("v".repeat(500_000)), false),
                WorkLimits.DEFAULT);
        var compare = new Compare.OfNumber(large, Compare.Attribute.VERSION, Relation.GREATER, 0);
        var keys = RangeQuery.of(large).projected(Projection.KEYS).limited(1);

        for (var txn :
                List.of(
                        new Txn(Collections.nCopies(10, compare), List.of(PUT), List.of()),
                        txn(keys, 10))) {
            assertThat(apply(txn, new WorkLimits(1_000))).isInstanceOf(TxnResult.class);
        }
    }

    /// Mostly reads around a write.
    private static Operation txn(RandomCommands random) {
        var reads = Stream.generate(random::query).limit(6).map(Operation.class::cast).toList();
        var operations = new ArrayList<>(reads);
        operations.add(3, random.command());
        return new Txn(List.of(), operations, reads);
    }

    /// Rarely, because a session forces the response to be computed immediately.
    private static @Nullable SessionSerial sessionSerial(RandomCommands random) {
        return random.sessionSerial() == null ? random.sessionSerial() : null;
    }

    private static boolean isOverLimit(KvResult result) {
        return result instanceof Rejected(_, var problem) && problem == Problem.TOO_MANY_KEYS;
    }

    @Test
    void aTransactionThatReadsTooManyKeysWritesNothing() {
        var before = store.digest();

        assertThat(apply(txn(LATEST, 3), new WorkLimits(3 * KEYS)))
                .isEqualTo(new Rejected(store.revision(), Problem.TOO_MANY_KEYS));
        assertThat(store.digest()).isEqualTo(before);
        assertThat(apply(txn(LATEST, 3), new WorkLimits(4 * KEYS))).isInstanceOf(TxnResult.class);
    }

    @Test
    void aTransactionThatComparesTooManyKeysWritesNothing() {
        var compare = new Compare.OfValue(KeyRange.ALL, Relation.NOT_EQUAL, Bytes.of("x"));
        var txn = new Txn(Collections.nCopies(3, compare), List.of(PUT), List.of());

        assertThat(apply(txn, new WorkLimits(3 * KEYS)))
                .isEqualTo(new Rejected(store.revision(), Problem.TOO_MANY_KEYS));
        assertThat(apply(txn, new WorkLimits(4 * KEYS))).isInstanceOf(TxnResult.class);
    }

    @Test
    void longValuesThatAreComparedCountAsManyKeys() {
        var value = "v".repeat(100_000);
        apply(new Put(Bytes.of("long"), Bytes.of(value), false), WorkLimits.DEFAULT);
        var txn =
                new Txn(
                        List.of(Compare.valueIs(Bytes.of("long"), Bytes.of(value))),
                        List.of(PUT),
                        List.of());

        assertThat(apply(txn, new WorkLimits(100)))
                .isEqualTo(new Rejected(store.revision(), Problem.TOO_MANY_KEYS));
        assertThat(apply(txn, new WorkLimits(500))).isInstanceOf(TxnResult.class);
    }

    /// Otherwise a request of 200 bytes could make every member write hundreds of megabytes.
    @Test
    void storedValuesThatAWriteCopiesOrReadsCountAsManyKeys() {
        var key = Bytes.of("long");
        apply(new Put(key, Bytes.owning(new byte[1 << 20]), false), WorkLimits.DEFAULT);
        var keeps = new Txn(List.of(), List.of(new Put(key, null, 0L, false)), List.of());
        var isGreater = new Compare.OfValue(KeyRange.of(key), Relation.GREATER, Bytes.of("a"));

        for (var txn : List.of(keeps, new Txn(List.of(isGreater), List.of(PUT), List.of()))) {
            assertThat(store.keysMax(new Command.Execute(txn, null, WorkLimits.DEFAULT), 0))
                    .isGreaterThan(10_000);
        }
        assertThat(apply(keeps, new WorkLimits(10_000)))
                .isEqualTo(new Rejected(store.revision(), Problem.TOO_MANY_KEYS));
    }

    /// Otherwise a 2 KB request could keep every member busy for seconds.
    @Test
    void filteredKeysStillCount() {
        var future = new RevisionFilter(new Span(1 << 30, 0), Span.ANY);
        var nothing = RangeQuery.of(KeyRange.ALL).filtered(future).limited(1);

        assertThat(apply(txn(nothing, 3), new WorkLimits(3 * KEYS)))
                .isEqualTo(new Rejected(store.revision(), Problem.TOO_MANY_KEYS));
    }

    @Test
    void onlyKeysUpToTheLimitOfARangeCount() {
        var first = RangeQuery.of(KeyRange.ALL).limited(2);

        assertThat(apply(txn(first, 1), new WorkLimits(10))).isInstanceOf(TxnResult.class);
    }

    @Test
    void aTransactionThatOnlyReadsMayVisitEveryKeyInAddition() {
        var txn = new Txn(List.of(), Collections.nCopies(3, LATEST), List.of());

        assertThat(store.read(txn, new WorkLimits(KEYS)).result())
                .isEqualTo(new Rejected(store.revision(), Problem.TOO_MANY_KEYS));
        assertThat(store.read(txn, new WorkLimits(2 * KEYS + 100)).result())
                .isInstanceOf(TxnResult.class);
    }

    /// Otherwise a transaction could read the whole disk thousands of times.
    @Test
    void sortingByValueCostsWhatItReads() {
        var large = KeyRange.prefix(Bytes.of("sorted/"));
        for (var i = 0; i < 10; i++) {
            apply(
                    new Put(Bytes.of("sorted/" + i), Bytes.owning(new byte[1 << 20]), false),
                    WorkLimits.DEFAULT);
        }
        var sorted = RangeQuery.of(large).sorted(SortBy.VALUE, Order.ASCENDING).limited(1);
        var limits = new WorkLimits(1_000);
        var rejected = new Rejected(store.revision(), Problem.TOO_MANY_KEYS);

        assertThat(store.read(new Txn(List.of(), List.of(sorted), List.of()), limits).result())
                .isInstanceOf(TxnResult.class);
        assertThat(
                        store.read(
                                        new Txn(
                                                List.of(),
                                                Collections.nCopies(20, sorted),
                                                List.of()),
                                        limits)
                                .result())
                .isEqualTo(rejected);
        assertThat(apply(txn(sorted, 1), limits)).isEqualTo(rejected);
    }

    /// Otherwise its cost would be unbounded.
    @Test
    void aTransactionWithoutLimitsIsMalformed() {
        var limits = new WorkLimits(1);
        var hex =
                HexFormat.of()
                        .formatHex(CommandFormat.encode(txn(LATEST, 1), null, limits).array());
        assertThat(hex).startsWith("022302");
        var unlimited = HexFormat.of().parseHex("0203" + hex.substring("022302".length()));

        assertThat(apply(store, ByteBuffer.wrap(unlimited)).result())
                .isEqualTo(new Rejected(store.revision(), Problem.MALFORMED_COMMAND));
    }

    private KvResult apply(Operation command, WorkLimits limits) {
        return apply(store, CommandFormat.encode(command, null, limits)).result();
    }

    private static LazyResult apply(KvStore store, ByteBuffer command) {
        return store.apply(new EntryId(1, 1), command);
    }

    private static Txn txn(RangeQuery query, int times) {
        var operations = new ArrayList<Operation>(Collections.nCopies(times, query));
        operations.add(PUT);
        return new Txn(List.of(), operations, List.of());
    }

    private static KvStore filled() {
        var store = new KvStore();
        for (var i = 0; i < KEYS; i++) {
            var put = new Put(Bytes.of("a%04d".formatted(i)), Bytes.of("" + i * 7 % 100), false);
            apply(store, CommandFormat.encode(put));
        }
        return store;
    }
}

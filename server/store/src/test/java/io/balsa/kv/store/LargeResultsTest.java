package io.balsa.kv.store;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.kv.store.codec.CommandFormat;
import io.balsa.kv.store.command.Command;
import io.balsa.kv.store.model.Bytes;
import io.balsa.kv.store.model.KeyRange;
import io.balsa.kv.store.model.KeyValue;
import io.balsa.kv.store.model.KvLimits.WorkLimits;
import io.balsa.kv.store.model.KvResult;
import io.balsa.kv.store.model.KvResult.DeleteResult;
import io.balsa.kv.store.model.KvResult.RangeResult;
import io.balsa.kv.store.model.Operation;
import io.balsa.kv.store.model.RangeQuery;
import io.balsa.kv.store.model.RangeQuery.Order;
import io.balsa.kv.store.model.RangeQuery.Projection;
import io.balsa.kv.store.model.RangeQuery.RevisionFilter;
import io.balsa.kv.store.model.RangeQuery.Sort;
import io.balsa.kv.store.model.RangeQuery.SortBy;
import io.balsa.kv.store.model.ValueLoading;
import io.balsa.raft.model.EntryId;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/// A result with very many key-values takes about 20 bytes for each, and reads like any other.
class LargeResultsTest {
    private static final int KEYS = 17_000;
    private static final Sort BY_KEY = new Sort(SortBy.KEY, Order.NONE);

    private final KvStore store = new KvStore();
    private final List<KeyValue> all = new ArrayList<>();
    private long index;

    @BeforeEach
    void fill() {
        for (var i = 0; i < KEYS; i++) {
            var key = Bytes.of("%06d".formatted(i));
            var value = Bytes.of(i % 3 == 0 ? "" : "v" + i);
            write(new Operation.Put(key, value, false));
            all.add(KeyValue.created(key, value, store.revision(), 0, 0));
        }
    }

    @Test
    void packsARangeWithOrWithoutValues() {
        assertIsPacked(read(range(BY_KEY, 0, Projection.KEYS)), withoutValues(all));
        assertIsPacked(read(RangeQuery.of(KeyRange.ALL)), all);
    }

    @Test
    void packsASortedRangeWithAHighLimit() {
        var newestFirst = new Sort(SortBy.MOD_REVISION, Order.DESCENDING);

        var result = read(range(newestFirst, KEYS - 1, Projection.KEYS));

        assertIsPacked(result, withoutValues(all.reversed().subList(0, KEYS - 1)));
        assertThat(((RangeResult) result).more()).isTrue();
    }

    @Test
    void packsADeletionAndTheRevisionBeforeIt() {
        var before = store.revision();

        assertIsPacked(write(new Operation.DeleteRange(KeyRange.ALL, true)), all);
        assertIsPacked(read(RangeQuery.of(KeyRange.ALL).at(before)), all);
    }

    @Test
    void packsTheShortRangesOfATransactionThatCopiesKeyValues() {
        var ranges = Collections.<Operation>nCopies(100, range(BY_KEY, 100, Projection.KEYS));

        var result = read(new Operation.Txn(List.of(), ranges, List.of()));

        assertThat(ValueLoading.count(result)).isEqualTo(10_000);
        assertThat(ValueLoading.heapBytes(result)).isLessThan(10_000 * 24);
    }

    @Test
    void aPinTellsWhenItsKeysNoLongerCountAgainstTheQuota() {
        try (var pin = store.pin()) {
            write(new Operation.DeleteRange(KeyRange.ALL, false));
            assertThat(pin.freedIndexBytes()).isZero();

            apply(new Command.Compact(store.revision()));

            assertThat(pin.freedIndexBytes()).isGreaterThan(KEYS * (24L + 6));
        }
    }

    private static void assertIsPacked(KvResult result, List<KeyValue> expected) {
        var keyValues =
                result instanceof DeleteResult delete
                        ? delete.previous()
                        : ((RangeResult) result).keyValues();
        assertThat(ValueLoading.heapBytes(result)).isLessThan(KEYS * 24);
        assertThat(keyValues).isEqualTo(expected);
    }

    private static List<KeyValue> withoutValues(List<KeyValue> keyValues) {
        return keyValues.stream().map(KeyValue::withoutValue).toList();
    }

    private static RangeQuery range(Sort sort, long limit, Projection projection) {
        return new RangeQuery(KeyRange.ALL, 0, RevisionFilter.NONE, sort, limit, projection);
    }

    private KvResult read(Operation query) {
        return store.read(query, WorkLimits.NONE).result();
    }

    private KvResult write(Operation operation) {
        return apply(new Command.Execute(operation, null, WorkLimits.NONE));
    }

    private KvResult apply(Command command) {
        return store.apply(new EntryId(1, ++index), CommandFormat.encode(command)).result();
    }
}

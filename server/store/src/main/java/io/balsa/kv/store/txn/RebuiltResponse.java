package io.balsa.kv.store.txn;

import io.balsa.kv.store.index.OrderedKeyValues;
import io.balsa.kv.store.index.OrderedKeyValues.Visitor;
import io.balsa.kv.store.model.Bytes;
import io.balsa.kv.store.model.KeyRange;
import io.balsa.kv.store.model.KeyValue;
import io.balsa.kv.store.model.KeyValueList;
import io.balsa.kv.store.model.KvResult;
import io.balsa.kv.store.model.KvResult.DeleteResult;
import io.balsa.kv.store.model.KvResult.PutResult;
import io.balsa.kv.store.model.KvResult.RangeResult;
import io.balsa.kv.store.model.KvResult.Rejected;
import io.balsa.kv.store.model.KvResult.TxnResult;
import io.balsa.kv.store.model.LazyResult;
import io.balsa.kv.store.model.Operation;
import io.balsa.kv.store.model.Operation.DeleteRange;
import io.balsa.kv.store.model.Operation.Put;
import io.balsa.kv.store.model.Operation.Txn;
import io.balsa.kv.store.model.Outcome;
import io.balsa.kv.store.model.Problem;
import io.balsa.kv.store.model.RangeQuery;
import io.balsa.kv.store.model.WorkLimits;
import io.balsa.kv.store.mvcc.MvccStore;
import io.balsa.kv.store.mvcc.ReadView;
import io.balsa.kv.store.mvcc.WorkBudget;

import org.jspecify.annotations.Nullable;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Objects;
import java.util.SortedSet;
import java.util.TreeSet;

/// Rebuilds the response to an operation that has been executed, from its [Outcome] and the
/// history. Only key-values in the response need the history, so most responses outlast a
/// compaction.
public final class RebuiltResponse {
    /// A read of an earlier revision visits keys that one of the latest can skip.
    private static final int COST_FACTOR = 4;

    private final ReadView view;
    private final long before;
    private final Iterator<Long> numbers;
    private final WorkBudget budget;

    // What the operation has written so far.
    private final SortedSet<Bytes> puts = new TreeSet<>();
    private final List<KeyRange> deletions = new ArrayList<>();

    private boolean isCompacted;

    private RebuiltResponse(ReadView view, Outcome outcome, WorkLimits limits) {
        this.view = view;
        this.before = outcome.before();
        this.numbers = outcome.numbers().iterator();
        var keys = Math.min(limits.transactionKeysMax(), Long.MAX_VALUE / COST_FACTOR);
        this.budget = new WorkBudget(COST_FACTOR * keys);
    }

    /// The response to a retry. Only the member whose client waits for it computes it.
    public static LazyResult of(
            Operation operation, Outcome outcome, WorkLimits limits, MvccStore store) {
        if (outcome.fingerprint() != Outcome.fingerprintOf(operation)) {
            return new Rejected(store.revision(), Problem.SERIAL_REUSED);
        } else if (outcome.problem() != null) {
            return new Rejected(outcome.before(), outcome.problem());
        }
        var view = store.freeze();
        return new LazyResult.Deferred(() -> {
            var rebuild = new RebuiltResponse(view, outcome, limits);
            var result = rebuild.run(operation);
            return rebuild.isCompacted || rebuild.budget.problem() != null
                    ? new Rejected(result.revision(), Problem.RESPONSE_GONE)
                    : result;
        });
    }

    private KvResult run(Operation operation) {
        return switch (operation) {
            case Put put -> put(put);
            case DeleteRange delete -> delete(delete);
            case RangeQuery query -> range(query);
            case Txn(_, var success, var failure) -> {
                var succeeded = nextNumber() == 1;
                var results = (succeeded ? success : failure).stream().map(this::run).toList();
                yield new TxnResult(revision(), succeeded, results);
            }
        };
    }

    /// Another operation with the same fingerprint may ask for more numbers.
    private long nextNumber() {
        return numbers.hasNext() ? numbers.next() : 0;
    }

    private long revision() {
        return puts.isEmpty() && deletions.isEmpty() ? before : before + 1;
    }

    private PutResult put(Put put) {
        var previous =
                put.previous() && isReadable(before)
                        ? new Written(WorkBudget.unlimited()).get(put.key())
                        : null;
        puts.add(put.key());
        return new PutResult(revision(), previous);
    }

    private DeleteResult delete(DeleteRange delete) {
        var count = nextNumber();
        var previous = new KeyValueList();
        if (count > 0) {
            if (delete.previous() && isReadable(before)) {
                new Written(WorkBudget.unlimited()).scan(delete.keys(), previous::add);
            }
            deletions.add(delete.keys());
        }
        return new DeleteResult(revision(), count, previous);
    }

    private RangeResult range(RangeQuery query) {
        if (!isReadable(query.revision() > 0 ? query.revision() : before)) {
            return new RangeResult(revision(), List.of(), false, 0);
        }
        var keyValues = query.revision() > 0 ? view.at(query, budget) : new Written(budget);
        return RangeExecution.executeInTxn(keyValues, query, revision(), budget);
    }

    private boolean isReadable(long revision) {
        isCompacted |= revision < view.compactedRevision();
        return !isCompacted;
    }

    /// The key-values amid the operation. It writes no key twice, so one that it has put is as in
    /// the revision after it.
    private final class Written implements OrderedKeyValues {
        private final OrderedKeyValues earlier;
        private final OrderedKeyValues later;

        Written(WorkBudget budget) {
            var all = RangeQuery.of(KeyRange.ALL);
            earlier = view.at(all.at(before), budget);
            later = view.at(all.at(before + 1), budget);
        }

        @Override
        public @Nullable KeyValue get(Bytes key) {
            return puts.contains(key) ? later.get(key) : isDeleted(key) ? null : earlier.get(key);
        }

        private boolean isDeleted(Bytes key) {
            return deletions.stream().anyMatch(keys -> keys.contains(key));
        }

        @Override
        public long count(KeyRange keys) {
            var count = new long[1];
            scan(keys, _ -> ++count[0] > 0);
            return count[0];
        }

        @Override
        public long bytes(KeyRange keys) {
            var bytes = new long[1];
            scan(keys, keyValue -> (bytes[0] += keyValue.bytes()) > 0);
            return bytes[0];
        }

        @Override
        public void scan(KeyRange keys, Visitor visitor) {
            var own = new ArrayDeque<KeyValue>();
            puts.stream()
                    .filter(keys::contains)
                    .map(later::get)
                    .filter(Objects::nonNull)
                    .forEach(own::add);
            var continues = new boolean[] {true};
            earlier.scan(
                    keys,
                    keyValue -> {
                        var key = keyValue.key();
                        while (continues[0]
                                && !own.isEmpty()
                                && own.getFirst().key().compareTo(key) <= 0) {
                            continues[0] = visitor.visit(own.removeFirst());
                        }
                        if (continues[0] && !puts.contains(key) && !isDeleted(key)) {
                            continues[0] = visitor.visit(keyValue);
                        }
                        return continues[0];
                    });
            while (continues[0] && !own.isEmpty()) {
                continues[0] = visitor.visit(own.removeFirst());
            }
        }
    }
}

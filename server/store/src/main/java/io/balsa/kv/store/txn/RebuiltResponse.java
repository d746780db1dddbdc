package io.balsa.kv.store.txn;

import io.balsa.kv.store.index.KeySet;
import io.balsa.kv.store.index.OrderedKeyValues;
import io.balsa.kv.store.index.OrderedKeyValues.Visitor;
import io.balsa.kv.store.model.Bytes;
import io.balsa.kv.store.model.KeyRange;
import io.balsa.kv.store.model.KeyValue;
import io.balsa.kv.store.model.KeyValueList;
import io.balsa.kv.store.model.KvLimits.WorkLimits;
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
import io.balsa.kv.store.mvcc.MvccStore;
import io.balsa.kv.store.mvcc.ReadView;
import io.balsa.kv.store.mvcc.WorkBudget;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Function;

/// Builds the response to an operation that has been executed, from the history: the large ranges
/// of a transaction, or all of it for a retry, from its [Outcome]. Only key-values in the response
/// need the history, so most responses to retries outlast a compaction.
public final class RebuiltResponse {
    /// A read of an earlier revision visits keys that one of the latest can skip.
    private static final int COST_FACTOR = 4;

    private final ReadView view;
    private final long before;
    private final Iterator<Long> numbers;
    private final WorkBudget budget;

    // What the operation has written so far.
    private final SortedSet<Bytes> puts = new TreeSet<>();
    private final KeySet deletions = new KeySet(List.of());
    private boolean hasWritten;

    private boolean isCompacted;

    private RebuiltResponse(ReadView view, long before, List<Long> numbers, WorkBudget budget) {
        this.view = view;
        this.before = before;
        this.numbers = numbers.iterator();
        this.budget = budget;
    }

    /// `result`, with the key-values of its `postponed` ranges. Their cost has been checked.
    static LazyResult completing(
            Operation operation,
            long before,
            KvResult result,
            Set<KvResult> postponed,
            MvccStore store) {
        return later(
                store,
                view ->
                        new RebuiltResponse(view, before, List.of(), WorkBudget.unlimited())
                                .complete(operation, result, postponed));
    }

    private static LazyResult later(MvccStore store, Function<ReadView, KvResult> build) {
        var laterView = store.laterView();
        return new LazyResult.Postponed(() -> {
            var view = laterView.get();
            return new LazyResult.Deferred(() -> build.apply(view));
        });
    }

    private KvResult complete(Operation operation, KvResult result, Set<KvResult> postponed) {
        switch (operation) {
            case Put put -> puts.add(put.key());
            case DeleteRange delete when ((DeleteResult) result).deleted() > 0 ->
                    deletions.add(delete.keys());
            case RangeQuery query when postponed.contains(result) -> {
                var keyValues =
                        query.revision() > 0
                                ? view.at(query, budget)
                                : new Written(budget, ((RangeResult) result).count());
                return RangeExecution.executeInTxn(keyValues, query, result.revision(), budget);
            }
            case Txn(_, var success, var failure) -> {
                var txn = (TxnResult) result;
                var results = new ArrayList<KvResult>();
                for (var each : txn.succeeded() ? success : failure) {
                    results.add(complete(each, txn.results().get(results.size()), postponed));
                }
                return new TxnResult(txn.revision(), txn.succeeded(), results);
            }
            case DeleteRange _, RangeQuery _ -> {}
        }
        return result;
    }

    /// The response to a retry. Only the member whose client waits for it computes it.
    public static LazyResult of(
            Operation operation, Outcome outcome, WorkLimits limits, MvccStore store) {
        if (outcome.fingerprint() != Outcome.fingerprintOf(operation)) {
            return new Rejected(store.revision(), Problem.SERIAL_REUSED);
        } else if (outcome.problem() != null) {
            return new Rejected(outcome.before(), outcome.problem());
        }
        var keys = Math.min(limits.transactionKeysMax(), Long.MAX_VALUE / COST_FACTOR);
        return later(
                store,
                view -> {
                    var budget = new WorkBudget(COST_FACTOR * keys);
                    var rebuild =
                            new RebuiltResponse(view, outcome.before(), outcome.numbers(), budget);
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
        return hasWritten ? before + 1 : before;
    }

    private PutResult put(Put put) {
        var previous =
                put.previous() && isReadable(before)
                        ? new Written(WorkBudget.unlimited(), -1).get(put.key())
                        : null;
        puts.add(put.key());
        hasWritten = true;
        return new PutResult(revision(), previous);
    }

    private DeleteResult delete(DeleteRange delete) {
        var count = nextNumber();
        var previous = new KeyValueList();
        if (count > 0) {
            if (delete.previous() && isReadable(before)) {
                new Written(WorkBudget.unlimited(), -1).scan(delete.keys(), previous::add);
            }
            deletions.add(delete.keys());
            hasWritten = true;
        }
        return new DeleteResult(revision(), count, previous);
    }

    private RangeResult range(RangeQuery query) {
        if (!isReadable(query.revision() > 0 ? query.revision() : before)) {
            return new RangeResult(revision(), List.of(), false, 0);
        }
        var keyValues = query.revision() > 0 ? view.at(query, budget) : new Written(budget, -1);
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

        private final WorkBudget budget;
        private final long knownCount;

        /// @param knownCount of the one range that is read; negative if it is unknown
        Written(WorkBudget budget, long knownCount) {
            this.budget = budget;
            this.knownCount = knownCount;
            var all = RangeQuery.of(KeyRange.ALL);
            earlier = view.at(all.at(before), budget);
            later = view.at(all.at(before + 1), budget);
        }

        @Override
        public @Nullable KeyValue get(Bytes key) {
            return puts.contains(key) ? later.get(key) : isDeleted(key) ? null : earlier.get(key);
        }

        private boolean isDeleted(Bytes key) {
            return deletions.contains(KeyRange.of(key));
        }

        @Override
        public long count(KeyRange keys) {
            if (knownCount >= 0) {
                return knownCount;
            }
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
            var own =
                    puts.tailSet(keys.key()).stream()
                            .takeWhile(key -> keys.contains(key) && budget.chargeKeys(1))
                            .map(later::get)
                            .filter(Objects::nonNull)
                            .iterator();
            var merge = new Merge(own, visitor);
            deletions.forEachGap(
                    keys,
                    gap -> {
                        earlier.scan(gap, merge);
                        return merge.continues && budget.chargeKeys(1);
                    });
            merge.visitOwnUpTo(null);
        }
    }

    /// Visits the operation's own puts among the earlier key-values, and in place of them.
    private final class Merge implements OrderedKeyValues.Visitor {
        private final Iterator<KeyValue> own;
        private final OrderedKeyValues.Visitor visitor;
        private @Nullable KeyValue next;
        private boolean continues = true;

        Merge(Iterator<KeyValue> own, OrderedKeyValues.Visitor visitor) {
            this.own = own;
            this.visitor = visitor;
            this.next = own.hasNext() ? own.next() : null;
        }

        @Override
        public boolean visit(KeyValue earlier) {
            visitOwnUpTo(earlier.key());
            continues = continues && (puts.contains(earlier.key()) || visitor.visit(earlier));
            return continues;
        }

        /// @param key null for all
        void visitOwnUpTo(@Nullable Bytes key) {
            while (continues && next != null && (key == null || next.key().compareTo(key) <= 0)) {
                continues = visitor.visit(next);
                next = own.hasNext() ? own.next() : null;
            }
        }
    }
}

package io.balsa.kv.store.txn;

import io.balsa.kv.store.index.OrderedKeyValues;
import io.balsa.kv.store.model.Bytes;
import io.balsa.kv.store.model.Compare;
import io.balsa.kv.store.model.KeyRange;
import io.balsa.kv.store.model.KvLimits.WorkLimits;
import io.balsa.kv.store.model.KvResult;
import io.balsa.kv.store.model.KvResult.RangeResult;
import io.balsa.kv.store.model.KvResult.Rejected;
import io.balsa.kv.store.model.KvResult.TxnResult;
import io.balsa.kv.store.model.Operation;
import io.balsa.kv.store.model.Operation.DeleteRange;
import io.balsa.kv.store.model.Operation.Put;
import io.balsa.kv.store.model.Operation.Txn;
import io.balsa.kv.store.model.Problem;
import io.balsa.kv.store.model.RangeQuery;
import io.balsa.kv.store.mvcc.MvccStore;
import io.balsa.kv.store.mvcc.ReadView;
import io.balsa.kv.store.mvcc.WorkBudget;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;

/// Executes a read-only operation on a view that does not change during the call.
public final class QueryExecution {
    /// A query that visits at most this many keys takes microseconds and may run on the apply
    /// thread.
    static final long QUICK_KEYS_MAX = 1_024;

    private final ReadView view;
    private final WorkBudget budget;

    private QueryExecution(ReadView view, WorkBudget budget) {
        this.view = view;
        this.budget = budget;
    }

    /// A range has no limit. So a transaction may read the whole store once, in addition to its
    /// limit.
    public static KvResult run(Operation query, ReadView view, WorkLimits limits) {
        var budget =
                query instanceof Txn
                        ? WorkBudget.of(limits, costOfAll(view.latest()))
                        : WorkBudget.unlimited();
        var result = new QueryExecution(view, budget).run(query);
        var problem = budget.problem();
        return problem == null ? result : new Rejected(view.revision(), problem);
    }

    private static long costOfAll(OrderedKeyValues keyValues) {
        return keyValues.count(KeyRange.ALL)
                + keyValues.bytes(KeyRange.ALL) / ChosenBranch.READ_BYTES;
    }

    /// The latest changes of a key; see `KvStore.history`.
    public static KvResult history(MvccStore store, Bytes key, int changesMax) {
        var changes = store.history(key, changesMax + 1);
        var more = changes.size() > changesMax;
        var some = more ? changes.subList(0, changesMax) : changes;
        return new RangeResult(store.revision(), some, more, some.size());
    }

    /// Whether a query visits few keys on every branch. Cheap.
    public static boolean isQuick(Operation query, ReadView view) {
        return fits(query, view, new WorkBudget(QUICK_KEYS_MAX));
    }

    private static boolean fits(Operation query, ReadView view, WorkBudget budget) {
        return switch (query) {
            case RangeQuery range ->
                    budget.chargeKeys(RangeExecution.keysToRead(view.at(range, budget), range));
            case Txn(var compares, var success, var failure) ->
                    compares.stream()
                                    .allMatch(each ->
                                            needsNoDisk(each, view)
                                                    && budget.chargeKeys(
                                                            ChosenBranch.cost(each, view.latest())))
                            && success.stream().allMatch(each -> fits(each, view, budget))
                            && failure.stream().allMatch(each -> fits(each, view, budget));
            case Put _, DeleteRange _ -> false;
        };
    }

    private static boolean needsNoDisk(Compare compare, ReadView view) {
        if (compare instanceof Compare.OfNumber) {
            return true;
        }
        var keyValue = view.latest().get(compare.keys().key());
        return compare.keys().isSingle() && (keyValue == null || keyValue.isLoaded());
    }

    private KvResult run(Operation query) {
        if (query instanceof RangeQuery range) {
            var problem = view.problem(range);
            return problem == null
                    ? RangeExecution.execute(view.at(range, budget), range, view.revision(), budget)
                    : new Rejected(view.revision(), problem);
        }
        var branch = ChosenBranch.of((Txn) query, view.latest(), budget);
        var problem = problem(branch);
        return problem == null ? run(branch) : new Rejected(view.revision(), problem);
    }

    private @Nullable Problem problem(ChosenBranch branch) {
        for (var operation : branch.path()) {
            var problem = view.problemInTxn((RangeQuery) operation);
            if (problem != null) {
                return problem;
            }
        }
        return budget.problem();
    }

    private TxnResult run(ChosenBranch branch) {
        var results = new ArrayList<KvResult>(branch.operations().size());
        var inner = branch.inner().iterator();
        for (var operation : branch.operations()) {
            if (budget.problem() != null) {
                break;
            }
            results.add(operation instanceof RangeQuery range ? read(range) : run(inner.next()));
        }
        return new TxnResult(view.revision(), branch.succeeded(), results);
    }

    private KvResult read(RangeQuery query) {
        return RangeExecution.executeInTxn(view.at(query, budget), query, view.revision(), budget);
    }
}

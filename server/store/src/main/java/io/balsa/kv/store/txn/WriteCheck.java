package io.balsa.kv.store.txn;

import io.balsa.kv.store.model.KeyRange;
import io.balsa.kv.store.model.KvLimits.WorkLimits;
import io.balsa.kv.store.model.Operation;
import io.balsa.kv.store.model.Operation.DeleteRange;
import io.balsa.kv.store.model.Operation.Put;
import io.balsa.kv.store.model.Operation.Txn;
import io.balsa.kv.store.model.Problem;
import io.balsa.kv.store.model.RangeQuery;
import io.balsa.kv.store.model.RangeQuery.Projection;
import io.balsa.kv.store.model.ValueUnavailableException;
import io.balsa.kv.store.mvcc.HistoricalKeyValues;
import io.balsa.kv.store.mvcc.ReadView;
import io.balsa.kv.store.mvcc.WorkBudget;
import io.balsa.kv.store.txn.RangeExecution.NeededValues;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.function.LongPredicate;

/// Checks a command against the store's state and its work limits, without changing anything.
///
/// @param isLive whether the lease with this id exists and is not revoked
public record WriteCheck(ReadView view, LongPredicate isLive, WorkLimits limits) {
    /// Finding the ends of a range, and counting it, costs a key for each this many bytes of index.
    private static final long SEEK_BYTES = 128 << 10;

    /// A put that keeps its value writes it again, at the cost of a key for each this many bytes.
    /// By default, a transaction thus overshoots the quota by less than the reserve of a small
    /// disk.
    private static final long COPY_BYTES = 64;

    /// Why a command would be rejected, or null.
    ///
    /// @throws ValueUnavailableException if it needs a value that only this member cannot read
    public @Nullable Problem problem(Operation command) {
        return plan(command).problem;
    }

    /// @param branch null unless the command is a transaction
    record Plan(@Nullable ChosenBranch branch, @Nullable Problem problem) {}

    /// Like [#problem], and chooses the branches of a transaction.
    Plan plan(Operation command) {
        try {
            var plan =
                    command instanceof Txn txn
                            ? planOfTxn(txn)
                            : new Plan(null, problem(command, false));
            if (plan.problem == null) {
                new NeededValues(view)
                        .load(plan.branch == null ? List.of(command) : plan.branch.path());
            }
            return plan;
        } catch (ValueUnavailableException failure) {
            if (failure.isLost()) {
                return new Plan(null, Problem.VALUE_LOST);
            }
            throw failure;
        }
    }

    private Plan planOfTxn(Txn txn) {
        var budget = WorkBudget.of(limits);
        var branch = ChosenBranch.of(txn, view.latest(), budget);
        return new Plan(branch, problem(branch, budget));
    }

    /// A cheap upper bound on the keys visited to check and apply a command, on any branch.
    ///
    /// @param newKeys how many keys each compared range may gain before the command is applied
    public long keysMax(Operation command, long newKeys) {
        return switch (command) {
            case Put put -> 1 + copyCost(put);
            case DeleteRange(var keys, var previous) ->
                    seekCost(keys) + (previous ? view.latest().count(keys) : 0);
            case RangeQuery query -> {
                var keys = RangeExecution.keysToRead(view.at(query, WorkBudget.unlimited()), query);
                // Only the caller's member computes a large result.
                yield seekCost(query.keys())
                        + (query.revision() <= 0
                                ? Math.min(keys, QueryExecution.QUICK_KEYS_MAX)
                                : keys);
            }
            case Txn(var compares, var success, var failure) ->
                    compares.stream()
                                    .mapToLong(each ->
                                            ChosenBranch.cost(each, view.latest())
                                                    + (each.ordersValues()
                                                            ? readCost(each.keys())
                                                            : 0)
                                                    + (each.keys().isSingle() ? 0 : newKeys))
                                    .sum()
                            + Math.max(keysMax(success, newKeys), keysMax(failure, newKeys));
        };
    }

    private long copyCost(Put put) {
        return put.value() == null ? readCost(KeyRange.of(put.key())) : 0;
    }

    private long readCost(KeyRange keys) {
        return view.latest().bytes(keys) / COPY_BYTES;
    }

    /// Capped, so that a transaction without nesting fits the default limit in any store.
    private long seekCost(KeyRange keys) {
        return keys.isSingle()
                ? 1
                : Math.min(1 + view.indexBytes() / SEEK_BYTES, QueryExecution.QUICK_KEYS_MAX);
    }

    private long keysMax(List<Operation> branch, long newKeys) {
        return branch.stream().mapToLong(each -> keysMax(each, newKeys)).sum();
    }

    /// Why the state rejects a branch, or null. Like etcd, it reports errors of writes before those
    /// of reads.
    private @Nullable Problem problem(ChosenBranch branch, WorkBudget budget) {
        if (budget.problem() != null) {
            return budget.problem();
        }
        var path = branch.path();

        for (var operation : path) {
            var problem = operation.isReadOnly() ? null : problem(operation, true);
            if (problem != null) {
                return problem;
            }
        }
        for (var operation : path) {
            var problem = operation.isReadOnly() ? problem(operation, true) : null;
            if (problem != null) {
                return problem;
            }
        }
        path.forEach(each -> reserve(each, budget));
        reserveOwnPuts(path, budget);
        return budget.problem();
    }

    /// Charges for key-values that the transaction itself puts and then reads.
    private static void reserveOwnPuts(List<Operation> path, WorkBudget budget) {
        var puts = 0;
        for (var operation : path) {
            if (operation instanceof Put put && put.value() != null) {
                puts++;
            } else if (operation instanceof RangeQuery query
                    && query.projection() != Projection.COUNT
                    && query.revision() <= 0) {
                budget.chargeKeys(puts);
            }
        }
    }

    /// Why the state rejects an operation, or null.
    ///
    /// @param isInTxn whether the operation is part of a transaction
    private @Nullable Problem problem(Operation operation, boolean isInTxn) {
        return switch (operation) {
            case Put put when isInTxn -> firstOf(keyProblem(put), leaseProblem(put));
            case Put put -> firstOf(leaseProblem(put), keyProblem(put));
            case RangeQuery query -> view.problemInTxn(query);

            case DeleteRange _, Txn _ -> null;
        };
    }

    /// If both are wrong, etcd reports the key in a transaction, and otherwise the lease.
    private static @Nullable Problem firstOf(@Nullable Problem first, @Nullable Problem second) {
        return first != null ? first : second;
    }

    private @Nullable Problem leaseProblem(Put put) {
        var id = put.lease();
        return id == null || id == 0 || isLive.test(id) ? null : Problem.LEASE_NOT_FOUND;
    }

    private @Nullable Problem keyProblem(Put put) {
        return put.requiresKey() && view.latest().get(put.key()) == null
                ? Problem.KEY_NOT_FOUND
                : null;
    }

    /// Charges the worst-case cost of an operation. All members charge the same, including those
    /// that will not compute the response.
    private void reserve(Operation operation, WorkBudget budget) {
        var latest = view.latest();
        if (operation instanceof Put put) {
            budget.chargeKeys(copyCost(put));
        }
        if (operation instanceof RangeQuery query) {
            budget.chargeKeys(seekCost(query.keys()) - 1);
        }
        switch (operation) {
            case RangeQuery query when query.revision() > 0 -> {
                // Even for the current revision, because the transaction may write before it reads.
                var past =
                        new HistoricalKeyValues(latest, view.history(), query.revision(), budget);
                RangeExecution.reserve(past, query, budget);
            }
            case RangeQuery query -> RangeExecution.reserve(latest, query, budget);
            case DeleteRange delete -> budget.chargeKeys(seekCost(delete.keys()));
            case Put _, Txn _ -> budget.chargeKeys(1);
        }
    }
}

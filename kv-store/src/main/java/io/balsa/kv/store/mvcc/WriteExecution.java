package io.balsa.kv.store.mvcc;

import static java.util.Objects.requireNonNull;

import io.balsa.kv.store.KeyRange;
import io.balsa.kv.store.KvResult.DeleteResult;
import io.balsa.kv.store.KvResult.PutResult;
import io.balsa.kv.store.KvResult.Rejected;
import io.balsa.kv.store.LazyResult;
import io.balsa.kv.store.Operation;
import io.balsa.kv.store.Operation.DeleteRange;
import io.balsa.kv.store.Operation.Put;
import io.balsa.kv.store.Operation.Txn;
import io.balsa.kv.store.Problem;
import io.balsa.kv.store.RangeQuery;
import io.balsa.kv.store.RangeQuery.Projection;
import io.balsa.kv.store.WorkLimits;
import io.balsa.kv.store.command.CommandRules;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/// Carries out one command that keeps the [CommandRules]. First it checks the command against the
/// store's content and its limits. Then it writes. Once it has begun to write, nothing can fail.
public final class WriteExecution {
    private final MvccStore store;
    private final long before;
    private final WorkLimits limits;
    private final int readWeight;
    private final boolean hasHistory;

    /// @param readWeight what a key that is read counts: more where every member makes the answer
    /// @param hasHistory false for commands that are older than the history, which must have the
    ///   same result as then
    public WriteExecution(MvccStore store, WorkLimits limits, int readWeight, boolean hasHistory) {
        this.store = store;
        this.before = store.revision();
        this.limits = limits;
        this.readWeight = readWeight;
        this.hasHistory = hasHistory;
    }

    /// The caller must commit the changes.
    public LazyResult run(Operation command) {
        if (command instanceof Txn txn) {
            var budget = WorkBudget.of(limits);
            var branch = ChosenBranch.of(txn, store.latest(), budget);
            var problem = problem(branch, budget);
            return problem == null ? run(branch) : new Rejected(before, problem);
        }
        var problem = problem(command);
        return problem == null ? runSimple(command) : new Rejected(before, problem);
    }

    /// Why [#run] would refuse a command, or null. Changes nothing.
    public @Nullable Problem problem(Operation command) {
        if (command instanceof Txn txn) {
            var budget = WorkBudget.of(limits);
            return problem(ChosenBranch.of(txn, store.latest(), budget), budget);
        }
        if (command instanceof DeleteRange(_, var previous) && previous) {
            var budget = new WorkBudget(Long.MAX_VALUE, limits.answerBytesMax());
            reserve(command, budget);
            return budget.problem();
        }
        return problem(command, false);
    }

    /// What speaks against a branch, given the store's content, or null. Of several problems, it
    /// reports that of a write, like etcd.
    private @Nullable Problem problem(ChosenBranch branch, WorkBudget budget) {
        if (budget.problem() != null) {
            return budget.problem();
        }
        var path = branch.path();
        var writes = path.stream().filter(each -> !each.isReadOnly()).toList();
        var reads = path.stream().filter(Operation::isReadOnly).toList();
        return Stream.concat(writes.stream(), reads.stream())
                .flatMap(each -> Stream.ofNullable(problem(each, !writes.isEmpty())))
                .findFirst()
                .orElseGet(() -> {
                    path.forEach(each -> reserve(each, budget));
                    reserveOwnPuts(path, budget);
                    return budget.problem();
                });
    }

    /// Counts pairs in the answer that the transaction itself puts before it reads them.
    private static void reserveOwnPuts(List<Operation> path, WorkBudget budget) {
        var puts = new ArrayList<Put>();
        for (var operation : path) {
            if (operation instanceof Put put && put.value() != null) {
                puts.add(put);
            } else if (operation instanceof RangeQuery query
                    && query.projection() != Projection.COUNT
                    && query.revision() <= 0
                    && budget.look(puts.size())) {
                puts.stream()
                        .filter(put -> query.keys().contains(put.key()))
                        .forEach(put -> budget.answer(1, requireNonNull(put.value()).size()));
            }
        }
    }

    /// What speaks against an operation, given the store's content, or null.
    ///
    /// @param writes may the transaction change the store before this operation?
    private @Nullable Problem problem(Operation operation, boolean writes) {
        return switch (operation) {
            case Put put when writes -> firstOf(keyProblem(put), leaseProblem(put));
            case Put put -> firstOf(leaseProblem(put), keyProblem(put));
            case RangeQuery query when hasHistory -> store.now().problemInTxn(query);
            case RangeQuery query -> problemWithoutHistory(query.revision(), writes);
            case DeleteRange _, Txn _ -> null;
        };
    }

    /// If both are wrong, etcd reports the key in a transaction, and otherwise the lease.
    private static @Nullable Problem firstOf(@Nullable Problem first, @Nullable Problem second) {
        return first != null ? first : second;
    }

    private @Nullable Problem leaseProblem(Put put) {
        var id = put.lease();
        if (id == null || id == 0) {
            return null;
        }
        var lease = store.leases().get(id);
        return lease == null || lease.hasEnded() ? Problem.LEASE_NOT_FOUND : null;
    }

    private @Nullable Problem keyProblem(Put put) {
        return put.keepsSomething() && store.latest().get(put.key()) == null
                ? Problem.KEY_NOT_FOUND
                : null;
    }

    private @Nullable Problem problemWithoutHistory(long revision, boolean writes) {
        if (revision > before) {
            return Problem.FUTURE_REVISION;
        }
        return revision > 0 && (revision < before || writes) ? Problem.COMPACTED : null;
    }

    /// Counts the largest possible cost of an operation. All members count the same, also those
    /// that will not compute the answer.
    private void reserve(Operation operation, WorkBudget budget) {
        var latest = store.latest();
        switch (operation) {
            case RangeQuery query when hasHistory && query.revision() > 0 -> {
                // Also for the present revision: the transaction may write before it reads.
                var past = new PastPairs(latest, store.now().history(), query.revision(), budget);
                RangeExecution.reserve(past, query, readWeight, budget);
            }
            case RangeQuery query -> RangeExecution.reserve(latest, query, readWeight, budget);
            case DeleteRange(var keys, var previous) when previous ->
                    budget.answer(latest.count(keys), latest.bytes(keys));
            case Put(var key, _, _, var previous) when previous ->
                    budget.answer(1, latest.bytes(KeyRange.of(key)));
            case Put _, DeleteRange _, Txn _ -> budget.look(1);
        }
    }

    private LazyResult run(ChosenBranch branch) {
        var outcomes = new ArrayList<LazyResult>(branch.operations().size());
        var inner = branch.inner().iterator();
        for (var operation : branch.operations()) {
            outcomes.add(operation instanceof Txn ? run(inner.next()) : runSimple(operation));
        }
        return LazyResult.ofTxn(store.revision(), branch.succeeded(), outcomes);
    }

    private LazyResult runSimple(Operation operation) {
        return switch (operation) {
            case Put put -> put(put);
            case DeleteRange delete -> delete(delete);
            case RangeQuery query -> range(query);
            case Txn _ -> throw new IllegalArgumentException("a transaction is not simple");
        };
    }

    private PutResult put(Put put) {
        var old = store.put(put.key(), put.value(), put.lease());
        return new PutResult(store.revision(), put.previous() ? old : null);
    }

    private DeleteResult delete(DeleteRange delete) {
        var deleted = store.delete(delete.keys());
        return new DeleteResult(
                store.revision(), deleted.size(), delete.previous() ? deleted : List.of());
    }

    private LazyResult range(RangeQuery query) {
        var budget = WorkBudget.unlimited();
        var now = store.now();
        if (RangeExecution.keysToRead(now.at(query, budget), query)
                <= QueryExecution.QUICK_KEYS_MAX) {
            return RangeExecution.answer(now.at(query, budget), query, now.revision(), budget);
        }
        var frozen = store.freeze();
        return new LazyResult.Unmade(() ->
                RangeExecution.answer(frozen.at(query, budget), query, frozen.revision(), budget));
    }
}

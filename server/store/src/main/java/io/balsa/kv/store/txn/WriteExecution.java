package io.balsa.kv.store.txn;

import static java.util.Objects.requireNonNull;

import io.balsa.kv.store.model.KvLimits.WorkLimits;
import io.balsa.kv.store.model.KvResult;
import io.balsa.kv.store.model.KvResult.DeleteResult;
import io.balsa.kv.store.model.KvResult.PutResult;
import io.balsa.kv.store.model.KvResult.Rejected;
import io.balsa.kv.store.model.LazyResult;
import io.balsa.kv.store.model.Operation;
import io.balsa.kv.store.model.Operation.DeleteRange;
import io.balsa.kv.store.model.Operation.Put;
import io.balsa.kv.store.model.Operation.Txn;
import io.balsa.kv.store.model.Outcome;
import io.balsa.kv.store.model.Problem;
import io.balsa.kv.store.model.RangeQuery;
import io.balsa.kv.store.model.StoreCounters.Counter;
import io.balsa.kv.store.model.ValueUnavailableException;
import io.balsa.kv.store.mvcc.MvccStore;
import io.balsa.kv.store.mvcc.WorkBudget;
import io.balsa.raft.spi.StateFiles.StateUnavailableException;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Set;

/// Executes one command that satisfies the `CommandRules`. It checks the command against the state
/// and its limits first, so nothing can fail once it starts writing.
public final class WriteExecution {
    private final MvccStore store;
    private final WriteCheck check;

    /// The revision before that of its changes, which may follow a gap.
    private long before;

    // What was executed so far.
    private int compares;
    private int operations;
    private final List<Long> numbers = new ArrayList<>();

    /// The results of large ranges, which have only their count so far.
    private final Set<KvResult> postponed = Collections.newSetFromMap(new IdentityHashMap<>(0));

    public WriteExecution(MvccStore store, WorkLimits limits) {
        this.store = store;
        this.before = store.revision();
        this.check = new WriteCheck(store.now(), store.leases()::isLive, limits);
    }

    /// The caller must commit the changes.
    ///
    /// @throws StateUnavailableException if a value that it needs is damaged; nothing has changed
    public LazyResult run(Operation command) {
        var result = checkAndRun(command);
        store.counters().addTransaction(compares);
        store.counters().addTransaction(operations);
        return result;
    }

    private LazyResult checkAndRun(Operation command) {
        WriteCheck.Plan plan;
        try {
            plan = check.plan(command);
        } catch (ValueUnavailableException damage) {
            throw new StateUnavailableException(String.valueOf(damage.getMessage()), damage);
        }
        var problem = plan.problem();
        if (problem != null) {
            return new Rejected(before, problem);
        }
        var result =
                command instanceof Txn txn
                        ? run(txn, requireNonNull(plan.branch()))
                        : runSimple(command);
        before = Math.max(before, store.revision() - 1);
        return postponed.isEmpty()
                ? result
                : RebuiltResponse.completing(command, before, result, postponed, store);
    }

    /// What a session remembers of a command that has got `result`.
    public Outcome outcome(Operation command, LazyResult result) {
        var problem = result instanceof Rejected rejected ? rejected.problem() : null;
        return new Outcome(before, Outcome.fingerprintOf(command), problem, numbers);
    }

    /// Why [#run] would reject a command, or null. Changes nothing.
    public @Nullable Problem problem(Operation command) {
        return check.problem(command);
    }

    private KvResult run(Txn txn, ChosenBranch branch) {
        numbers.add(branch.succeeded() ? 1L : 0L);
        compares += txn.compares().size();
        store.counters().add(Counter.RANGES, txn.compares().size());
        var outcomes = new ArrayList<KvResult>(branch.operations().size());
        var inner = branch.inner().iterator();
        for (var operation : branch.operations()) {
            outcomes.add(
                    operation instanceof Txn nested
                            ? run(nested, inner.next())
                            : runSimple(operation));
        }
        return new KvResult.TxnResult(store.revision(), branch.succeeded(), outcomes);
    }

    private KvResult runSimple(Operation operation) {
        return switch (operation) {
            case Put put -> put(put);
            case DeleteRange delete -> delete(delete);
            case RangeQuery query -> range(query);
            case Txn _ -> throw new IllegalArgumentException("unexpected transaction");
        };
    }

    private PutResult put(Put put) {
        var value = put.value();
        var old = store.put(put.key(), value, put.lease());
        var valueBytes = value == null ? requireNonNull(old).valueSize() : value.size();
        store.counters().add(Counter.PUT_BYTES, put.key().size() + valueBytes);
        count(Counter.PUTS);
        if (put.previous() || put.requiresKey()) {
            count(Counter.RANGES);
        }
        return new PutResult(store.revision(), put.previous() ? old : null);
    }

    private DeleteResult delete(DeleteRange delete) {
        var deleted = store.delete(delete.keys());
        numbers.add((long) deleted.size());
        count(Counter.DELETES);
        if (delete.previous()) {
            count(Counter.RANGES);
        }
        return new DeleteResult(
                store.revision(), deleted.size(), delete.previous() ? deleted : List.of());
    }

    private KvResult range(RangeQuery query) {
        count(Counter.RANGES);
        var budget = WorkBudget.unlimited();
        var now = store.now();
        if (RangeExecution.keysToRead(now.at(query, budget), query)
                <= QueryExecution.QUICK_KEYS_MAX) {
            return RangeExecution.executeInTxn(
                    now.at(query, budget), query, now.revision(), budget);
        }
        var count = query.revision() > 0 ? 0 : now.latest().count(query.keys());
        var placeholder = new KvResult.RangeResult(now.revision(), List.of(), false, count);
        postponed.add(placeholder);
        return placeholder;
    }

    private void count(Counter operation) {
        operations++;
        store.counters().add(operation, 1);
    }
}

package io.balsa.kv.store.command;

import io.balsa.kv.store.model.Bytes;
import io.balsa.kv.store.model.KeyRange;
import io.balsa.kv.store.model.Operation;
import io.balsa.kv.store.model.Operation.DeleteRange;
import io.balsa.kv.store.model.Operation.Put;
import io.balsa.kv.store.model.Operation.Txn;
import io.balsa.kv.store.model.RangeQuery;

import java.util.ArrayList;
import java.util.List;
import java.util.TreeSet;
import java.util.function.UnaryOperator;

/// Finds conflicts in a branch of a transaction: keys that are put twice, or put and deleted.
final class KeyConflicts {
    private final TreeSet<Bytes> puts = new TreeSet<>();
    private final List<KeyRange> deletes = new ArrayList<>();

    /// A delete is compared with the puts that were added before it, so both orders are tried.
    private final UnaryOperator<List<Operation>> order;

    private KeyConflicts(UnaryOperator<List<Operation>> order) {
        this.order = order;
    }

    /// Whether any path through `branch` puts a key twice, or both puts and deletes it. Two deletes
    /// do not conflict, nor do the two branches of one transaction, since only one is executed.
    static boolean conflicts(List<Operation> branch) {
        var isTrivial =
                branch.isEmpty() || (branch.size() == 1 && !(branch.getFirst() instanceof Txn));
        return !isTrivial
                && !(new KeyConflicts(same -> same).addAll(branch)
                        && new KeyConflicts(List::reversed).addAll(branch));
    }

    /// Returns false if an operation conflicts.
    private boolean addAll(List<Operation> branch) {
        for (var operation : order.apply(branch)) {
            if (!add(operation)) {
                return false;
            }
        }
        return true;
    }

    private boolean add(Operation operation) {
        return switch (operation) {
            case Put put -> puts.add(put.key());
            case DeleteRange delete -> !putsInto(delete.keys()) && deletes.add(delete.keys());
            case Txn txn -> addEither(txn);
            case RangeQuery _ -> true;
        };
    }

    private boolean addEither(Txn txn) {
        var either = new KeyConflicts(order);
        var or = new KeyConflicts(order);
        if (!either.addAll(txn.success()) || !or.addAll(txn.failure())) {
            return false;
        }
        either.puts.addAll(or.puts);
        either.deletes.addAll(or.deletes);
        if (either.deletes.stream().anyMatch(this::putsInto)
                || either.puts.stream().anyMatch(puts::contains)) {
            return false;
        }
        puts.addAll(either.puts);
        deletes.addAll(either.deletes);
        return true;
    }

    private boolean putsInto(KeyRange range) {
        var first = puts.ceiling(range.key());
        return first != null && range.contains(first);
    }
}

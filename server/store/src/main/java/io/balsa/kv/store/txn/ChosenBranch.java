package io.balsa.kv.store.txn;

import io.balsa.kv.store.model.Bytes;
import io.balsa.kv.store.model.Compare;
import io.balsa.kv.store.model.Compare.Attribute;
import io.balsa.kv.store.model.Compare.OfNumber;
import io.balsa.kv.store.model.Compare.OfValue;
import io.balsa.kv.store.model.KeyValue;
import io.balsa.kv.store.model.Operation;
import io.balsa.kv.store.model.Operation.Txn;
import io.balsa.kv.store.mvcc.WorkBudget;
import io.balsa.kv.store.storage.OrderedKeyValues;

import java.util.ArrayList;
import java.util.List;

/// The branches that a transaction takes, chosen before it writes anything.
///
/// @param inner the branches of the nested transactions among `operations`, in order
record ChosenBranch(boolean succeeded, List<Operation> operations, List<ChosenBranch> inner) {
    /// Comparing this many value bytes costs as much as visiting one key.
    static final int KEY_BYTES = 256;

    private static final KeyValue ABSENT = new KeyValue(Bytes.EMPTY, Bytes.EMPTY, 0, 0, 0);

    /// The result is undefined if `budget` is exhausted.
    static ChosenBranch of(Txn txn, OrderedKeyValues keyValues, WorkBudget budget) {
        var succeeded =
                txn.compares().stream().allMatch(compare -> holds(compare, keyValues, budget));
        var operations = succeeded ? txn.success() : txn.failure();
        var inner = new ArrayList<ChosenBranch>();
        for (var operation : operations) {
            if (operation instanceof Txn nested) {
                inner.add(of(nested, keyValues, budget));
            }
        }
        return new ChosenBranch(succeeded, operations, inner);
    }

    /// The operations to execute, with nested transactions flattened.
    List<Operation> path() {
        var path = new ArrayList<Operation>();
        var ahead = inner.iterator();
        for (var operation : operations) {
            if (operation instanceof Txn) {
                path.addAll(ahead.next().path());
            } else {
                path.add(operation);
            }
        }
        return path;
    }

    /// The worst-case cost of evaluating a compare, in keys.
    static long cost(Compare compare, OrderedKeyValues keyValues) {
        var count = keyValues.count(compare.keys());
        return 1
                + count
                + RangeExecution.bytesToLoad(keyValues, compare.keys(), count) / KEY_BYTES
                + switch (compare) {
                    case OfNumber _ -> 0;
                    case OfValue(var keys, _, var operand) ->
                            Math.min(keyValues.bytes(keys), count * operand.size()) / KEY_BYTES;
                };
    }

    private static boolean holds(Compare compare, OrderedKeyValues keyValues, WorkBudget budget) {
        var visitor = new CompareVisitor(compare, budget);
        keyValues.scan(compare.keys(), visitor);
        return budget.chargeKeys(1) && visitor.passed();
    }

    /// The cost of comparing one key-value, in keys.
    private static long cost(Compare compare, KeyValue keyValue) {
        return switch (compare) {
            case OfNumber _ -> 1;
            case OfValue(_, _, var operand) ->
                    1 + Math.min(keyValue.value().size(), operand.size()) / KEY_BYTES;
        };
    }

    private static boolean holds(Compare compare, KeyValue keyValue) {
        return switch (compare) {
            case OfNumber(_, var attribute, var relation, var operand) ->
                    relation.holds(Long.compare(number(keyValue, attribute), operand));
            case OfValue(_, var relation, var operand) ->
                    relation.holds(keyValue.value().compareTo(operand));
        };
    }

    private static long number(KeyValue keyValue, Attribute attribute) {
        return switch (attribute) {
            case VERSION -> keyValue.version();
            case CREATE_REVISION -> keyValue.createRevision();
            case MOD_REVISION -> keyValue.modRevision();
            case LEASE -> keyValue.lease();
        };
    }

    /// Searches for a key that fails the compare.
    private static final class CompareVisitor implements OrderedKeyValues.Visitor {
        private final Compare compare;
        private final WorkBudget budget;
        private boolean sawKeys;
        private boolean allHold = true;

        CompareVisitor(Compare compare, WorkBudget budget) {
            this.compare = compare;
            this.budget = budget;
        }

        boolean passed() {
            return sawKeys ? allHold : compare instanceof OfNumber && holds(compare, ABSENT);
        }

        @Override
        public boolean visit(KeyValue keyValue) {
            sawKeys = true;
            allHold =
                    budget.chargeKeys(Math.max(cost(compare, keyValue), WorkBudget.cost(keyValue)))
                            && holds(compare, keyValue);
            return allHold;
        }
    }
}

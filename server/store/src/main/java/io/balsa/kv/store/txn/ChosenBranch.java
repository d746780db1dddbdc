package io.balsa.kv.store.txn;

import io.balsa.kv.store.index.OrderedKeyValues;
import io.balsa.kv.store.model.Bytes;
import io.balsa.kv.store.model.Compare;
import io.balsa.kv.store.model.Compare.Attribute;
import io.balsa.kv.store.model.Compare.OfNumber;
import io.balsa.kv.store.model.Compare.OfValue;
import io.balsa.kv.store.model.KeyValue;
import io.balsa.kv.store.model.Operation;
import io.balsa.kv.store.model.Operation.Txn;
import io.balsa.kv.store.mvcc.WorkBudget;
import io.balsa.kv.store.txn.RangeExecution.NeededValues;

import java.util.ArrayList;
import java.util.List;

/// The branches that a transaction takes, chosen before it writes anything.
///
/// @param inner the branches of the nested transactions among `operations`, in order
record ChosenBranch(boolean succeeded, List<Operation> operations, List<ChosenBranch> inner) {
    /// Comparing this many value bytes costs as much as visiting one key.
    static final int KEY_BYTES = 256;

    /// Reading this many value bytes costs as much as visiting one key.
    static final int READ_BYTES = 1_024;

    private static final KeyValue ABSENT = new KeyValue(Bytes.EMPTY, Bytes.EMPTY, 0, 0, 0);

    /// The result is undefined if `budget` is exhausted.
    static ChosenBranch of(Txn txn, OrderedKeyValues keyValues, WorkBudget budget) {
        return of(txn, keyValues, budget, new ValuePrefixes());
    }

    private static ChosenBranch of(
            Txn txn, OrderedKeyValues keyValues, WorkBudget budget, ValuePrefixes values) {
        var succeeded =
                txn.compares().stream()
                        .allMatch(compare -> holds(compare, keyValues, budget, values));
        var operations = succeeded ? txn.success() : txn.failure();
        var inner = new ArrayList<ChosenBranch>();
        for (var operation : operations) {
            if (operation instanceof Txn nested) {
                inner.add(of(nested, keyValues, budget, values));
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
                + switch (compare) {
                    case OfNumber _ -> 0;
                    case OfValue(var keys, _, var operand) ->
                            Math.min(keyValues.bytes(keys), count * operand.size()) / KEY_BYTES
                                    + keyValues.bytes(keys) / READ_BYTES;
                };
    }

    private static boolean holds(
            Compare compare, OrderedKeyValues keyValues, WorkBudget budget, ValuePrefixes values) {
        var visitor = new CompareVisitor(compare, budget, values);
        keyValues.scan(compare.keys(), visitor);
        return budget.chargeKeys(1) && visitor.passed();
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
        private final ValuePrefixes values;
        private boolean sawKeys;
        private boolean allHold = true;

        CompareVisitor(Compare compare, WorkBudget budget, ValuePrefixes values) {
            this.compare = compare;
            this.budget = budget;
            this.values = values;
        }

        boolean passed() {
            return sawKeys ? allHold : compare instanceof OfNumber && holds(ABSENT);
        }

        @Override
        public boolean visit(KeyValue keyValue) {
            sawKeys = true;
            allHold = budget.chargeKeys(1) && holds(keyValue);
            return allHold;
        }

        private boolean holds(KeyValue keyValue) {
            return switch (compare) {
                case OfNumber(_, var attribute, var relation, var operand) ->
                        relation.holds(Long.compare(number(keyValue, attribute), operand));
                case OfValue(_, var relation, var operand) -> holds(keyValue, relation, operand);
            };
        }

        private boolean holds(KeyValue keyValue, Compare.Relation relation, Bytes operand) {
            NeededValues.checkNotLost(keyValue);
            var size = keyValue.valueSize();
            var isEquality =
                    relation == Compare.Relation.EQUAL || relation == Compare.Relation.NOT_EQUAL;
            if (isEquality && size != operand.size()) {
                return relation == Compare.Relation.NOT_EQUAL;
            }
            var read = values.mayRead(keyValue, operand) ? size / READ_BYTES : 0;
            return budget.chargeKeys(Math.max(read, Math.min(size, operand.size()) / KEY_BYTES))
                    && relation.holds(values.compare(keyValue, operand));
        }
    }
}

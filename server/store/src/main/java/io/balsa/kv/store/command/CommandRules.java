package io.balsa.kv.store.command;

import io.balsa.kv.store.model.Bytes;
import io.balsa.kv.store.model.KeyRange;
import io.balsa.kv.store.model.Operation;
import io.balsa.kv.store.model.Operation.DeleteRange;
import io.balsa.kv.store.model.Operation.Put;
import io.balsa.kv.store.model.Operation.Txn;
import io.balsa.kv.store.model.Problem;
import io.balsa.kv.store.model.RangeQuery;
import io.balsa.kv.store.model.SessionSerial;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;

/// Validation rules that do not depend on the state. They are checked before a command is proposed
/// and again when it is applied, so a command that violates them is never executed.
public final class CommandRules {
    private CommandRules() {}

    /// Why an operation is invalid, or null.
    ///
    /// @param operationsMax compares, and operations per branch, of a transaction
    public static @Nullable Problem problem(Operation operation, int operationsMax) {
        return switch (operation) {
            case Put put -> keyProblem(put.key());
            case DeleteRange delete -> keyProblem(delete.keys().key());
            case RangeQuery query -> keyProblem(query.keys().key());
            case Txn txn -> {
                var problem = txnProblem(txn, operationsMax, 1);
                yield problem == null && conflicts(txn) ? Problem.DUPLICATE_KEY : problem;
            }
        };
    }

    /// Number of all compares and operations, including those of nested transactions.
    public static long parts(Operation operation) {
        return operation instanceof Txn(var compares, var success, var failure)
                ? 1 + compares.size() + parts(success) + parts(failure)
                : 1;
    }

    private static long parts(List<Operation> branch) {
        var parts = 0L;
        for (var operation : branch) {
            parts += parts(operation);
        }
        return parts;
    }

    /// Why a session name or serial is invalid, or null.
    public static @Nullable Problem problem(SessionSerial sessionSerial) {
        var size = sessionSerial.session().size();
        // The floor of a session must be able to rise above every serial.
        var isInRange = sessionSerial.serial() >= 0 && sessionSerial.serial() < Long.MAX_VALUE;
        return size == 0 || size > SessionSerial.SESSION_BYTES_MAX || !isInRange
                ? Problem.BAD_SESSION
                : null;
    }

    private static @Nullable Problem keyProblem(Bytes key) {
        return key.isEmpty() ? Problem.KEY_NOT_PROVIDED : null;
    }

    private static @Nullable Problem txnProblem(Txn txn, int operationsMax, int depth) {
        if (depth > Txn.DEPTH_MAX) {
            return Problem.TOO_DEEP;
        }
        var operations = Math.max(txn.success().size(), txn.failure().size());
        var most = Math.max(operations, txn.compares().size());
        if (most > operationsMax) {
            return Problem.TOO_MANY_OPERATIONS;
        }
        for (var compare : txn.compares()) {
            if (compare.keys().key().isEmpty()) {
                return Problem.KEY_NOT_PROVIDED;
            }
        }
        var problem = branchProblem(txn.success(), operationsMax - most, depth);
        return problem == null
                ? branchProblem(txn.failure(), operationsMax - most, depth)
                : problem;
    }

    private static @Nullable Problem branchProblem(
            List<Operation> branch, int operationsMax, int depth) {
        for (var operation : branch) {
            var problem =
                    operation instanceof Txn inner
                            ? txnProblem(inner, operationsMax, depth + 1)
                            : problem(operation, operationsMax);
            if (problem != null) {
                return problem;
            }
        }
        return null;
    }

    private static boolean conflicts(Txn txn) {
        return KeyConflicts.conflicts(txn.success()) || KeyConflicts.conflicts(txn.failure());
    }

    /// Finds conflicts in a branch of a transaction: keys that are put twice, or put and deleted.
    static final class KeyConflicts {
        /// Whether each put needs its key to exist.
        private final TreeMap<Bytes, Boolean> puts = new TreeMap<>();

        private final List<KeyRange> deletes = new ArrayList<>();

        /// A delete is compared with the puts that were added before it, so both orders are tried.
        private final boolean isReversed;

        private KeyConflicts(boolean isReversed) {
            this.isReversed = isReversed;
        }

        /// Whether any path through `branch` puts a key twice, or both puts and deletes it. Two
        /// deletes do not conflict, nor do the two branches of one transaction, since only one is
        /// executed.
        static boolean conflicts(List<Operation> branch) {
            var isTrivial =
                    branch.isEmpty() || (branch.size() == 1 && !(branch.getFirst() instanceof Txn));
            return !isTrivial
                    && !(new KeyConflicts(false).addAll(branch)
                            && new KeyConflicts(true).addAll(branch));
        }

        /// Returns false if an operation conflicts.
        private boolean addAll(List<Operation> branch) {
            for (var operation : isReversed ? branch.reversed() : branch) {
                if (!add(operation)) {
                    return false;
                }
            }
            return true;
        }

        private boolean add(Operation operation) {
            return switch (operation) {
                case Put put -> puts.put(put.key(), put.requiresKey()) == null;
                case DeleteRange delete -> !putsInto(delete.keys()) && deletes.add(delete.keys());
                case Txn txn -> addEither(txn);
                case RangeQuery _ -> true;
            };
        }

        private boolean addEither(Txn txn) {
            var either = new KeyConflicts(isReversed);
            var or = new KeyConflicts(isReversed);
            if (!either.addAll(txn.success()) || !or.addAll(txn.failure())) {
                return false;
            }
            or.puts.forEach((key, needs) -> either.puts.merge(key, needs, Boolean::logicalOr));
            either.deletes.addAll(or.deletes);
            if (either.deletes.stream().anyMatch(this::putsInto)
                    || either.puts.keySet().stream().anyMatch(puts::containsKey)) {
                return false;
            }
            puts.putAll(either.puts);
            deletes.addAll(either.deletes);
            return true;
        }

        private boolean putsInto(KeyRange range) {
            // As in etcd, a transaction may delete all keys from some key on, and then put new
            // ones.
            if (isReversed && range.isUnbounded()) {
                return puts.tailMap(range.key()).containsValue(true);
            }
            var first = puts.ceilingKey(range.key());
            return first != null && range.contains(first);
        }
    }
}

package io.balsa.scenarios.chaos;

import io.balsa.client.CallFailure;
import io.balsa.raft.testkit.history.History;
import io.balsa.raft.testkit.history.LinearizabilityChecker;
import io.balsa.raft.testkit.history.RecordedOperation;
import io.balsa.raft.testkit.history.Register;
import io.balsa.raft.testkit.history.Register.Action;
import io.balsa.raft.testkit.history.Register.Result;
import io.balsa.raft.testkit.history.Verdict;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.Callable;

/// The clients' requests and their results. Thread-safe.
///
/// There are two kinds of keys. Registers are overwritten repeatedly. Receipts are written once,
/// with a value derived from the key.
final class ClientHistory {
    private static final long STEPS_MAX = 20_000_000;

    /// A register is retired after this many operations, or `OPEN_MAX` writes with an unknown
    /// outcome. Each of those may have taken effect at any later time, which multiplies the orders
    /// that the checker must try; on a slow machine it would not reach a verdict.
    private static final int OPERATIONS_MAX = 200;

    private static final int OPEN_MAX = 4;

    private final History<Action, Result> registers = new History<>();
    private final Set<String> acknowledged = new TreeSet<>();
    private final Set<String> rejected = new TreeSet<>();
    private final Map<Integer, RegisterUse> uses = new HashMap<>();
    private int registersUsed;
    private int indeterminate;

    /// How much a register has been used.
    private static final class RegisterUse {
        final String key;
        int operations;
        int open;

        RegisterUse(String key) {
            this.key = key;
        }
    }

    /// Runs an operation on the current register of slot `number`, and records its result.
    ///
    /// @throws CallFailure as `call` does
    Result register(int client, int number, Action action, KeyedCall call) throws Exception {
        var use = use(number);
        try {
            return register(client, use.key, action, () -> call.call(use.key));
        } catch (CallFailure failure) {
            if (failure.mayHaveBeenApplied()) {
                recordOpen(use);
            }
            throw failure;
        }
    }

    /// An operation on the register `key`.
    interface KeyedCall {
        Result call(String key) throws Exception;
    }

    private synchronized RegisterUse use(int number) {
        var use = uses.get(number);
        if (use == null || use.operations == OPERATIONS_MAX || use.open >= OPEN_MAX) {
            use = new RegisterUse("register-%d-%d".formatted(number, registersUsed++));
            uses.put(number, use);
        }
        use.operations++;
        return use;
    }

    private synchronized void recordOpen(RegisterUse use) {
        use.open++;
    }

    /// Runs an operation on a register, and records its result. A failed operation is recorded as
    /// indeterminate, unless it certainly had no effect.
    ///
    /// @throws CallFailure as `call` does
    Result register(int client, String key, Action action, Callable<Result> call) throws Exception {
        var number = begin(client, key, action);
        try {
            var result = call.call();
            end(number, result);
            return result;
        } catch (CallFailure failure) {
            if (!failure.mayHaveBeenApplied()) {
                discard(number);
            }
            throw failure;
        }
    }

    /// Writes a receipt, and records the result.
    ///
    /// @throws CallFailure as `call` does
    void receipt(String key, Runnable call) {
        try {
            call.run();
            recordReceipt(acknowledged, key);
        } catch (CallFailure failure) {
            if (failure.mayHaveBeenApplied()) {
                recordIndeterminate();
            } else {
                recordReceipt(rejected, key);
            }
            throw failure;
        }
    }

    private synchronized int begin(int client, String key, Action action) {
        return registers.begin(client, key, action, System.nanoTime());
    }

    private synchronized void end(int number, Result result) {
        registers.end(number, result, System.nanoTime());
    }

    private synchronized void discard(int number) {
        registers.discard(number);
    }

    private synchronized void recordReceipt(Set<String> receipts, String key) {
        receipts.add(key);
    }

    private synchronized void recordIndeterminate() {
        indeterminate++;
    }

    /// The operations on all registers, in the order in which they began.
    synchronized List<RecordedOperation<Action, Result>> registerOperations() {
        return registers.operations();
    }

    /// All registers that were used.
    synchronized Set<String> keys() {
        var keys = new TreeSet<String>();
        registers.operations().forEach(operation -> keys.add(operation.key()));
        return keys;
    }

    /// The linearizability violations in the register history.
    synchronized List<String> registerViolations() {
        var checker = new LinearizabilityChecker<>(new Register(), STEPS_MAX);
        return switch (checker.check(registers.operations())) {
            case Verdict.Linearizable() -> List.of();
            case Verdict.NotLinearizable bad -> List.of(bad.toString());
            case Verdict.Undecided open -> List.of(open.toString());
        };
    }

    /// The lost and the unexpected receipts of a member.
    synchronized List<String> receiptViolations(int member, Set<String> present) {
        var violations = new ArrayList<String>();
        for (var key : acknowledged) {
            if (!present.contains(key)) {
                violations.add("member %d lacks %s, which was acknowledged".formatted(member, key));
            }
        }
        for (var key : rejected) {
            if (present.contains(key)) {
                violations.add("member %d has %s, which was rejected".formatted(member, key));
            }
        }
        return violations;
    }

    /// Counts of operations and results.
    synchronized String summary() {
        var operations = registers.operations();
        var open = operations.stream().filter(RecordedOperation::isOpen).count();
        return "%d operations on %d registers, of which %d indeterminate; %d receipts, %d"
                        .formatted(
                                operations.size(),
                                keys().size(),
                                open,
                                acknowledged.size() + rejected.size() + indeterminate,
                                acknowledged.size())
                + " acknowledged, %d rejected, %d indeterminate"
                        .formatted(rejected.size(), indeterminate);
    }
}

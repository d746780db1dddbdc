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

/// The requests of clients and their answers. Thread-safe.
///
/// There are two kinds of keys. Registers are written again and again. Receipts are written once,
/// each with a value that follows from its number.
final class ClientHistory {
    private static final long STEPS_MAX = 20_000_000;

    /// A new register takes the place of one with so many operations, or so many writes without an
    /// answer. Each of these may have happened at any time since, so that the more there are, the
    /// more orders the checker has to try: on a slow machine it would not come to a verdict.
    private static final int OPERATIONS_MAX = 200;

    private static final int OPEN_MAX = 4;

    private final History<Action, Result> registers = new History<>();
    private final Set<String> acknowledged = new TreeSet<>();
    private final Set<String> refused = new TreeSet<>();
    private final Map<Integer, RegisterUse> uses = new HashMap<>();
    private int registersUsed;
    private int doubtful;

    /// How much a register has been used.
    private static final class RegisterUse {
        final String key;
        int operations;
        int open;

        RegisterUse(String key) {
            this.key = key;
        }
    }

    /// Asks something of the register that `number` stands for at the moment, and notes what comes
    /// of it.
    ///
    /// @throws CallFailure as `call` does
    Result register(int client, int number, Action action, Question question) throws Exception {
        var use = use(number);
        try {
            return register(client, use.key, action, () -> question.ask(use.key));
        } catch (CallFailure failure) {
            if (failure.mayHaveHappened()) {
                noteOpen(use);
            }
            throw failure;
        }
    }

    /// Asks something of the register `key`.
    interface Question {
        Result ask(String key) throws Exception;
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

    private synchronized void noteOpen(RegisterUse use) {
        use.open++;
    }

    /// Runs an operation on a register, and records its result. If it fails, the operation may have
    /// happened or certainly did not.
    ///
    /// @throws CallFailure as `call` does
    Result register(int client, String key, Action action, Callable<Result> call) throws Exception {
        var number = begin(client, key, action);
        try {
            var answer = call.call();
            end(number, answer);
            return answer;
        } catch (CallFailure failure) {
            if (!failure.mayHaveHappened()) {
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
            note(acknowledged, key);
        } catch (CallFailure failure) {
            if (failure.mayHaveHappened()) {
                noteDoubt();
            } else {
                note(refused, key);
            }
            throw failure;
        }
    }

    private synchronized int begin(int client, String key, Action action) {
        return registers.begin(client, key, action, System.nanoTime());
    }

    private synchronized void end(int number, Result answer) {
        registers.end(number, answer, System.nanoTime());
    }

    private synchronized void discard(int number) {
        registers.discard(number);
    }

    private synchronized void note(Set<String> receipts, String key) {
        receipts.add(key);
    }

    private synchronized void noteDoubt() {
        doubtful++;
    }

    /// All registers that were used.
    synchronized Set<String> keys() {
        var keys = new TreeSet<String>();
        registers.operations().forEach(operation -> keys.add(operation.key()));
        return keys;
    }

    /// The answers of registers that are wrong.
    synchronized List<String> wrongAnswers() {
        var checker = new LinearizabilityChecker<>(new Register(), STEPS_MAX);
        return switch (checker.check(registers.operations())) {
            case Verdict.Linearizable() -> List.of();
            case Verdict.NotLinearizable bad -> List.of(bad.toString());
            case Verdict.Undecided open -> List.of(open.toString());
        };
    }

    /// The errors in the receipts of a member.
    synchronized List<String> wrongReceipts(int member, Set<String> present) {
        var wrong = new ArrayList<String>();
        for (var key : acknowledged) {
            if (!present.contains(key)) {
                wrong.add("member %d lacks %s, which was acknowledged".formatted(member, key));
            }
        }
        for (var key : refused) {
            if (present.contains(key)) {
                wrong.add("member %d has %s, which was not written".formatted(member, key));
            }
        }
        return wrong;
    }

    /// Counts of operations and results.
    synchronized String summary() {
        var operations = registers.operations();
        var open = operations.stream().filter(RecordedOperation::isOpen).count();
        return "%d operations on %d registers, of which %d without an answer; %d writes once, %d"
                        .formatted(
                                operations.size(),
                                keys().size(),
                                open,
                                acknowledged.size() + refused.size() + doubtful,
                                acknowledged.size())
                + " acknowledged, %d not done, %d may have been"
                        .formatted(refused.size(), doubtful);
    }
}

package io.balsa.raft.testkit.history;

import org.jspecify.annotations.Nullable;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/// Searches for an order that explains all completed operations on one object. It is a depth-first
/// search that places one operation per level. Three rules prune it without losing a solution:
///
/// - The rest of the search depends only on the placed operations, the state, and what is [Owed].
///   So the same combination is not tried twice (Lowe).
/// - A read that fits now is placed now, because it would not change anything later.
/// - An open operation is placed only directly before one that needs it ([Owed]). Otherwise it
///   could be moved later, or left out.
final class LinearizationSearch<S, I, O> {
    private final SequentialModel<S, I, O> model;
    private final List<RecordedOperation<I, O>> operations;
    private final long stepsMax;

    private final BitSet placed = new BitSet();
    private final Set<Tried<S>> tried = new HashSet<>();
    private final Deque<Level<S>> levels = new ArrayDeque<>();
    private S state;
    private @Nullable Owed<S> owed;
    private int unexplained;
    private int fewestUnexplained;
    private long steps;

    /// The open operation `number` was just placed, and `before` is the state before it. The next
    /// operation must need it.
    private record Owed<S>(int number, S before) {}

    private record Tried<S>(BitSet placed, S state, @Nullable Owed<S> owed) {}

    /// One level of the search: its beginning, and the operations that can be placed there.
    private static final class Level<S> {
        final S before;
        final @Nullable Owed<S> owedBefore;
        final int[] candidates;
        int next;

        Level(S before, @Nullable Owed<S> owedBefore, int[] candidates) {
            this.before = before;
            this.owedBefore = owedBefore;
            this.candidates = candidates;
        }
    }

    LinearizationSearch(
            SequentialModel<S, I, O> model,
            List<RecordedOperation<I, O>> operations,
            long stepsMax) {
        this.model = model;
        this.operations = new ArrayList<>(operations);
        this.operations.sort(Comparator.comparingLong(RecordedOperation::invokedNanos));
        this.stepsMax = stepsMax;
        this.state = model.initial();
        this.unexplained = (int) operations.stream().filter(each -> !each.isOpen()).count();
        this.fewestUnexplained = unexplained;
    }

    Verdict verdict(String key) {
        var completed = unexplained;
        levels.push(new Level<>(state, null, candidates()));
        while (unexplained > 0 && !levels.isEmpty()) {
            var level = levels.element();
            if (level.next == level.candidates.length) {
                levels.pop();
                backtrack();
            } else if (steps++ == stepsMax) {
                return new Verdict.Undecided(key, stepsMax);
            } else {
                tryToPlace(level.candidates[level.next++]);
            }
        }
        return unexplained == 0
                ? new Verdict.Linearizable()
                : new Verdict.NotLinearizable(key, completed - fewestUnexplained, operations);
    }

    private void tryToPlace(int number) {
        var operation = operations.get(number);
        var step = model.step(state, operation.input());
        if (!explains(step, operation) || !isNeeded(operation, step)) {
            return;
        }
        var owedNext = operation.isOpen() ? new Owed<>(number, state) : null;
        placed.set(number);
        if (!tried.add(new Tried<>((BitSet) placed.clone(), step.state(), owedNext))) {
            placed.clear(number);
            return;
        }
        state = step.state();
        owed = owedNext;
        unexplained -= operation.isOpen() ? 0 : 1;
        fewestUnexplained = Math.min(fewestUnexplained, unexplained);
        levels.push(new Level<>(state, owed, candidates()));
    }

    /// Whether `operation` can be placed with this result. An open one can only if it changes the
    /// state.
    private boolean explains(SequentialModel.Step<S, O> step, RecordedOperation<I, O> operation) {
        return operation.isOpen()
                ? !step.state().equals(state)
                : step.output().equals(operation.output());
    }

    /// Whether `operation`, with the result `with`, needs the open operation that was placed
    /// directly before it, if any.
    private boolean isNeeded(RecordedOperation<I, O> operation, SequentialModel.Step<S, O> with) {
        if (owed == null) {
            return true;
        }
        var without = model.step(owed.before, operation.input());
        if (!operation.isOpen() && !without.output().equals(operation.output())) {
            return true;
        }
        if (without.state().equals(with.state())) {
            return false;
        }
        var openOne = operations.get(owed.number).input();
        return operation.isOpen()
                || !model.step(without.state(), openOne).state().equals(with.state());
    }

    /// Undoes the last placed operation.
    private void backtrack() {
        var level = levels.peek();
        if (level != null) {
            var number = level.candidates[level.next - 1];
            placed.clear(number);
            unexplained += operations.get(number).isOpen() ? 0 : 1;
            state = level.before;
            owed = level.owedBefore;
        }
    }

    /// The operations that can be placed next: those that began before any other unplaced one
    /// ended. The one that ended first comes first. Open ones come last, since few are needed.
    private int[] candidates() {
        var firstReturn = RecordedOperation.NEVER;
        var candidates = new ArrayList<Integer>();
        for (var number = placed.nextClearBit(0);
                number < operations.size();
                number = placed.nextClearBit(number + 1)) {
            var operation = operations.get(number);
            if (operation.invokedNanos() > firstReturn) {
                break;
            }
            if (isFittingRead(operation)) {
                return new int[] {number};
            }
            firstReturn = Math.min(firstReturn, operation.returnedNanos());
            candidates.add(number);
        }
        return candidates.stream()
                .sorted(Comparator.comparingLong(number -> operations.get(number).returnedNanos()))
                .mapToInt(Integer::intValue)
                .toArray();
    }

    private boolean isFittingRead(RecordedOperation<I, O> operation) {
        var output = operation.output();
        return output != null
                && model.isRead(operation.input(), output)
                && model.step(state, operation.input()).output().equals(output);
    }
}

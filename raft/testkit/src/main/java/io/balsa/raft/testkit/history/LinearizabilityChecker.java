package io.balsa.raft.testkit.history;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;

/// Decides whether a history is linearizable: whether each operation can be assigned an instant
/// between its invocation and its response, such that all results are correct if the operations
/// execute sequentially at these instants (Herlihy and Wing).
///
/// The algorithm is that of Wing and Gong, with Lowe's memoization of visited states. A history is
/// linearizable if its subhistory for each key is (Herlihy and Wing's locality theorem), so each
/// key is checked separately. An open operation may take effect at any time after its invocation,
/// or never.
public final class LinearizabilityChecker<S, I, O> {
    private final SequentialModel<S, I, O> model;
    private final long stepsMax;

    /// A checker that gives up on a key after `stepsMax` steps. The problem is NP-complete, so a
    /// history with very many open operations may take too long.
    public LinearizabilityChecker(SequentialModel<S, I, O> model, long stepsMax) {
        this.model = model;
        this.stepsMax = stepsMax;
    }

    /// The verdict for all keys: the first bad one, if any.
    public Verdict check(List<RecordedOperation<I, O>> operations) {
        var byKey = new LinkedHashMap<String, List<RecordedOperation<I, O>>>();
        for (var operation : operations) {
            byKey.computeIfAbsent(operation.key(), unused -> new ArrayList<>()).add(operation);
        }
        for (var ofOneKey : byKey.entrySet()) {
            var search = new LinearizationSearch<>(model, ofOneKey.getValue(), stepsMax);
            var verdict = search.verdict(ofOneKey.getKey());
            if (!(verdict instanceof Verdict.Linearizable)) {
                return verdict;
            }
        }
        return new Verdict.Linearizable();
    }
}

package io.balsa.raft.testkit.property;

import io.balsa.raft.RaftState;
import io.balsa.raft.model.MemberId;
import io.balsa.raft.spi.Entry;
import io.balsa.raft.spi.RecoveredLog;
import io.balsa.raft.testkit.checker.Property;
import io.balsa.raft.testkit.checker.Violation;

import java.util.HashMap;
import java.util.List;
import java.util.Map;

/// While a member runs, its term, commit index and applied index never decrease. The applied index
/// is at most the commit index, which is at most the last entry (Figure 2, "increases
/// monotonically").
public final class StateIsMonotonic implements Property {
    private final Map<MemberId, RaftState> latest = new HashMap<>();

    @Override
    public void onStarted(MemberId member, RecoveredLog recovery, List<Entry> entries) {
        latest.remove(member);
    }

    @Override
    public void onState(RaftState state) {
        var before = latest.put(state.member(), state);
        var isForward =
                state.commitIndex() <= state.lastEntry().index()
                        && state.appliedIndex() <= state.commitIndex()
                        && (before == null
                                || (before.term() <= state.term()
                                        && before.commitIndex() <= state.commitIndex()
                                        && before.appliedIndex() <= state.appliedIndex()));
        if (!isForward) {
            throw new Violation(getClass(), "%s after %s".formatted(state, before));
        }
    }
}

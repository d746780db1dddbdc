package io.balsa.raft.testkit.property;

import io.balsa.raft.RaftState;
import io.balsa.raft.core.Message;
import io.balsa.raft.model.MemberId;
import io.balsa.raft.model.Role;
import io.balsa.raft.testkit.checker.Property;
import io.balsa.raft.testkit.checker.Violation;

import java.util.HashMap;
import java.util.Map;

/// At most one leader can be elected in a given term (§5.2; TLA+ `ElectionSafety`).
public final class ElectionSafety implements Property {
    private final Map<Long, MemberId> leaders = new HashMap<>();

    @Override
    public void onSent(MemberId from, MemberId to, Message message) {
        switch (message) {
            case Message.AppendEntries unused -> lead(from, message.term());
            case Message.Heartbeat unused -> lead(from, message.term());
            case Message.CommitNotice unused -> lead(from, message.term());
            case Message.ReadIndex unused -> lead(from, message.term());
            case Message.TimeoutNow unused -> lead(from, message.term());
            case Message.Isolate unused -> lead(from, message.term());
            case Message.Readmit unused -> lead(from, message.term());
            case Message.Proven unused -> lead(from, message.term());
            case Message.RequestPreVote unused -> {}
            case Message.PreVote unused -> {}
            case Message.RequestVote unused -> {}
            case Message.Vote unused -> {}
            case Message.Appended unused -> {}
            case Message.Buffered unused -> {}
            case Message.Conflict unused -> {}
            case Message.HeartbeatResponse unused -> {}
            case Message.RequestReadIndex unused -> {}
            case Message.Removed unused -> {}
            case Message.Isolated unused -> {}
        }
    }

    @Override
    public void onState(RaftState state) {
        if (state.role() instanceof Role.Leader) {
            lead(state.member(), state.term());
        }
    }

    private void lead(MemberId member, long term) {
        var earlier = leaders.putIfAbsent(term, member);
        if (earlier != null && !earlier.equals(member)) {
            throw new Violation(
                    getClass(), "%s and %s lead in term %d".formatted(earlier, member, term));
        }
    }
}

package io.balsa.raft.testkit.property;

import io.balsa.raft.core.Message;
import io.balsa.raft.model.MemberId;
import io.balsa.raft.testkit.checker.GroupLogs;
import io.balsa.raft.testkit.checker.Property;
import io.balsa.raft.testkit.checker.Violation;

/// Votes and acknowledgements are on a member's disk before it sends them (Figure 2, "updated on
/// stable storage before responding to RPCs"). A local property: its violation leads to lost votes
/// and entries.
public final class PromisesAreDurable implements Property {
    private final GroupLogs groupLogs;

    public PromisesAreDurable(GroupLogs groupLogs) {
        this.groupLogs = groupLogs;
    }

    @Override
    public void onSent(MemberId from, MemberId to, Message message) {
        switch (message) {
            case Message.Vote vote when vote.granted() -> checkVote(from, to, vote.term());
            case Message.Acknowledgement response -> checkLog(from, response);
            case Message.Vote unused -> {}
            case Message.RequestPreVote unused -> {}
            case Message.PreVote unused -> {}
            case Message.RequestVote unused -> {}
            case Message.AppendEntries unused -> {}
            case Message.Buffered unused -> {}
            case Message.Conflict unused -> {}
            case Message.Heartbeat unused -> {}
            case Message.CommitNotice unused -> {}
            case Message.RequestReadIndex unused -> {}
            case Message.ReadIndex unused -> {}
            case Message.TimeoutNow unused -> {}
            case Message.Removed unused -> {}
            case Message.Isolate unused -> {}
            case Message.Isolated unused -> {}
            case Message.Readmit unused -> {}
            case Message.Proven unused -> {}
        }
    }

    private void checkVote(MemberId voter, MemberId candidate, long term) {
        var ballot = groupLogs.of(voter).ballotOnDisk();
        var isKept = ballot.term() == term && candidate.equals(ballot.votedFor());
        if (!isKept && ballot.term() <= term) {
            throw new Violation(
                    getClass(),
                    "%s grants %s its vote in term %d with the ballot %s on its disk"
                            .formatted(voter, candidate, term, ballot));
        }
    }

    /// The acknowledged entry came from a leader of that term, so an entry of a later term is a
    /// different one.
    private void checkLog(MemberId member, Message.Acknowledgement response) {
        var onDisk = groupLogs.of(member).onDisk();
        if (response.matched() > onDisk.lastIndex()
                || onDisk.termAt(response.matched()) > response.term()) {
            throw new Violation(
                    getClass(),
                    "%s says in term %d that its log matches up to %d, and has the entries up to %s"
                                    .formatted(
                                            member,
                                            response.term(),
                                            response.matched(),
                                            onDisk.idAt(onDisk.lastIndex()))
                            + " on its disk");
        }
    }
}

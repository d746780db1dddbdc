package io.balsa.server.kernel.lifecycle;

import io.balsa.raft.model.Ballot;
import io.balsa.raft.model.EntryId;
import io.balsa.raft.model.MemberId;
import io.balsa.server.kernel.lifecycle.Decision.Resume;
import io.balsa.server.kernel.lifecycle.LocalState.Running;
import io.balsa.server.kernel.request.NotAMember;
import io.balsa.wire.v1.JoinResponse;

import java.util.Comparator;
import java.util.List;
import java.util.function.BinaryOperator;

/// The part of the [LifecycleRules] for a member whose directory is an older copy, as the
/// [Generations] show.
///
/// It may have acknowledged entries that it no longer has, and with its vote a member that lacks
/// them too could be elected. So it takes no part in elections until a leader has caught it up. If
/// there is none, it waits for all other voters, and supports only the longest of their logs.
record OlderCopyRules(Running member, Survey survey) {
    /// No log reaches it. Unlike [Ballot#UNKNOWN], it still holds after a leader has made contact.
    private static final EntryId NO_LOG = new EntryId(Ballot.TERM_MAX, Ballot.TERM_MAX);

    /// @param hasLeader whether the member follows one
    Resume restrict(Resume usual, boolean hasLeader) {
        if (!isOlderCopy() || usual.committed().equals(Ballot.UNKNOWN)) {
            return usual;
        }
        var silent = silentVoters();
        if (silent.isEmpty()) {
            var longest =
                    survey.peersOf(member.identity())
                            .map(other -> Survey.id(other.getLast()))
                            .reduce(
                                    usual.committed(),
                                    BinaryOperator.maxBy(Comparator.naturalOrder()));
            return new Resume(longest, usual.problem(), usual.isSeparate());
        }
        var problem =
                ("the data directory is an older copy, and may lack writes that this member has"
                                + " acknowledged. It does not vote until a leader has caught it up,"
                                + " or all voters respond: start the members %s. If they are lost,"
                                + " start the one with the highest last index with"
                                + " cluster.force_new")
                        .formatted(silent);
        return new Resume(NO_LOG, hasLeader ? usual.problem() : problem, usual.isSeparate());
    }

    private boolean isOlderCopy() {
        var own = member.description();
        return own.getGeneration() != Generations.NEW
                && own.getKnownGenerationsOrDefault(own.getMemberId(), 0) > own.getGeneration()
                && !NotAMember.hasNoData(member.state());
    }

    /// A member that is still starting, or is damaged, does not show the end of its log.
    private List<MemberId> silentVoters() {
        var self = member.identity();
        var responded =
                survey.peersOf(self)
                        .filter(JoinResponse::hasLast)
                        .map(JoinResponse::getMemberId)
                        .toList();
        return member.state().membership().voters().stream()
                .filter(id -> !id.equals(self.member()) && !responded.contains(id.value()))
                .toList();
    }
}

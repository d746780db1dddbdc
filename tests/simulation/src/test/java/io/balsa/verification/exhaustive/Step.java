package io.balsa.verification.exhaustive;

import io.balsa.raft.core.Event;

/// A step of one member.
sealed interface Step {
    /// A message arrives. It may arrive again later.
    record Receives(SentMessage sentMessage) implements Step {}

    /// The member has waited long enough for a leader, or for votes.
    record Campaigns() implements Step {}

    /// A leader has had no responses from a quorum for too long.
    record LosesItsQuorum() implements Step {}

    /// A leader's heartbeats are due.
    record SendsHeartbeats() implements Step {}

    /// A leader gets a request.
    record ReceivesRequest(Event request) implements Step {}

    /// The oldest unfinished write is finished.
    record FinishesAWrite() implements Step {}

    /// The member stops and starts again.
    ///
    /// @param found the number of the disk's content among the possible ones, see
    ///   [DiskImage#afterCrash]
    record Crashes(int found) implements Step {}
}

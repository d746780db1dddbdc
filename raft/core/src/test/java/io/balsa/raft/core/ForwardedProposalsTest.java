package io.balsa.raft.core;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.raft.model.EntryId;

import org.junit.jupiter.api.Test;

/// Checks how a leader treats proposals that other members forward.
class ForwardedProposalsTest {
    /// The same member led that earlier term as well, and may have accepted them already.
    @Test
    void areRejectedWhenTheyWereMeantForAnEarlierTerm() {
        var leader = LoneMember.leading(3, 1);

        leader.step(new Event.Proposed(5, 1, 10, 2));
        leader.step(new Event.Proposed(6, 1, 10, 3));

        assertThat(leader.done(Effect.Reject.class))
                .containsExactly(new Effect.Reject(5, new Rejection.NotLeader(LoneMember.SELF)));
        assertThat(leader.done(Effect.Accept.class))
                .containsExactly(new Effect.Accept(6, new EntryId(3, 3)));
    }
}

package io.balsa.raft.core;

import static io.balsa.raft.core.ExampleGroups.voters;
import static io.balsa.raft.core.LoneMember.SELF;
import static io.balsa.raft.core.LoneMember.TWO;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.raft.core.Message.Heartbeat;
import io.balsa.raft.model.Ballot;
import io.balsa.raft.model.ChangeRejection;
import io.balsa.raft.model.EntryId;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Checks what a member does with requests that it can neither serve nor forward.
class RequestsWithoutALeaderTest {
    private final LoneMember member = new LoneMember(new Ballot(2, null), 1);

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void rejectsProposalsAndReads(boolean isCandidate) {
        var reason = new Rejection.NotLeader(null);
        if (isCandidate) {
            member.campaign();
        }

        member.propose(1);
        member.step(new Event.ReadRequested(5, false));

        assertThat(member.done(Effect.Reject.class)).containsExactly(new Effect.Reject(7, reason));
        assertThat(member.done(Effect.RejectRead.class))
                .containsExactly(new Effect.RejectRead(5, reason));
    }

    @Test
    void doesNotForwardAProposalASecondTime() {
        member.receive(TWO, new Heartbeat(2, 0, 1));

        member.step(new Event.Proposed(7, 1, 10, 2));

        assertThat(member.done(Effect.Reject.class))
                .containsExactly(new Effect.Reject(7, new Rejection.NotLeader(TWO)));
    }

    @Test
    void doesNotBootstrapASecondTime() {
        assertThat(member.raft().bootstrapRejection(voters(SELF)))
                .isEqualTo(new ChangeRejection.GroupExists(new EntryId(1, 1)));
    }
}

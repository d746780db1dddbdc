package io.balsa.raft.core;

import static io.balsa.raft.core.ExampleGroups.at;
import static io.balsa.raft.core.ExampleGroups.change;
import static io.balsa.raft.core.LoneMember.THREE;
import static io.balsa.raft.core.LoneMember.TWO;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.raft.core.Message.Appended;
import io.balsa.raft.core.Message.TimeoutNow;
import io.balsa.raft.model.ChangeRejection;
import io.balsa.raft.model.MemberId;
import io.balsa.raft.model.MembershipChange;

import org.junit.jupiter.api.Test;

/// Checks which member a leader transfers leadership to after it has removed itself (Raft thesis
/// §4.2.2).
class RetiringLeaderTest {
    private final LoneMember leader = ExampleGroups.leader();

    private void commit(long index, MemberId... voters) {
        for (var voter : voters) {
            leader.receive(voter, new Appended(2, index, leader.now()));
        }
    }

    private boolean isTold(MemberId member) {
        return leader.sentTo(member).stream().anyMatch(TimeoutNow.class::isInstance);
    }

    @Test
    void isTheTargetChosenDuringItsRemoval() {
        change(leader, new MembershipChange.ReplaceVoters(at(TWO, THREE), false));
        leader.step(new Event.TransferRequested(6, THREE));

        commit(3, TWO, THREE);
        commit(4, TWO, THREE);

        assertThat(isTold(TWO)).isFalse();
        assertThat(isTold(THREE)).isTrue();
    }

    @Test
    void isAnotherOneWhenTheChosenOneIsRemovedWithIt() {
        change(leader, new MembershipChange.ReplaceVoters(at(TWO), false));
        leader.step(new Event.TransferRequested(6, THREE));

        commit(3, TWO);
        commit(4, TWO);

        assertThat(isTold(THREE)).isFalse();
        assertThat(isTold(TWO)).isTrue();
        assertThat(leader.done(Effect.RejectTransfer.class))
                .containsExactly(
                        new Effect.RejectTransfer(6, new ChangeRejection.NotAVoter(THREE)));
    }
}

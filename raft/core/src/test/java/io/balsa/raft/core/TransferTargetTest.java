package io.balsa.raft.core;

import static io.balsa.raft.core.ExampleGroups.leader;
import static io.balsa.raft.core.ExampleGroups.respond;
import static io.balsa.raft.core.LoneMember.THREE;
import static io.balsa.raft.core.LoneMember.TIMING;
import static io.balsa.raft.core.LoneMember.TWO;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.raft.core.Message.Heartbeat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Checks how a leadership transfer treats a target that lags behind, and what it leaves behind.
class TransferTargetTest {
    @ParameterizedTest
    @CsvSource({"1000, true", "1001, false"})
    void proposalsAreRejectedOnlyIfItHasNearlyCaughtUp(int lag, boolean isRejected) {
        var leader = leader();
        leader.propose(lag);
        respond(leader, TWO, 2 + lag);

        // In the same batch.
        leader.raft().step(leader.now(), new Event.TransferRequested(6, THREE));
        leader.propose(1);

        assertThat(leader.done(Effect.Reject.class)).hasSize(isRejected ? 1 : 0);
    }

    @Test
    void proposalsAreAcceptedWhileItIsUnreachable() {
        var leader = leader();
        leader.step(new Event.Unreachable(THREE));

        leader.step(new Event.TransferRequested(6, THREE));
        leader.propose(1);

        assertThat(leader.done(Effect.Accept.class)).hasSize(1);
    }

    @Test
    void aTransferThatTimedOutDoesNotSucceedLater() {
        var leader = leader();
        leader.step(new Event.TransferRequested(6, THREE));
        leader.pass(TIMING.electionMinNanos() - 1);
        respond(leader, TWO, 2);
        leader.pass(1);

        leader.receive(THREE, new Heartbeat(3, 2, 1));

        assertThat(leader.done(Effect.RejectTransfer.class)).hasSize(1);
        assertThat(leader.done(Effect.TransferDone.class)).isEmpty();
    }
}

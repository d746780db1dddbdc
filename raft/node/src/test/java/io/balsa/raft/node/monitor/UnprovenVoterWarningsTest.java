package io.balsa.raft.node.monitor;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.raft.core.DiskState;
import io.balsa.raft.core.FollowerProgress;
import io.balsa.raft.core.FollowerProgress.Phase;
import io.balsa.raft.core.MemberId;
import io.balsa.raft.core.Membership;
import io.balsa.raft.core.Message;
import io.balsa.raft.node.LocalGroup;

import org.junit.jupiter.api.Test;

import java.util.Map;
import java.util.TreeMap;

class UnprovenVoterWarningsTest {
    private static final long PATIENCE = 1_000;
    private static final MemberId TWO = MemberId.of(2);
    private static final FollowerProgress GOOD = progress(Phase.REPLICATING, 7, true);
    private static final FollowerProgress UNPROVEN = progress(Phase.REPLICATING, 7, false);

    private final LogLines lines = new LogLines();
    private final UnprovenVoterWarnings log =
            new UnprovenVoterWarnings(MemberId.of(1), PATIENCE, lines);
    private Membership membership = LocalGroup.voters(3);

    private static FollowerProgress progress(Phase phase, long heardAt, boolean counts) {
        return new FollowerProgress(5, phase, 0, 0, heardAt, counts, DiskState.WRITABLE);
    }

    private void poll(FollowerProgress two, long now) {
        log.onFollowers(membership, new TreeMap<>(Map.of(TWO, two)), now);
    }

    @Test
    void saysOncePerChangeWhomALeaderCannotCountOn() {
        poll(UNPROVEN, 0);
        poll(UNPROVEN, PATIENCE - 1);
        assertThat(lines.take()).isEmpty();
        poll(UNPROVEN, PATIENCE);
        poll(UNPROVEN, 2 * PATIENCE);
        assertThat(lines.take())
                .containsExactly(
                        "WARN member 1, the leader: member 2 does not count toward the quorum: its log was empty, and it must first receive all committed entries");

        poll(GOOD, 3 * PATIENCE);
        poll(GOOD, 4 * PATIENCE);
        assertThat(lines.take())
                .containsExactly(
                        "INFO member 1, the leader: member 2 counts toward the quorum again");
    }

    @Test
    void saysNothingOfWhatIsSoonOver() {
        poll(UNPROVEN, 0);
        poll(GOOD, PATIENCE);
        poll(UNPROVEN, PATIENCE + 1);
        poll(UNPROVEN, 2 * PATIENCE);

        assertThat(lines.take()).isEmpty();
    }

    @Test
    void tellsSilenceFromIsolation() {
        poll(progress(Phase.PROBING, Message.NO_STAMP, false), 0);
        poll(progress(Phase.PROBING, Message.NO_STAMP, false), PATIENCE);
        assertThat(lines.take()).singleElement().asString().endsWith("it has not responded yet");

        log.onNoLeader();
        poll(progress(Phase.ISOLATED, 7, false), 2 * PATIENCE);
        poll(progress(Phase.ISOLATED, 7, false), 3 * PATIENCE);
        assertThat(lines.take())
                .singleElement()
                .asString()
                .endsWith("it is isolated until an operator readmits it");
    }

    @Test
    void saysNothingOfMembersThatHaveNoVote() {
        membership = LocalGroup.voters(1);
        poll(UNPROVEN, 0);
        poll(UNPROVEN, PATIENCE);

        assertThat(lines.take()).isEmpty();
    }
}

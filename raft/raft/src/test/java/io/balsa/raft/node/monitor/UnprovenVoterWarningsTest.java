package io.balsa.raft.node.monitor;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.raft.core.Message;
import io.balsa.raft.model.DiskState;
import io.balsa.raft.model.FollowerProgress;
import io.balsa.raft.model.FollowerProgress.Phase;
import io.balsa.raft.model.MemberId;
import io.balsa.raft.model.Membership;
import io.balsa.raft.node.LocalGroup;
import io.balsa.raft.node.MemberLogger;
import io.balsa.raft.node.monitor.OperatorLog.UnprovenVoterWarnings;

import org.junit.jupiter.api.Test;

import java.util.Map;
import java.util.TreeMap;

class UnprovenVoterWarningsTest {
    private static final long TIMEOUT = 1_000;
    private static final MemberId TWO = MemberId.of(2);
    private static final FollowerProgress GOOD = progress(Phase.REPLICATING, 7, true);
    private static final FollowerProgress UNPROVEN = progress(Phase.REPLICATING, 7, false);

    private final LogLines lines = new LogLines();
    private final UnprovenVoterWarnings log =
            new UnprovenVoterWarnings(MemberId.of(1), TIMEOUT, MemberLogger.of(lines));
    private Membership membership = LocalGroup.voters(3);

    private static FollowerProgress progress(Phase phase, long heardAt, boolean counts) {
        return new FollowerProgress(5, phase, 0, 0, heardAt, counts, DiskState.WRITABLE, true, 100);
    }

    private void poll(FollowerProgress two, long now) {
        log.onFollowers(membership, new TreeMap<>(Map.of(TWO, two)), now);
    }

    @Test
    void warnsOncePerChangeAboutUnprovenVoters() {
        poll(UNPROVEN, 0);
        poll(UNPROVEN, TIMEOUT - 1);
        assertThat(lines.take()).isEmpty();
        poll(UNPROVEN, TIMEOUT);
        poll(UNPROVEN, 2 * TIMEOUT);
        assertThat(lines.take())
                .containsExactly(
                        "WARN member 1, the leader: member 2 does not count toward the"
                                + " quorum: its log was empty, and it must first receive"
                                + " all committed entries");

        poll(GOOD, 3 * TIMEOUT);
        poll(GOOD, 4 * TIMEOUT);
        assertThat(lines.take())
                .containsExactly(
                        "INFO member 1, the leader: member 2 counts toward the quorum again");
    }

    @Test
    void ignoresTransientStates() {
        poll(UNPROVEN, 0);
        poll(GOOD, TIMEOUT);
        poll(UNPROVEN, TIMEOUT + 1);
        poll(UNPROVEN, 2 * TIMEOUT);

        assertThat(lines.take()).isEmpty();
    }

    @Test
    void distinguishesUnresponsiveFromIsolated() {
        poll(progress(Phase.PROBING, Message.NO_STAMP, false), 0);
        poll(progress(Phase.PROBING, Message.NO_STAMP, false), TIMEOUT);
        assertThat(lines.take()).singleElement().asString().endsWith("it has not responded yet");

        log.onNoLeader();
        poll(progress(Phase.ISOLATED, 7, false), 2 * TIMEOUT);
        poll(progress(Phase.ISOLATED, 7, false), 3 * TIMEOUT);
        assertThat(lines.take())
                .singleElement()
                .asString()
                .endsWith("it is isolated, and must be replaced");
    }

    @Test
    void ignoresLearners() {
        membership = LocalGroup.voters(1);
        poll(UNPROVEN, 0);
        poll(UNPROVEN, TIMEOUT);

        assertThat(lines.take()).isEmpty();
    }
}

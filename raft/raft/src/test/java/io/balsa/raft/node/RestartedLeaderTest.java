package io.balsa.raft.node;

import static org.assertj.core.api.Assertions.assertThat;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.balsa.base.disk.FileDisk;
import io.balsa.raft.RaftException;
import io.balsa.raft.log.segment.SegmentedLog;
import io.balsa.raft.model.MemberId;
import io.balsa.raft.net.PeerMessage;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayList;

/// A leader that has restarted is still in its term, but has forgotten which forwarded requests it
/// has executed. It must not tell a sender that a second copy had no effect.
class RestartedLeaderTest {
    @TempDir private Path directory;

    private ManualClockGroup start() {
        return new ManualClockGroup(
                3,
                4,
                id -> {
                    try {
                        return SegmentedLog.open(
                                FileDisk.open(directory.resolve("" + id)), 1 << 16);
                    } catch (IOException failure) {
                        throw new UncheckedIOException(failure);
                    }
                });
    }

    @Test
    void doesNotRejectARetriedChangeThatItHasMade() {
        try (var group = start()) {
            group.lose(message -> message instanceof PeerMessage.ChangeResponse);
            var moved = group.node(2).membership().move(MemberId.of(3), "elsewhere");
            group.run();
            group.restart(1);
            group.lose(_ -> false);

            for (var i = 0; i < 40; i++) {
                group.pass(ManualClockGroup.TIMING.electionMaxNanos() / 10);
            }

            assertThat(group.node(2).state().membership().addresses()).containsValue("elsewhere");
            assertThat(moved.exceptionNow()).isInstanceOf(RaftException.OutcomeUnknown.class);
        }
    }

    @Test
    void doesNotRejectADuplicateOfAProposalThatItHasAppended() {
        try (var group = start()) {
            var sent = new ArrayList<PeerMessage>();
            group.lose(message ->
                    (message instanceof PeerMessage.Proposal && !sent.add(message))
                            || message instanceof PeerMessage.ProposalAccepted);
            var written = group.node(2).propose(UTF_8.encode("once"));
            group.run();
            group.restart(1);

            group.alter((_, _, message) ->
                    message instanceof PeerMessage.Proposal ? sent.getFirst() : message);
            var _ = group.node(2).propose(UTF_8.encode("replaced by the duplicate"));
            for (var i = 0; i < 4; i++) {
                group.pass(ManualClockGroup.TIMING.electionMaxNanos());
            }

            assertThat(written.exceptionNow())
                    .isInstanceOfSatisfying(
                            RaftException.class,
                            failure -> assertThat(failure.mayHaveBeenApplied()).isTrue());
        }
    }
}

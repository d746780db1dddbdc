package io.balsa.raft.node.loop;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.balsa.raft.core.Limits;
import io.balsa.raft.net.PeerMessage;
import io.balsa.raft.node.apply.PendingRequest;

import org.junit.jupiter.api.Test;

import java.nio.ByteBuffer;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;

class PendingProposalsTest {
    private static final Limits LIMITS = new Limits(3, 100, 1, 1, 1, 1);

    /// More would not fit into the message that forwards them.
    @Test
    void splitsCommandsIntoProposalsAtTheMessageLimits() {
        assertThat(proposals(40, 60, 1, 200, 1, 1, 1, 1)).containsExactly(2, 1, 1, 3, 1);
    }

    private static List<Integer> proposals(int... sizes) {
        var callers =
                IntStream.of(sizes)
                        .mapToObj(size ->
                                new PendingRequest.Command<Integer>(
                                        ByteBuffer.allocate(size), new CompletableFuture<>()))
                        .toList();
        return PendingProposals.split(callers, LIMITS).stream()
                .map(proposal -> proposal.callers().size())
                .toList();
    }

    @Test
    void acceptsNoProposalFromTheWireThatHasNoCommandsOrNoTerm() {
        assertThatThrownBy(() -> new PeerMessage.Proposal(1, 1, List.of()))
                .isInstanceOf(IllegalArgumentException.class);
        assertThatThrownBy(() -> new PeerMessage.Proposal(1, 0, List.of(ByteBuffer.allocate(1))))
                .isInstanceOf(IllegalArgumentException.class);
    }
}

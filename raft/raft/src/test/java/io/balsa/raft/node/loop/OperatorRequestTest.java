package io.balsa.raft.node.loop;

import static org.assertj.core.api.Assertions.assertThat;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.balsa.raft.metrics.RaftCounter;
import io.balsa.raft.model.MemberId;
import io.balsa.raft.net.PeerMessage;
import io.balsa.raft.node.LocalGroup;
import io.balsa.raft.node.ManualRuntime;
import io.balsa.raft.node.member.Node;
import io.balsa.raft.node.options.NodeLimits;

import org.junit.jupiter.api.Test;

import java.util.concurrent.atomic.AtomicInteger;

/// Checks that requests of operators reach a member whose inbox is full.
class OperatorRequestTest {
    private static final long LONG = 30_000_000_000L;
    private static final NodeLimits LIMITS =
            new NodeLimits(1_000, 1, 1_000, 10, 1_000, 2, 1_000, 1_000, Long.MAX_VALUE);

    private final ManualRuntime runtime = new ManualRuntime();

    @Test
    void aTriggerIsNotLost() {
        try (var group = LocalGroup.alone(runtime, LIMITS, 3)) {
            var node = group.node(1);
            runtime.run();
            fillInbox(node);
            node.trigger().elect(false);
            runtime.run();

            assertThat(node.counters().of(RaftCounter.ELECTIONS_STARTED)).isEqualTo(1);
        }
    }

    @Test
    void repeatedTriggersAreCoalesced() {
        try (var group = LocalGroup.alone(runtime, LIMITS, 3)) {
            var node = group.node(1);
            runtime.run();
            node.trigger().elect(false);
            node.trigger().elect(false);
            runtime.run();
            assertThat(node.counters().of(RaftCounter.ELECTIONS_STARTED)).isEqualTo(1);

            node.trigger().elect(false);
            runtime.run();
            assertThat(node.counters().of(RaftCounter.ELECTIONS_STARTED)).isEqualTo(2);
        }
    }

    @Test
    void aSwitchIsNotLostAndTheLatestCounts() {
        try (var group = LocalGroup.alone(runtime, LIMITS)) {
            var node = group.node(1);
            runtime.run();
            var added = node.membership().addLearner(MemberId.of(2), "nowhere", false);
            runtime.run();
            assertThat(added).isCompleted();
            assertThat(isShowingItself(group)).isTrue();

            fillInbox(node);
            node.switches().heartbeat(false);
            assertThat(isShowingItself(group)).isFalse();

            fillInbox(node);
            node.switches().heartbeat(true);
            node.switches().heartbeat(false);
            assertThat(isShowingItself(group)).isFalse();

            node.switches().heartbeat(true);
            assertThat(isShowingItself(group)).isTrue();
        }
    }

    private static void fillInbox(Node<?> node) {
        assertThat(node.submit(UTF_8.encode("a"))).isTrue();
        assertThat(node.submit(UTF_8.encode("b"))).isFalse();
    }

    /// Whether it sends heartbeats after the request has reached it.
    private boolean isShowingItself(LocalGroup group) {
        runtime.run();
        var heartbeats = new AtomicInteger();
        group.network()
                .listen(message -> {
                    if (message instanceof PeerMessage.Protocol) {
                        heartbeats.incrementAndGet();
                    }
                });
        runtime.pass(LONG);
        return heartbeats.get() > 0;
    }
}

package io.balsa.raft.node.read;

import static org.assertj.core.api.Assertions.assertThat;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.balsa.raft.RaftState;
import io.balsa.raft.model.Role;
import io.balsa.raft.node.LocalGroup;
import io.balsa.raft.node.ManualRuntime;
import io.balsa.raft.node.options.NodeLimits;

import org.junit.jupiter.api.Test;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;

class StateListenersTest {
    private final ManualRuntime runtime = new ManualRuntime();
    private final List<RaftState> seen = new ArrayList<>();

    @Test
    void deliversTheCurrentStateAndThenEveryLatestOne() {
        try (var group = LocalGroup.alone(runtime, NodeLimits.DEFAULT)) {
            var node = group.node(1);
            var subscription = node.watch(seen::add);
            runtime.run();
            assertThat(seen.getLast().role()).isInstanceOf(Role.Leader.class);

            var _ = node.propose(UTF_8.encode("x"));
            runtime.run();
            assertThat(seen.getLast().appliedIndex()).isEqualTo(3);
            assertThat(seen).doesNotHaveDuplicates();

            subscription.close();
            var count = seen.size();
            var _ = node.propose(UTF_8.encode("y"));
            runtime.run();
            assertThat(seen).hasSize(count);
        }
    }

    /// A busy member would pay for it with every entry.
    @Test
    void doesNotNotifyGroupListenersOfEntries() {
        try (var group = LocalGroup.alone(runtime, NodeLimits.DEFAULT)) {
            var node = group.node(1);
            node.listen(seen::add);
            runtime.run();
            assertThat(seen.getLast().role()).isInstanceOf(Role.Leader.class);
            assertThat(seen.getLast().membership().voters()).hasSize(1);

            var count = seen.size();
            var _ = node.propose(UTF_8.encode("x"));
            runtime.run();
            assertThat(node.state().appliedIndex()).isEqualTo(3);
            assertThat(seen).hasSize(count);
        }
    }

    @Test
    void skipsStatesForASlowListenerWithoutBlocking() {
        try (var group = LocalGroup.alone(runtime, NodeLimits.DEFAULT)) {
            var node = group.node(1);
            runtime.run();
            node.watch(seen::add);
            runtime.run();
            seen.clear();
            runtime.hold("watch");
            for (var i = 0; i < 100; i++) {
                var response = node.propose(UTF_8.encode("x"));
                runtime.run();
                assertThat(response).isCompleted();
            }
            runtime.release();
            runtime.run();

            assertThat(seen).extracting(RaftState::appliedIndex).containsExactly(102L);
        }
    }

    @Test
    void startsNoLaneUntilThereIsAListener() {
        try (var group = LocalGroup.alone(runtime, NodeLimits.DEFAULT)) {
            runtime.run();
            var lanes = runtime.lanes();
            group.node(1).watch(seen::add);
            group.node(1).watch(seen::add);

            assertThat(runtime.lanes()).isEqualTo(lanes + 1);
        }
    }

    @Test
    void continuesWhenAListenerFails() {
        try (var group = LocalGroup.alone(runtime, NodeLimits.DEFAULT)) {
            group.node(1)
                    .watch(_ -> {
                        throw new IllegalStateException("of the listener");
                    });
            group.node(1).watch(seen::add);
            runtime.run();

            assertThat(seen).isNotEmpty();
        }
    }

    @Test
    void theLastStateIsStoppedAndDoesNotLead() {
        try (var group = LocalGroup.alone(runtime, NodeLimits.DEFAULT)) {
            group.node(1).listen(seen::add);
            runtime.run();
            assertThat(seen.getLast().isLeader()).isTrue();

            group.node(1).close();

            assertThat(seen.getLast().isLeader()).isFalse();
            assertThat(seen.getLast().apply()).isEqualTo(RaftState.ApplyState.STOPPED);
        }
    }

    @Test
    void reportsLeaderChanges() throws Exception {
        try (var group = LocalGroup.of(3)) {
            var leader = group.leader();
            var follower = group.follower();
            var lost = new CompletableFuture<RaftState>();
            var next = new CompletableFuture<RaftState>();
            var old = leader.state().member();
            var deposed = new CompletableFuture<RaftState>();
            leader.listen(state -> {
                if (!state.isLeader()) {
                    deposed.complete(state);
                }
            });
            follower.listen(state -> {
                if (state.leader() == null) {
                    lost.complete(state);
                } else if (!old.equals(state.leader())) {
                    next.complete(state);
                }
            });
            group.network().cut(old);

            assertThat(deposed).succeedsWithin(LocalGroup.LONG);
            assertThat(next).succeedsWithin(LocalGroup.LONG);
            assertThat(next.join().term()).isGreaterThan(leader.state().term() - 1);
        }
    }
}

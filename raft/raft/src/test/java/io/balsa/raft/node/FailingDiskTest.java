package io.balsa.raft.node;

import static org.assertj.core.api.Assertions.assertThat;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;

import io.balsa.raft.model.DiskState;
import io.balsa.raft.model.MemberId;
import io.balsa.raft.model.Role;
import io.balsa.raft.node.member.Node;
import io.balsa.raft.node.options.NodeLimits;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;

/// Checks members whose disk is full or stalled, while the disks of the others work.
class FailingDiskTest {
    private final Map<MemberId, FailingLogStore> logs = new ConcurrentHashMap<>();
    private final LocalGroup group =
            LocalGroup.of(
                    3,
                    NodeLimits.DEFAULT,
                    member -> logs.computeIfAbsent(member, _ -> new FailingLogStore()));

    @AfterEach
    void stop() {
        logs.values().forEach(FailingLogStore::heal);
        group.close();
    }

    private FailingLogStore log(Node<?> node) {
        return requireNonNull(logs.get(node.state().member()), "it runs");
    }

    @Test
    void anotherMemberLeadsWhenTheDiskOfTheLeaderStalls() {
        continuesWithout(FailingLogStore::hang, DiskState.STALLED);
    }

    @Test
    void anotherMemberLeadsWhenTheDiskOfTheLeaderIsFull() {
        continuesWithout(FailingLogStore::fill, DiskState.FULL);
    }

    private void continuesWithout(Consumer<FailingLogStore> fault, DiskState shown) {
        var faulty = group.leader();
        var other = group.follower(faulty.state().member());
        fault.accept(log(faulty));

        var first = faulty.propose(UTF_8.encode("first"));
        other.await()
                .until(
                        "another leader",
                        state ->
                                state.leader() != null
                                        && !state.leader().equals(faulty.state().member()),
                        LocalGroup.LONG)
                .join();
        var second =
                other.await()
                        .leader(LocalGroup.LONG)
                        .thenCompose(_ -> other.propose(UTF_8.encode("second")));

        assertThat(second).succeedsWithin(LocalGroup.LONG);
        faulty.await()
                .until(
                        "it knows",
                        state -> state.disk() == shown && !(state.role() instanceof Role.Leader),
                        LocalGroup.LONG)
                .join();

        log(faulty).heal();
        faulty.await().applied(second.join().id().index(), LocalGroup.LONG).join();
        assertThat(first).succeedsWithin(LocalGroup.LONG);
        faulty.await()
                .until("it writes", state -> state.disk() == DiskState.WRITABLE, LocalGroup.LONG)
                .join();
    }

    @Test
    void stopsInBoundedTimeWhileItsDiskIsStalled() {
        var faulty = group.leader();
        logs.values().forEach(FailingLogStore::hang);
        var response = faulty.propose(UTF_8.encode("hanging"));

        var closing = new Thread(faulty::close);
        closing.start();

        assertThat(faulty.termination()).succeedsWithin(LocalGroup.LONG);
        assertThat(response).failsWithin(Duration.ZERO);
    }
}

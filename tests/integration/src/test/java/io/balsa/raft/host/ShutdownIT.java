package io.balsa.raft.host;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.raft.RaftMember;
import io.balsa.raft.RaftState;
import io.balsa.raft.model.Role;
import io.balsa.raft.testkit.contract.Polling;
import io.balsa.raft.testkit.network.FreePorts;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/// Checks members that transfer leadership over sockets and then close. They do that on the thread
/// of their transport, which must not wait for its port to close, because that needs the same
/// thread.
@Isolated // It counts the threads of the JVM.
class ShutdownIT {
    private static final Duration LONG = Duration.ofSeconds(60);

    @TempDir private Path directory;

    private final List<RaftMember<Integer>> members = new ArrayList<>();

    @BeforeEach
    void startThree() throws IOException {
        var initialMembers = FreePorts.members(3);
        for (var id = 3; id >= 1; id--) { // The first member bootstraps the group.
            members.add(
                    RaftMember.of(new CommandSet())
                            .id(id)
                            .initialMembers(initialMembers)
                            .dataDirectory(directory.resolve("m" + id))
                            .checkContracts()
                            .start());
        }
        Polling.until(
                "a leader that counts on all",
                () -> members.stream().anyMatch(member -> state(member).allVotersProven()));
        assertThat(transportThreads()).isGreaterThanOrEqualTo(3);
    }

    @AfterEach
    void close() throws Exception {
        for (var member : members) {
            await(CompletableFuture.runAsync(member::close, Thread::startVirtualThread));
        }
        Polling.until("the threads of all transports to end", () -> transportThreads() == 0);
    }

    @Test
    void closesOnceLeadershipIsTransferred() throws Exception {
        var first = leaderAmong(members);

        await(ending(first));

        leaderAmong(without(first, members));
    }

    /// The second one starts its transfer as soon as it leads, while the first one closes its port.
    @Test
    void twoCloseConcurrentlyWhileOneTransfersLeadershipToTheOther() throws Exception {
        var first = leaderAmong(members);
        var others = without(first, members);

        var firstEnd = ending(first);
        var second = leaderAmong(others);
        var secondEnd = ending(second);

        await(firstEnd);
        await(secondEnd);
        assertThat(without(second, others).getFirst().termination()).isNotDone();
    }

    @Test
    void allCloseAtTheSameTime() throws Exception {
        var ends = members.stream().map(ShutdownIT::ending).toList();

        for (var end : ends) {
            await(end);
        }
    }

    private static long transportThreads() {
        return Thread.getAllStackTraces().keySet().stream()
                .filter(thread -> thread.getName().startsWith("raft-"))
                .count();
    }

    // ---- Members ----

    private static RaftState state(RaftMember<Integer> member) {
        return member.state();
    }

    private static boolean leads(RaftMember<Integer> member) {
        return state(member).role() instanceof Role.Leader;
    }

    private static RaftMember<Integer> leaderAmong(List<RaftMember<Integer>> members) {
        Polling.until("a leader", () -> members.stream().anyMatch(ShutdownIT::leads));
        return members.stream().filter(ShutdownIT::leads).findFirst().orElseThrow();
    }

    private static List<RaftMember<Integer>> without(
            RaftMember<Integer> one, List<RaftMember<Integer>> members) {
        return members.stream().filter(member -> !member.equals(one)).toList();
    }

    /// Transfers leadership, and then closes the member's resources.
    private static CompletableFuture<Void> ending(RaftMember<Integer> member) {
        var end = member.shutdown(LONG);
        return end.thenRunAsync(member::close, Thread::startVirtualThread);
    }

    private static void await(CompletableFuture<Void> end) throws Exception {
        end.get(LONG.toSeconds(), TimeUnit.SECONDS);
    }
}

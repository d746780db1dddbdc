package io.balsa.raft.host;

import static org.assertj.core.api.Assertions.assertThat;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;

import io.balsa.raft.Consistency;
import io.balsa.raft.RaftException;
import io.balsa.raft.RaftMember;
import io.balsa.raft.RaftMemberBuilder;
import io.balsa.raft.RaftNode;
import io.balsa.raft.model.MemberId;
import io.balsa.raft.model.MembershipStatus;
import io.balsa.raft.testkit.contract.Polling;
import io.balsa.raft.testkit.network.FreePorts;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletionException;
import java.util.stream.Collectors;

/// Checks lease reads over sockets, on three voters and a learner. The tests of `raft-node`, with a
/// manual clock, show that the lease serves them rather than a quorum.
class LeaseReadsOverSocketsIT {
    private static final Duration LONG = Duration.ofSeconds(60);
    private static final long LEARNER = 4;

    @TempDir private Path directory;

    private final SortedMap<Long, RaftMember<Integer>> members = new TreeMap<>();
    private final SortedMap<Long, CommandSet> machines = new TreeMap<>();
    private final List<String> written = new ArrayList<>();

    @BeforeEach
    void startThreeVotersAndALearner() throws IOException {
        var addresses = MemberAddresses.parse(FreePorts.members(4)).texts();
        var learner = requireNonNull(addresses.get(MemberId.of(LEARNER)));
        var initialMembers =
                addresses.entrySet().stream()
                        .filter(entry -> entry.getKey().value() != LEARNER)
                        .map(entry -> entry.getKey() + "=" + entry.getValue())
                        .collect(Collectors.joining(","));
        for (var id = LEARNER - 1; id >= 1; id--) { // The first member bootstraps the group.
            members.put(id, member(id).initialMembers(initialMembers).start());
        }
        members.put(LEARNER, member(LEARNER).listen(learner).start());
        var leader = leaderOfAll();
        leader.membership().addLearner(MemberId.of(LEARNER), learner, false).join();
        leader.membership().awaitCaughtUp(MemberId.of(LEARNER), 0, LONG).join();
    }

    private RaftMemberBuilder<Integer> member(long id) {
        var machine = new CommandSet();
        machines.put(id, machine);
        return RaftMember.of(machine)
                .id(id)
                .dataDirectory(directory.resolve("m" + id))
                .leaseReads(0.05)
                .checkContracts();
    }

    @AfterEach
    void close() {
        members.values().forEach(RaftMember::close);
    }

    @Test
    void seeOnEveryMemberWhatWasWrittenOnAnyAlsoAfterTheLeaderIsGone() {
        for (var round = 0; round < 10; round++) {
            for (var writer : List.copyOf(members.keySet())) {
                write(writer, "%d by %d".formatted(round, writer));
                assertSeenEverywhere();
            }
        }
        var leader = requireNonNull(member().state().leader()).value();
        requireNonNull(members.remove(leader)).close();

        for (var writer : List.copyOf(members.keySet())) {
            write(writer, "without %d by %d".formatted(leader, writer));
            assertSeenEverywhere();
        }
        assertThat(requireNonNull(members.get(LEARNER)).state().membershipStatus())
                .isEqualTo(MembershipStatus.LEARNER);
    }

    /// Right after its first election, a leader steps down if a single member is late.
    private RaftNode<Integer> leaderOfAll() {
        var found = new ArrayList<RaftNode<Integer>>();
        Polling.until(
                "a leader that counts on all",
                () -> {
                    members.values().stream()
                            .filter(node -> node.state().allVotersProven())
                            .forEach(found::add);
                    return !found.isEmpty();
                });
        return found.getFirst();
    }

    private RaftMember<Integer> member() {
        return requireNonNull(members.get(members.firstKey()));
    }

    /// Retries the proposal until it succeeds. A command that is applied twice counts once.
    private void write(long member, String word) {
        retry(() -> requireNonNull(members.get(member)).propose(UTF_8.encode(word)).join());
        written.add(word);
    }

    private void assertSeenEverywhere() {
        members.forEach((id, member) ->
                retry(() -> {
                    var machine = requireNonNull(machines.get(id));
                    assertThat(member.read(Consistency.LEASE, machine::words).join())
                            .as("read on member " + id)
                            .isEqualTo(written);
                }));
    }

    /// Retries the request while there is no leader. Other failures are errors.
    private static void retry(Runnable request) {
        Polling.until(
                "a response",
                () -> {
                    try {
                        request.run();
                        return true;
                    } catch (CompletionException e) {
                        assertThat(e.getCause()).isInstanceOf(RaftException.class);
                        return false;
                    }
                });
    }
}

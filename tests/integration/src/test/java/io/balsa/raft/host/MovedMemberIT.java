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
import io.balsa.raft.model.Role;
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

/// Checks members that move to another address with their disks, over sockets.
class MovedMemberIT {
    private static final Duration LONG = Duration.ofSeconds(60);

    @TempDir private Path directory;

    private final SortedMap<MemberId, RaftMember<Integer>> members = new TreeMap<>();
    private final SortedMap<MemberId, CommandSet> machines = new TreeMap<>();
    private final List<String> written = new ArrayList<>();
    private MemberAddresses initialMembers = MemberAddresses.NONE;

    @BeforeEach
    void startThreeMembers() throws IOException {
        initialMembers = MemberAddresses.parse(FreePorts.members(3));
        for (var id : initialMembers.addresses().keySet()) {
            members.put(id, member(id).start());
        }
        write("before");
    }

    @AfterEach
    void close() {
        members.values().forEach(RaftMember::close);
    }

    private RaftMemberBuilder<Integer> member(MemberId id) {
        var machine = new CommandSet();
        machines.put(id, machine);
        return RaftMember.of(machine)
                .id(id.value())
                .initialMembers(initialMembers.toString())
                .dataDirectory(directory.resolve("m" + id))
                .checkContracts();
    }

    @Test
    void areReachedAtTheAddressInTheLog() throws IOException {
        for (var id :
                initialMembers
                        .addresses()
                        .keySet()) { // One of them is the leader when it is moved.
            var address = move(id);
            write("without member " + id);

            var leader = leader();
            leader.membership().move(id, address).join();
            leader.membership().awaitCaughtUp(id, 0, LONG).join();
            write("with member " + id);

            assertSeen(id);
            assertThat(node(id).state().membership().addresses()).containsEntry(id, address);
        }
        for (var id : initialMembers.addresses().keySet()) {
            assertSeen(id);
        }
    }

    /// Stops a member, starts it at another address, and returns that.
    private String move(MemberId id) throws IOException {
        awaitAllVotersProven();
        requireNonNull(members.remove(id)).close();
        var address = "127.0.0.1:" + FreePorts.one();
        members.put(id, member(id).listen(address).start());
        return address;
    }

    private void awaitAllVotersProven() {
        Polling.until(
                "a leader that counts on all",
                () ->
                        members.values().stream()
                                .anyMatch(member -> member.state().allVotersProven()));
    }

    private RaftNode<Integer> node(MemberId id) {
        return requireNonNull(members.get(id));
    }

    /// Waits for a leader and returns it.
    private RaftNode<Integer> leader() {
        var found = new ArrayList<RaftNode<Integer>>();
        Polling.until(
                "a leader",
                () -> {
                    members.values().stream()
                            .filter(node -> node.state().role() instanceof Role.Leader)
                            .forEach(found::add);
                    return !found.isEmpty();
                });
        return found.getLast();
    }

    /// Writes through the current leader, retrying until it succeeds.
    private void write(String word) {
        Polling.until(
                "a leader that takes " + word,
                () -> {
                    try {
                        var _ = leader().propose(UTF_8.encode(word)).join();
                        return true;
                    } catch (CompletionException e) {
                        assertThat(e.getCause()).isInstanceOf(RaftException.class);
                        return false;
                    }
                });
        written.add(word);
    }

    private void assertSeen(MemberId id) {
        var machine = requireNonNull(machines.get(id));
        node(id).await().applied(leader().state().commitIndex(), LONG).join();
        assertThat(node(id).read(Consistency.LOCAL, machine::words).join()).isEqualTo(written);
    }
}

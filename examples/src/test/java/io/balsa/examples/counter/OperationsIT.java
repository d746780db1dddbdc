package io.balsa.examples.counter;

import static org.assertj.core.api.Assertions.assertThat;

import static java.util.Objects.requireNonNull;

import io.balsa.raft.Consistency;
import io.balsa.raft.RaftMember;
import io.balsa.raft.RaftNode;
import io.balsa.raft.model.MemberId;
import io.balsa.raft.model.Role;
import io.balsa.raft.testkit.certificate.TestAuthority;
import io.balsa.raft.testkit.network.FreePorts;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;

/// Operates a group as docs/embed/guide.md describes.
class OperationsIT {
    @TempDir private Path directory;

    private final SortedMap<Integer, RaftMember<Long>> members = new TreeMap<>();
    private final SortedMap<Integer, Counter> counters = new TreeMap<>();
    private String addresses = "";

    @BeforeEach
    void startMembersThatBelongToNoGroup() throws IOException {
        var authority = TestAuthority.named("members");
        var trusted = authority.write(directory.resolve("ca.pem"));
        var own = authority.issue("member").write(directory, "member");
        addresses = FreePorts.members(4);
        for (var id = 1; id <= 4; id++) {
            var counter = new Counter();
            counters.put(id, counter);
            members.put(
                    id,
                    Operations.forProduction(counter, own.certificate(), own.key(), trusted)
                            .id(id)
                            .listen(address(id))
                            .contacts(addresses)
                            .electionTimeout(Duration.ofSeconds(5)) // The leader outlasts a stall.
                            .dataDirectory(directory.resolve("data-" + id))
                            .checkContracts()
                            .start());
        }
    }

    @AfterEach
    void close() {
        members.values().forEach(RaftMember::close);
    }

    @Test
    void growsReplacesAndTransfersLeadership() {
        Operations.found(node(1), address(1));
        node(1).propose(Counter.add(5)).join();
        Operations.add(node(1), MemberId.of(2), address(2));
        Operations.add(node(1), MemberId.of(3), address(3));
        Operations.awaitTwoFollowers(node(1), node(1).state().commitIndex());
        node(3).propose(Counter.add(7)).join();

        Operations.replace(node(1), MemberId.of(3), MemberId.of(4), address(4));
        var voters = new TreeSet<>(List.of(MemberId.of(1), MemberId.of(2), MemberId.of(4)));
        node(4).await().voters(voters, Operations.TIMEOUT).join();

        node(1).membership().transferLeadership(MemberId.of(4)).join();
        node(4).await().role(Role.Leader.class, Operations.TIMEOUT).join();
        assertThat(node(4).propose(Counter.add(1)).join().result()).isEqualTo(13);
        assertThat(Operations.isFresh(node(4), counter(4))).isTrue();

        node(1).await().leader(MemberId.of(4), Operations.TIMEOUT).join();
        Operations.remove(node(1), MemberId.of(2));
        assertThat(node(4).state().effective().membership().isVoter(MemberId.of(2))).isFalse();
        assertThat(node(4).read(Consistency.LEASE, counter(4)::value).join()).isEqualTo(13);
    }

    private RaftNode<Long> node(int id) {
        return requireNonNull(members.get(id));
    }

    private Counter counter(int id) {
        return requireNonNull(counters.get(id));
    }

    private String address(int id) {
        return addresses.split(",", -1)[id - 1].replaceFirst(".*=", "");
    }
}

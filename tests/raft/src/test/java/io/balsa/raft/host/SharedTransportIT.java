package io.balsa.raft.host;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;

import io.balsa.raft.Consistency;
import io.balsa.raft.GroupId;
import io.balsa.raft.RaftMember;
import io.balsa.raft.RaftMemberBuilder;
import io.balsa.raft.RaftState;
import io.balsa.raft.log.MemoryLog;
import io.balsa.raft.model.MemberId;
import io.balsa.raft.node.Node;
import io.balsa.raft.node.PeerTransport;
import io.balsa.raft.testkit.network.FreePorts;
import io.balsa.raft.transport.Identity;
import io.balsa.raft.transport.TransportOptions;
import io.balsa.raft.transport.socket.SocketTransport;
import io.balsa.raft.transport.tcp.TcpProtocol;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/// Checks two groups of two members each. The members with the same id share a transport.
class SharedTransportIT {
    private static final Duration LONG = Duration.ofSeconds(60);
    private static final GroupId SECOND = new GroupId(2);

    private final List<PeerTransport> transports = new ArrayList<>();
    private final List<RaftMember<Integer>> members = new ArrayList<>();
    private String initialMembers = "";

    @BeforeEach
    void openTransports() throws IOException {
        initialMembers = FreePorts.members(2);
        var addresses = MemberAddresses.parse(initialMembers).addresses();
        for (var member : addresses.entrySet()) {
            transports.add(
                    SocketTransport.open(
                            new TcpProtocol(),
                            new Identity(new ClusterName("balsa").id(), member.getKey()),
                            member.getValue(),
                            addresses,
                            TransportOptions.DEFAULT));
        }
    }

    @AfterEach
    void close() {
        members.forEach(RaftMember::close);
        transports.forEach(PeerTransport::close);
    }

    @Test
    void groupsThatShareTransportsAreIsolated() throws Exception {
        var machines = List.of(new CommandSet(), new CommandSet());
        var first = start(GroupId.FIRST, machines.getFirst());
        var second = start(SECOND, machines.getLast());

        propose(first, "a");
        propose(second, "b");

        assertThat(read(first, machines.getFirst())).containsExactly("a");
        assertThat(read(second, machines.getLast())).containsExactly("b");
    }

    @Test
    void rejectsASecondMemberOfTheSameGroupOnOneTransport() throws Exception {
        start(SECOND, new CommandSet());

        assertThatThrownBy(builder(1, SECOND, new CommandSet())::start)
                .isInstanceOf(IllegalStateException.class);
    }

    /// Otherwise it would take the other group's log for its own.
    @Test
    void rejectsTheDirectoryOfAnotherGroup(@TempDir Path directory) throws Exception {
        inDirectory(directory, GroupId.FIRST).start().close();

        assertThatThrownBy(inDirectory(directory, SECOND)::start)
                .isInstanceOf(IOException.class)
                .hasMessageContaining("belongs to group 1, not to group 2");
        inDirectory(directory, GroupId.FIRST).start().close();
    }

    private RaftMemberBuilder<Integer> inDirectory(Path directory, GroupId group) {
        return RaftMember.of(new CommandSet())
                .id(1)
                .group(group)
                .initialMembers(initialMembers)
                .dataDirectory(directory)
                .transport(transports.getFirst());
    }

    /// Returns the leader as soon as both members count towards majorities. `machine` belongs to
    /// member 1.
    private Node<Integer> start(GroupId group, CommandSet machine) throws IOException {
        var other = builder(2, group, new CommandSet()).start();
        members.add(other);
        var one = builder(1, group, machine).start();
        members.add(one);
        var leader = requireNonNull(one.node().await().leader(LONG).join().leader());
        var node = leader.equals(MemberId.of(1)) ? one.node() : other.node();
        node.await().until("both count", RaftState::allVotersProven, LONG).join();
        return one.node();
    }

    private RaftMemberBuilder<Integer> builder(int id, GroupId group, CommandSet machine) {
        return RaftMember.of(machine)
                .id(id)
                .group(group)
                .initialMembers(initialMembers)
                .log(new MemoryLog())
                .transport(transports.get(id - 1));
    }

    private static void propose(Node<Integer> node, String word) throws Exception {
        var _ = node.propose(UTF_8.encode(word)).get(LONG.toSeconds(), TimeUnit.SECONDS);
    }

    private static List<String> read(Node<Integer> node, CommandSet machine) throws Exception {
        return node.read(Consistency.LINEARIZABLE, machine::words)
                .get(LONG.toSeconds(), TimeUnit.SECONDS);
    }
}

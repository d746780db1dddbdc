package io.balsa.benchmarks.group.balsa;

import io.balsa.base.LaneRuntime;
import io.balsa.base.thread.ThreadRuntime;
import io.balsa.benchmarks.group.contender.Contender;
import io.balsa.raft.RequestOptions;
import io.balsa.raft.StateMachine;
import io.balsa.raft.core.Timing;
import io.balsa.raft.log.snapshot.file.DiskSnapshots;
import io.balsa.raft.model.MemberId;
import io.balsa.raft.model.Membership;
import io.balsa.raft.model.Role;
import io.balsa.raft.net.PeerTransport;
import io.balsa.raft.node.RaftSetup;
import io.balsa.raft.node.member.Node;
import io.balsa.raft.node.observer.Observer;
import io.balsa.raft.spi.LogStore;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BiConsumer;
import java.util.function.Supplier;

/// Three members in this process.
final class InProcessMembers implements Contender.Group {
    static final int COUNT = 3;

    private static final long MILLI = 1_000_000;

    /// A long election timeout, because a GC pause stops all members at once.
    private static final Timing TIMING = new Timing(100 * MILLI, 3_000 * MILLI, 6_000 * MILLI);

    /// As with the other libraries, commands are not copied.
    static final RequestOptions UNCOPIED = RequestOptions.DEFAULT.uncopied();

    static final String TIMING_TEXT = "100 ms heartbeats, 3 to 6 s election timeout";

    /// What differs between the contenders.
    interface Environment {
        PeerTransport transport(MemberId member);

        default LaneRuntime runtime(MemberId member) {
            return new ThreadRuntime("member-" + member);
        }

        LogStore store(MemberId member) throws IOException;

        /// Whether the members fsync their logs.
        default boolean isDurable() {
            return true;
        }

        default boolean isChecked() {
            return false;
        }
    }

    private final Environment environment;
    private final List<Node<Boolean>> nodes;
    private final Node<Boolean> leader;

    private InProcessMembers(
            Environment environment, List<Node<Boolean>> nodes, Node<Boolean> leader) {
        this.environment = environment;
        this.nodes = nodes;
        this.leader = leader;
    }

    static InProcessMembers start(Environment environment, Supplier<StateMachine<Boolean>> machines)
            throws IOException {
        var addresses = new TreeMap<MemberId, String>();
        for (var id = 1; id <= COUNT; id++) {
            addresses.put(MemberId.of(id), "");
        }
        var nodes = new ArrayList<Node<Boolean>>();
        for (var member : addresses.keySet()) {
            var nodeEnvironment =
                    new RaftSetup.Environment(
                            environment.runtime(member),
                            environment.store(member),
                            DiskSnapshots.inMemory(),
                            environment.transport(member),
                            new SplittableRandom(member.value()),
                            Observer.NONE);
            var first = nodes.isEmpty() ? Membership.ofVoters(addresses) : null;
            var setup = RaftSetup.of(member, TIMING, first, nodeEnvironment, machines.get());
            nodes.add(Node.start(environment.isChecked() ? setup.checked() : setup));
        }
        return new InProcessMembers(environment, nodes, leaderOf(nodes));
    }

    private static Node<Boolean> leaderOf(List<Node<Boolean>> nodes) {
        while (true) {
            for (var node : nodes) {
                if (node.state().role() instanceof Role.Leader) {
                    return node;
                }
            }
            LockSupport.parkNanos(MILLI);
        }
    }

    @Override
    public void put(byte[] command, BiConsumer<@Nullable Object, @Nullable Throwable> done) {
        var _ = leader.propose(ByteBuffer.wrap(command), UNCOPIED).whenComplete(done);
    }

    @Override
    public long syncs() {
        return environment.isDurable()
                ? nodes.stream().mapToLong(node -> node.counters().diskWrites()).sum()
                : 0;
    }

    @Override
    public void close() {
        nodes.forEach(Node::close);
        for (var id = 1; id <= COUNT; id++) {
            environment.transport(MemberId.of(id)).close();
        }
    }
}

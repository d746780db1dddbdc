package io.balsa.raft.node;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;

import io.balsa.base.LaneRuntime;
import io.balsa.base.thread.ThreadRuntime;
import io.balsa.raft.RaftState;
import io.balsa.raft.StateMachine;
import io.balsa.raft.core.Timing;
import io.balsa.raft.log.MemoryLog;
import io.balsa.raft.log.snapshot.file.DiskSnapshots;
import io.balsa.raft.model.MemberId;
import io.balsa.raft.model.Membership;
import io.balsa.raft.model.Role;
import io.balsa.raft.node.member.Node;
import io.balsa.raft.node.observer.Observer;
import io.balsa.raft.node.options.NodeLimits;
import io.balsa.raft.spi.LogStore;

import org.jspecify.annotations.Nullable;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/// A group in this process, with in-memory logs and method calls as the network. Each state machine
/// keeps all applied commands, and returns their count.
public final class LocalGroup implements AutoCloseable {
    public static final Duration LONG = Duration.ofSeconds(60);

    private static final Timing TIMING = new Timing(50_000_000, 1_000_000_000, 2_000_000_000);

    private final InProcessTransport network = new InProcessTransport();
    private final NodeLimits limits;
    private final Function<MemberId, LogStore> logs;
    private final SortedMap<MemberId, Node<Integer>> nodes = new TreeMap<>();
    private final SortedMap<MemberId, List<String>> applied = new TreeMap<>();
    private Observer observer = Observer.NONE;

    private LocalGroup(NodeLimits limits, Function<MemberId, LogStore> logs) {
        this.limits = limits;
        this.logs = logs;
    }

    /// Creates a group of `size` voters. The first one starts an election at once, when the others
    /// run.
    public static LocalGroup of(int size) {
        return of(size, NodeLimits.DEFAULT);
    }

    /// The same with one runtime for all members.
    public static LocalGroup of(int size, LaneRuntime runtime) {
        var group = new LocalGroup(NodeLimits.DEFAULT, _ -> new MemoryLog());
        for (var id = size; id >= 1; id--) {
            group.start(id, id == 1 ? voters(size) : null, runtime);
        }
        return group;
    }

    static LocalGroup of(int size, NodeLimits limits) {
        return of(size, limits, _ -> new MemoryLog());
    }

    /// The same with logs from the test.
    static LocalGroup of(int size, NodeLimits limits, Function<MemberId, LogStore> logs) {
        var group = new LocalGroup(limits, logs);
        for (var id = size; id >= 1; id--) {
            group.start(id, id == 1 ? voters(size) : null, new ThreadRuntime("member-" + id));
        }
        return group;
    }

    /// A group of one member with a clock that the test controls.
    public static LocalGroup alone(ManualRuntime runtime, NodeLimits limits) {
        return alone(runtime, limits, 1);
    }

    /// The first of `size` voters, with a clock that the test controls. The others do not run.
    public static LocalGroup alone(ManualRuntime runtime, NodeLimits limits, int size) {
        var group = new LocalGroup(limits, _ -> new MemoryLog());
        group.start(1, voters(size), runtime);
        return group;
    }

    /// The first of three voters, with an observer. The others do not run.
    static LocalGroup observed(ManualRuntime runtime, Observer observer) {
        var group = new LocalGroup(NodeLimits.DEFAULT, _ -> new MemoryLog());
        group.observer = observer;
        group.start(1, voters(3), runtime);
        return group;
    }

    public InProcessTransport network() {
        return network;
    }

    public static Membership voters(int size) {
        var addresses = new TreeMap<MemberId, String>();
        for (var id = 1; id <= size; id++) {
            addresses.put(MemberId.of(id), "in process");
        }
        return Membership.ofVoters(addresses);
    }

    Node<Integer> start(long member, @Nullable Membership bootstrap, LaneRuntime runtime) {
        var id = MemberId.of(member);
        var log = new ArrayList<String>();
        applied.put(id, log);
        var environment =
                new RaftSetup.Environment(
                        runtime,
                        logs.apply(id),
                        DiskSnapshots.inMemory(),
                        network.of(id),
                        new SplittableRandom(id.value()),
                        observer);
        StateMachine<Integer> machine =
                (_, command) -> {
                    log.add(UTF_8.decode(command).toString());
                    return log.size();
                };
        var setup =
                RaftSetup.of(id, TIMING, bootstrap, environment, machine)
                        .withNodeLimits(limits)
                        .checked();
        var node = Node.start(setup);
        nodes.put(id, node);
        return node;
    }

    public Node<Integer> node(long id) {
        return requireNonNull(nodes.get(MemberId.of(id)), "the member runs");
    }

    /// The commands that the member has applied. Only to be read on its apply lane.
    List<String> applied(long id) {
        return requireNonNull(applied.get(MemberId.of(id)), "the member runs");
    }

    /// The leader, as soon as every member follows it, its first entry is committed, and one of
    /// three members may stop.
    public Node<Integer> leader() {
        CompletableFuture<?>[] waits =
                nodes.values().stream()
                        .map(node -> node.await().leader(LONG))
                        .toArray(CompletableFuture<?>[]::new);
        CompletableFuture.allOf(waits).join();
        var leader =
                nodes.values().stream()
                        .filter(node -> node.state().role() instanceof Role.Leader)
                        .findFirst()
                        .orElseThrow();
        leader.await().recovered(LONG).join();
        leader.await().until("a group that counts", RaftState::allVotersProven, LONG).join();
        return leader;
    }

    /// Any member that does not lead.
    public Node<Integer> follower() {
        return follower(leader().state().member());
    }

    /// Any member except `leader`.
    Node<Integer> follower(MemberId leader) {
        return nodes.values().stream()
                .filter(node -> !node.state().member().equals(leader))
                .findFirst()
                .orElseThrow();
    }

    @Override
    public void close() {
        nodes.values().forEach(Node::close);
    }
}

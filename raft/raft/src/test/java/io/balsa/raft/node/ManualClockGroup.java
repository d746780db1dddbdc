package io.balsa.raft.node;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;

import io.balsa.raft.Consistency;
import io.balsa.raft.StateMachine;
import io.balsa.raft.core.ProtocolOptions;
import io.balsa.raft.core.Timing;
import io.balsa.raft.log.MemoryLog;
import io.balsa.raft.log.snapshot.file.DiskSnapshots;
import io.balsa.raft.model.MemberId;
import io.balsa.raft.model.Membership;
import io.balsa.raft.model.Role;
import io.balsa.raft.net.PeerMessage;
import io.balsa.raft.node.member.Node;
import io.balsa.raft.node.observer.Observer;
import io.balsa.raft.spi.LogStore;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.IntFunction;
import java.util.function.Predicate;

/// A group with leases and without threads. All members share a manual clock. The first one is the
/// leader. Each state machine remembers the words that it has applied.
public final class ManualClockGroup implements AutoCloseable {
    public static final Timing TIMING = new Timing(50_000_000, 1_000_000_000, 2_000_000_000);

    /// The longest lease, because clocks may differ by a quarter.
    static final long LEASE_NANOS = 800_000_000;

    private static final ProtocolOptions OPTIONS =
            new ProtocolOptions(100, 0.25, ProtocolOptions.Retention.DEFAULT, 0);

    private final ManualRuntime runtime = new ManualRuntime();
    private final InProcessTransport network = new InProcessTransport();
    private final SortedMap<Integer, Node<Integer>> nodes = new TreeMap<>();
    private final SortedMap<Integer, List<String>> words = new TreeMap<>();

    private final IntFunction<LogStore> logs;

    public ManualClockGroup(int voters, int learner) {
        this(voters, learner, _ -> new MemoryLog());
    }

    /// @param logs opens the log of a member
    ManualClockGroup(int voters, int learner, IntFunction<LogStore> logs) {
        this.logs = logs;
        for (var id = 1; id <= voters; id++) {
            start(id, id == 1 ? LocalGroup.voters(voters) : null);
        }
        start(learner, null);
        run();
        var added = node(1).membership().addLearner(MemberId.of(learner), "in process", false);
        pass(10 * TIMING.heartbeatNanos());
        added.join();
    }

    private void start(int id, @Nullable Membership bootstrap) {
        var applied = new ArrayList<String>();
        words.put(id, applied);
        var environment =
                new RaftSetup.Environment(
                        runtime,
                        logs.apply(id),
                        DiskSnapshots.inMemory(),
                        network.of(MemberId.of(id)),
                        new SplittableRandom(id),
                        Observer.NONE);
        StateMachine<Integer> machine =
                (_, command) -> {
                    applied.add(UTF_8.decode(command).toString());
                    return applied.size();
                };
        nodes.put(
                id,
                Node.start(
                        RaftSetup.of(MemberId.of(id), TIMING, bootstrap, environment, machine)
                                .withOptions(OPTIONS)
                                .checked()));
    }

    public Node<Integer> node(int id) {
        return requireNonNull(nodes.get(id), "the member runs");
    }

    void run() {
        runtime.run();
    }

    public void pass(long nanos) {
        runtime.pass(nanos);
    }

    /// Pauses all members for this time, as on an overloaded machine.
    public void pauseAll(long nanos) {
        runtime.hold("loop");
        pass(nanos);
        runtime.release();
        run();
    }

    void cut(int... members) {
        for (var member : members) {
            network.cut(MemberId.of(member));
        }
    }

    void disconnect(int member) {
        network.disconnect(MemberId.of(member));
        run();
    }

    /// Needs logs that survive it.
    void restart(int id) {
        node(id).close();
        start(id, null);
        run();
    }

    void alter(InProcessTransport.Alteration alteration) {
        network.alter(alteration);
    }

    /// Delivers a message that was held back.
    void send(int from, int to, PeerMessage message) {
        network.deliver(MemberId.of(from), MemberId.of(to), message);
        run();
    }

    void reconnect(int... members) {
        for (var member : members) {
            network.reconnect(MemberId.of(member));
        }
    }

    /// From now on messages chosen by `isLost` are lost.
    void lose(Predicate<PeerMessage> isLost) {
        network.lose(isLost);
    }

    /// `id` writes a word, and messages are delivered, but no time passes. The write must be
    /// acknowledged.
    void write(int id, String word) {
        var response = node(id).propose(UTF_8.encode(word));
        run();
        response.join();
    }

    /// A quorum acknowledges the leader now, so that no lease can outlast one that begins now.
    void beginLease() {
        node(1).trigger().heartbeat();
        run();
    }

    CompletableFuture<List<String>> leaseRead(int id) {
        return read(id, Consistency.LEASE);
    }

    /// The words that `id` has applied, if it can serve a read without time passing.
    CompletableFuture<List<String>> read(int id, Consistency consistency) {
        var applied = requireNonNull(words.get(id), "the member runs");
        var response = node(id).read(consistency, () -> List.copyOf(applied));
        run();
        return response;
    }

    /// A leader other than `id`, 0 when there is none.
    int leaderOtherThan(int id) {
        return nodes.entrySet().stream()
                .filter(node ->
                        node.getKey() != id
                                && node.getValue().state().role() instanceof Role.Leader)
                .mapToInt(node -> node.getKey())
                .findFirst()
                .orElse(0);
    }

    @Override
    public void close() {
        nodes.values().forEach(Node::close);
    }
}

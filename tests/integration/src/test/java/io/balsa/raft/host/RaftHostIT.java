package io.balsa.raft.host;

import static org.assertj.core.api.Assertions.assertThat;

import static java.util.Objects.requireNonNull;
import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static java.util.concurrent.TimeUnit.SECONDS;

import io.balsa.base.thread.Callbacks;
import io.balsa.raft.Applied;
import io.balsa.raft.Consistency;
import io.balsa.raft.RaftException;
import io.balsa.raft.RaftHost;
import io.balsa.raft.RaftNode;
import io.balsa.raft.Snapshotting;
import io.balsa.raft.StateMachine;
import io.balsa.raft.StateMachines;
import io.balsa.raft.StateView;
import io.balsa.raft.model.EntryId;
import io.balsa.raft.model.GroupId;
import io.balsa.raft.model.MemberId;
import io.balsa.raft.testkit.contract.Polling;
import io.balsa.raft.testkit.network.FreePorts;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.IOException;
import java.io.InputStream;
import java.lang.ref.WeakReference;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;

/// Hosts with real sockets, disks and threads. `HostSimulationTest` covers faults.
class RaftHostIT {
    private static final int GROUPS = 30;
    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    private static final Set<MemberId> FIRST_THREE = Set.of(id(1), id(2), id(3));

    private final Map<Integer, RaftHost<Long>> hosts = new TreeMap<>();
    private final String addresses = FreePorts.members(4);

    private long increments;

    @TempDir Path directory;

    /// A command with a sequence number counts once, however often it is proposed.
    private static final class Counter implements StateMachine<Long>, Snapshotting {
        private final Runnable beforeCommand;
        private long count;
        private long lastSequence;

        Counter() {
            this(() -> {});
        }

        Counter(Runnable beforeCommand) {
            this.beforeCommand = beforeCommand;
        }

        @Override
        public Long apply(EntryId id, ByteBuffer command) {
            beforeCommand.run();
            var sequence = command.remaining() == Long.BYTES ? command.getLong() : lastSequence + 1;
            count += sequence > lastSequence ? 1 : 0;
            lastSequence = Math.max(lastSequence, sequence);
            return count;
        }

        @Override
        public StateView view() {
            var state = ByteBuffer.allocate(2 * Long.BYTES).putLong(count).putLong(lastSequence);
            return out -> out.write(state.array());
        }

        @Override
        public void restore(InputStream in) throws IOException {
            var state = ByteBuffer.wrap(in.readNBytes(2 * Long.BYTES));
            count = state.getLong();
            lastSequence = state.getLong();
        }
    }

    @AfterEach
    void closeHosts() {
        hosts.values().forEach(RaftHost::close);
    }

    @Test
    void groupsSurviveTheLossOfAHostAndARestartOfAll() throws Exception {
        open(1, 2, 3);
        for (var group = 1; group <= GROUPS; group++) {
            host(1).create(new GroupId(group), FIRST_THREE).get(30, SECONDS);
        }
        Polling.until(
                "quiescence",
                () ->
                        hosts.values().stream()
                                .allMatch(host -> host.status().quiescent() == GROUPS));
        assertThat(incrementAll(2)).hasSize(GROUPS).containsOnly(1L);

        host(1).close();
        assertThat(incrementAll(3)).hasSize(GROUPS).containsOnly(2L);

        closeHosts();
        open(1, 2, 3);
        assertThat(host(1).groups()).hasSize(GROUPS);
        assertThat(incrementAll(1)).containsOnly(3L);
    }

    @Test
    void aReplicaMovesAwayAndBackWithItsSnapshot() throws Exception {
        open(1, 2, 3, 4);
        var group = new GroupId(7);
        host(1).create(group, FIRST_THREE).get(30, SECONDS);
        increment(1, group);
        for (var host = 1; host <= 3; host++) {
            var node = host(host).node(group).orElseThrow();
            node.await().applied(3, TIMEOUT).join();
            node.trigger().snapshot().join();
        }

        host(2).move(group, id(3), id(4)).join();
        Polling.until(
                "the deletion",
                () ->
                        host(3).groups().isEmpty()
                                && !Files.exists(directory.resolve("3/snapshots/7")));
        host(2).move(group, id(1), id(3)).join();

        assertThat(increment(3, group)).isEqualTo(2);
        var member = host(3).node(group).orElseThrow().state().member();
        assertThat(member).isEqualTo(id(1_000_003));
        assertThat(RaftHost.hostOf(member)).isEqualTo(id(3));
    }

    @Test
    void aHostKeepsNothingOfADeletedReplica() throws Exception {
        var machines = new LinkedBlockingQueue<WeakReference<Counter>>();
        var host =
                openAlone(group -> {
                    var machine = new Counter();
                    machines.add(new WeakReference<>(machine));
                    return machine;
                });
        var group = new GroupId(1);
        host.create(group, Set.of(id(1))).get(30, SECONDS);
        increment(1, group);

        host.delete(group).get(30, SECONDS);

        var machine = machines.remove();
        Polling.until(
                "the collection of the state machine",
                () -> {
                    System.gc();
                    return machine.refersTo(null);
                });
    }

    @Test
    void aSlowStateMachineSharesItsThreadWithOtherGroups() throws Exception {
        var slow = new GroupId(-1);
        var started = new CountDownLatch(1);
        var served = new CountDownLatch(1);
        Runnable delay =
                () -> {
                    started.countDown();
                    await(served, 10);
                };
        var host = openAlone(group -> group.equals(slow) ? new Counter(delay) : new Counter());
        var slowNode = host.create(slow, Set.of(id(1))).get(30, SECONDS);
        var other = host.create(new GroupId(0), Set.of(id(1))).get(30, SECONDS);
        other.propose(ByteBuffer.allocate(1)).get(30, SECONDS);

        var backlog = slowNode.proposeAll(Collections.nCopies(500, ByteBuffer.allocate(1)));
        started.await();
        var wasBehind =
                other.propose(ByteBuffer.allocate(1))
                        .thenApply(_ -> !backlog.getLast().isDone())
                        .get(30, SECONDS);
        served.countDown();

        assertThat(wasBehind).isTrue();
        assertThat(backlog.getLast().get(30, SECONDS).result()).isEqualTo(500);
    }

    /// The other group's read is queued from the only apply thread, so the order is certain.
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aFewSlowCommandsOrReadsEndTheTurnOfTheirGroup(boolean reads) throws Exception {
        var steps = new AtomicInteger();
        var queued = new CountDownLatch(1);
        var stepsBeforeOther = new CompletableFuture<Integer>();
        Callable<Integer> step =
                () -> {
                    await(queued, 30_000);
                    var other = host(1).node(new GroupId(2)).orElseThrow();
                    var _ =
                            other.read(
                                    Consistency.LOCAL,
                                    () -> stepsBeforeOther.complete(steps.get()));
                    await(new CountDownLatch(1), 15);
                    return steps.incrementAndGet();
                };
        var host =
                openAlone(_ ->
                        new Counter(() -> {
                            var _ = Callbacks.call("a step", step);
                        }));
        var slow = host.create(new GroupId(1), Set.of(id(1))).get(30, SECONDS);
        host.create(new GroupId(2), Set.of(id(1))).get(30, SECONDS);

        List<? extends CompletableFuture<?>> backlog =
                reads
                        ? Stream.generate(() -> slow.read(Consistency.LINEARIZABLE, step))
                                .limit(12)
                                .toList()
                        : slow.proposeAll(Collections.nCopies(12, ByteBuffer.allocate(1)));
        queued.countDown();

        assertThat(stepsBeforeOther.get(30, SECONDS)).isLessThan(6);
        for (var request : backlog) {
            request.get(30, SECONDS);
        }
    }

    @Test
    void commandsThatWaitForTheStateMachineCountTowardsTheMemoryBudget() throws Exception {
        var released = new CountDownLatch(1);
        var host = openAlone(_ -> new Counter(() -> await(released, 30_000)));
        var node = host.create(new GroupId(1), Set.of(id(1))).get(30, SECONDS);

        var _ = node.propose(ByteBuffer.allocate(100_000));
        Polling.until(
                "quiescence",
                () -> node.state().commitIndex() == 3 && host.status().quiescent() == 1);
        var used = host.status().memoryBytes();
        released.countDown();

        assertThat(used).isGreaterThan(100_000);
        Polling.until(
                "only three entries in the index", () -> host.status().memoryBytes() == 3 * 48);
    }

    @Test
    void anErrorFromOpeningOrClosingAStateMachineAffectsOnlyItsReplica() throws Exception {
        createAlone(2);
        var broken = new GroupId(1);
        var host =
                openAlone(
                        new StateMachines<>() {
                            @Override
                            public Counter open(GroupId group) {
                                if (group.equals(broken)) {
                                    throw new UnsatisfiedLinkError("no native library");
                                }
                                return new Counter();
                            }

                            @Override
                            public void close(GroupId group, StateMachine<Long> machine) {
                                throw new UnsatisfiedLinkError("no native library");
                            }
                        });

        assertThat(host.start(broken))
                .failsWithin(TIMEOUT)
                .withThrowableThat()
                .withMessageContaining("no native library");
        assertThat(increment(1, new GroupId(2))).isEqualTo(2);
        host.close();
        assertThat(host.termination()).isCompleted();
    }

    @Test
    void aCallbackMayCloseAHostThatIsClosing() throws Exception {
        var host = openAlone(_ -> new Counter());
        var node = host.create(new GroupId(1), Set.of(id(1))).get(30, SECONDS);
        var _ = node.termination().whenComplete((_, _) -> host.close());
        hosts.clear();

        Thread.startVirtualThread(host::close);

        assertThat(host.termination()).succeedsWithin(TIMEOUT);
    }

    /// Leaves groups with one command each on disk.
    private void createAlone(int groups) throws Exception {
        try (var host = openAlone(_ -> new Counter())) {
            for (var group = 1; group <= groups; group++) {
                host.create(new GroupId(group), Set.of(id(1))).get(30, SECONDS);
            }
            incrementAll(1);
        }
    }

    /// With a single apply thread.
    private RaftHost<Long> openAlone(StateMachines<Long> machines) throws IOException {
        var builder =
                RaftHost.of(machines)
                        .id(1)
                        .hosts(addresses)
                        .heartbeatInterval(Duration.ofMillis(25))
                        .electionTimeout(Duration.ofMillis(250));
        hosts.put(1, builder.applyThreads(1).dataDirectory(directory).open());
        return host(1);
    }

    private static void await(CountDownLatch latch, long millis) {
        try {
            var _ = latch.await(millis, MILLISECONDS);
        } catch (InterruptedException e) {
            throw new IllegalStateException(e);
        }
    }

    private void open(int... ids) throws IOException {
        for (var id : ids) {
            hosts.put(
                    id,
                    RaftHost.<Long>of(_ -> new Counter())
                            .id(id)
                            .hosts(addresses)
                            .heartbeatInterval(Duration.ofMillis(25))
                            .electionTimeout(Duration.ofMillis(250))
                            .retainLog(0, 0)
                            .dataDirectory(directory.resolve(Integer.toString(id)))
                            .open());
        }
    }

    private RaftHost<Long> host(int id) {
        return requireNonNull(hosts.get(id));
    }

    private static MemberId id(long value) {
        return MemberId.of(value);
    }

    private List<Long> incrementAll(int host) {
        var counts = new ArrayList<Long>();
        for (var group : host(host).groups()) {
            counts.add(increment(host, group));
        }
        return counts;
    }

    private long increment(int host, GroupId group) {
        Polling.until("the replica", () -> host(host).node(group).isPresent());
        var node = host(host).node(group).orElseThrow();
        var command = ByteBuffer.allocate(Long.BYTES).putLong(0, ++increments);
        return incrementAt(node, command).join().result();
    }

    /// The leader may have stopped, or may change.
    private static CompletableFuture<Applied<Long>> incrementAt(
            RaftNode<Long> node, ByteBuffer command) {
        return node.propose(command)
                .exceptionallyCompose(failure ->
                        failure instanceof RaftException.Superseded
                                        || failure instanceof RaftException.OutcomeUnknown
                                ? incrementAt(node, command)
                                : CompletableFuture.failedFuture(failure));
    }
}

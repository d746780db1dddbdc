package io.balsa.raft.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;

import io.balsa.base.thread.ThreadRuntime;
import io.balsa.raft.Applied;
import io.balsa.raft.Consistency;
import io.balsa.raft.RaftException;
import io.balsa.raft.RaftState;
import io.balsa.raft.RequestOptions;
import io.balsa.raft.core.Timing;
import io.balsa.raft.log.CheckedLogStore;
import io.balsa.raft.log.MemoryLog;
import io.balsa.raft.log.snapshot.file.DiskSnapshots;
import io.balsa.raft.model.EntryId;
import io.balsa.raft.model.MemberId;
import io.balsa.raft.model.Membership;
import io.balsa.raft.model.Role;
import io.balsa.raft.node.machine.CheckedStateMachine;
import io.balsa.raft.node.member.Node;
import io.balsa.raft.node.observer.Observer;
import io.balsa.raft.node.options.NodeLimits;
import io.balsa.raft.spi.DiskFullException;
import io.balsa.raft.spi.Entry;
import io.balsa.raft.spi.LogStore;
import io.balsa.raft.spi.LogWrite;
import io.balsa.raft.spi.RecoveredLog;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

class RaftNodeTest {
    private static final Duration TIMEOUT = Duration.ofSeconds(60);
    private static final Timing TIMING = new Timing(50_000_000, 1_000_000_000, 2_000_000_000);

    private final InProcessTransport network = new InProcessTransport();
    private final SortedMap<MemberId, Node<String>> nodes = new TreeMap<>();
    private final SortedMap<MemberId, FillableLog> stores = new TreeMap<>();
    private final SortedMap<MemberId, List<String>> applied = new TreeMap<>();

    @BeforeEach
    void startThreeMembers() {
        var addresses = new TreeMap<MemberId, String>();
        for (var id = 1; id <= 3; id++) {
            addresses.put(MemberId.of(id), "in process");
        }
        for (var id : addresses.descendingKeySet()) { // The first campaigns at once.
            start(id, id.value() == 1 ? Membership.ofVoters(addresses) : null);
        }
    }

    private void start(MemberId id, @Nullable Membership bootstrap) {
        var store = new FillableLog();
        stores.put(id, store);
        var log = new ArrayList<String>();
        applied.put(id, log);
        var environment =
                new RaftSetup.Environment(
                        new ThreadRuntime("member-" + id),
                        new CheckedLogStore(store),
                        DiskSnapshots.inMemory(),
                        network.of(id),
                        new SplittableRandom(id.value()),
                        Observer.NONE);
        var machine = new CheckedStateMachine<String>((_, command) -> apply(log, command));
        nodes.put(id, Node.start(RaftSetup.of(id, TIMING, bootstrap, environment, machine)));
    }

    private static String apply(List<String> log, ByteBuffer command) {
        log.add(UTF_8.decode(command).toString());
        return "#" + log.size();
    }

    @AfterEach
    void stopAll() {
        nodes.values().forEach(Node::close);
    }

    @Test
    void appliesEveryCommandOnEveryMemberWhicheverTookIt() throws Exception {
        var leader = awaitLeader();

        var responses = new ArrayList<CompletableFuture<Applied<String>>>();
        for (var i = 0; i < 300; i++) {
            responses.add(propose(MemberId.of(1 + i % 3), "command " + i));
        }
        for (var response : responses) {
            assertThat(response.get(TIMEOUT.toSeconds(), TimeUnit.SECONDS).result())
                    .startsWith("#");
        }

        var leading = applied(leader.state().member());
        var first = read(leader, () -> List.copyOf(leading));
        for (var node : nodes.entrySet()) {
            var log = applied(node.getKey());
            var seen = read(node.getValue(), () -> List.copyOf(log));
            assertThat(seen).hasSize(300).isEqualTo(first);
        }
    }

    @Test
    void continuesWithoutItsLeader() throws Exception {
        var first = awaitLeader();
        var before =
                propose(first.state().member(), "before")
                        .get(TIMEOUT.toSeconds(), TimeUnit.SECONDS);
        for (var node : nodes.values()) {
            // A member that knows nothing of the group cannot take part in an election.
            node.await().applied(before.id().index(), TIMEOUT).join();
        }

        first.await().until("all count", RaftState::allVotersProven, TIMEOUT).join();
        first.close();
        nodes.remove(first.state().member());

        var second = awaitLeader();
        propose(second.state().member(), "after").get(TIMEOUT.toSeconds(), TimeUnit.SECONDS);
        var log = applied(second.state().member());
        assertThat(read(second, () -> List.copyOf(log))).containsExactly("before", "after");
    }

    @Test
    void waitsForSpaceWhenAllDisksAreFullAndLosesNothing() throws Exception {
        var leader = awaitLeader();
        propose(leader.state().member(), "before").get(TIMEOUT.toSeconds(), TimeUnit.SECONDS);
        // A quorum need not include the leader, whose disk would then be full one entry early.
        var last = leader.state().log().appliedIndex();
        for (var node : nodes.values()) {
            node.await()
                    .until("a durable log", state -> state.log().durableIndex() >= last, TIMEOUT)
                    .join();
        }

        stores.values().forEach(store -> store.isFull = true);
        var stranded = leader.propose(UTF_8.encode("stranded"));
        awaitRejection(leader);
        stores.values().forEach(store -> store.isFull = false);

        stranded.get(TIMEOUT.toSeconds(), TimeUnit.SECONDS);
        var log = applied(leader.state().member());
        assertThat(read(leader, () -> List.copyOf(log))).startsWith("before", "stranded");
    }

    private static void awaitRejection(Node<String> leader) throws Exception {
        var deadline = System.nanoTime() + TIMEOUT.toNanos();
        var soon = RequestOptions.DEFAULT.withTimeout(Duration.ofMillis(10));
        while (System.nanoTime() < deadline) {
            var rejection = leader.propose(UTF_8.encode("more"), soon).handle((_, e) -> e).join();
            if (rejection instanceof RaftException.DiskFull) {
                return;
            }
        }
        throw new TimeoutException("the full disks were not noticed");
    }

    /// Otherwise it would remain leader and never respond.
    @Test
    void stopsWhenALaneDiesOfAnError() throws Exception {
        var leader = awaitLeader();
        stores.values().forEach(store -> store.isOutOfMemory = true); // So no quorum commits.

        var response = leader.propose(UTF_8.encode("too much"));

        assertThat(leader.termination())
                .failsWithin(TIMEOUT)
                .withThrowableOfType(ExecutionException.class)
                .withCauseInstanceOf(OutOfMemoryError.class);
        assertThat(response)
                .failsWithin(TIMEOUT)
                .withThrowableOfType(ExecutionException.class)
                .withCauseInstanceOf(RaftException.Stopped.class);
    }

    @Test
    void rejectsACommandThatIsTooLarge() {
        var command = ByteBuffer.allocate(NodeLimits.DEFAULT.commandBytesMax() + 1);

        assertThatThrownBy(() -> node(1).propose(command).join())
                .isInstanceOf(CompletionException.class)
                .hasCauseInstanceOf(RaftException.TooLarge.class)
                .hasMessageContaining("commandBytesMax");
    }

    @Test
    void failsRequestsOnceItHasStopped() {
        var node = node(2);
        node.close();

        assertThatThrownBy(() -> node.propose(UTF_8.encode("late")).join())
                .hasCauseInstanceOf(RaftException.Stopped.class);
        assertThatThrownBy(() -> node.read(Consistency.LOCAL, () -> 1).join())
                .hasCauseInstanceOf(RaftException.Stopped.class);
        assertThat(node.termination()).isCompleted();
    }

    private Node<String> node(long id) {
        return requireNonNull(nodes.get(MemberId.of(id)), "the member runs");
    }

    private List<String> applied(MemberId member) {
        return requireNonNull(applied.get(member), "the member runs");
    }

    private static <T> T read(Node<?> node, Callable<T> query) {
        return node.read(Consistency.LINEARIZABLE, query).join();
    }

    private CompletableFuture<Applied<String>> propose(MemberId member, String text) {
        var response = node(member.value()).propose(UTF_8.encode(text));
        response.join();
        return response;
    }

    private Node<String> awaitLeader() throws TimeoutException {
        var deadline = System.nanoTime() + TIMEOUT.toNanos();
        while (System.nanoTime() < deadline) {
            for (var node : nodes.values()) {
                if (node.state().role() instanceof Role.Leader) {
                    return node;
                }
            }
            Thread.onSpinWait();
        }
        throw new TimeoutException("no leader within " + TIMEOUT);
    }

    /// A log whose disk is full when the test says so.
    private static final class FillableLog implements LogStore {
        private final MemoryLog log = new MemoryLog();
        private volatile boolean isFull;
        private volatile boolean isOutOfMemory;

        @Override
        public RecoveredLog recovery() {
            return log.recovery();
        }

        @Override
        public void write(LogWrite write) throws IOException {
            if (isOutOfMemory) {
                throw new OutOfMemoryError("no memory for the buffers of this test");
            }
            if (isFull && !write.entries().isEmpty()) { // A ballot takes no space.
                throw new DiskFullException("no space on the disk of this test");
            }
            log.write(write);
        }

        @Override
        public void purge(EntryId through) {
            log.purge(through);
        }

        @Override
        public List<Entry> read(long firstIndex, long lastIndex, long bytesMax) throws IOException {
            return log.read(firstIndex, lastIndex, bytesMax);
        }

        @Override
        public void close() throws IOException {
            log.close();
        }
    }
}

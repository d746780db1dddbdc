package io.balsa.raft.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;

import io.balsa.base.disk.FileDisk;
import io.balsa.base.thread.ThreadRuntime;
import io.balsa.raft.Applied;
import io.balsa.raft.Digesting;
import io.balsa.raft.RaftState;
import io.balsa.raft.StateDigest;
import io.balsa.raft.StateMachine;
import io.balsa.raft.core.Timing;
import io.balsa.raft.log.MemoryLog;
import io.balsa.raft.log.segment.SegmentedLog;
import io.balsa.raft.log.snapshot.file.DiskSnapshots;
import io.balsa.raft.metrics.RaftCounter;
import io.balsa.raft.model.EntryId;
import io.balsa.raft.model.MemberId;
import io.balsa.raft.net.PeerMessage;
import io.balsa.raft.net.PeerMessage.AppliedDigest;
import io.balsa.raft.node.digest.EntriesDigest;
import io.balsa.raft.node.member.Node;
import io.balsa.raft.node.observer.Observer;
import io.balsa.raft.spi.CorruptLogException;
import io.balsa.raft.spi.Entry;
import io.balsa.raft.spi.LogStore;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/// Checks that members with different states notice it, whatever the cause, and that the one that
/// differs from the others stops.
@Order(1) // Slow classes start first.
class DivergenceTest {
    /// The first member keeps leading even if a busy machine pauses.
    private static final Timing TIMING = new Timing(50_000_000, 3_000_000_000L, 4_000_000_000L);

    private static final MemberId LAST = MemberId.of(3);

    private final InProcessTransport network = new InProcessTransport();
    private final SortedMap<MemberId, Node<Integer>> nodes = new TreeMap<>();
    private LogStore logOfTheLast = new MemoryLog();

    /// Keeps a hash of all commands. A faulty one skips some of them.
    private static final class Hash implements StateMachine<Integer>, Digesting {
        private final boolean isOutOfOrder;
        private final boolean isSummedUp;
        private int hash;

        Hash(boolean isOutOfOrder, boolean isSummedUp) {
            this.isOutOfOrder = isOutOfOrder;
            this.isSummedUp = isSummedUp;
        }

        @Override
        public Integer apply(EntryId id, ByteBuffer command) {
            var word = UTF_8.decode(command).toString();
            hash = 31 * hash + (isOutOfOrder && word.equals("odd") ? 1 : word.hashCode());
            return hash;
        }

        @Override
        public StateDigest stateDigest() {
            return isSummedUp ? new StateDigest(1, hash) : StateDigest.NONE;
        }
    }

    @AfterEach
    void closeAll() {
        nodes.values().forEach(Node::close);
    }

    /// The first one leads.
    private void start(int size, StateMachine<Integer> machineOfTheLast) {
        for (var id = size; id >= 1; id--) {
            var member = MemberId.of(id);
            var environment =
                    new RaftSetup.Environment(
                            new ThreadRuntime("member-" + id),
                            id == size ? logOfTheLast : new MemoryLog(),
                            DiskSnapshots.inMemory(),
                            network.of(member),
                            new SplittableRandom(id),
                            Observer.NONE);
            var bootstrap = id == 1 ? LocalGroup.voters(size) : null;
            var machine = id == size ? machineOfTheLast : new Hash(false, true);
            nodes.put(
                    member,
                    Node.start(
                            RaftSetup.of(member, TIMING, bootstrap, environment, machine)
                                    .checked()));
        }
        node(1).await()
                .until("a group that counts", RaftState::allVotersProven, LocalGroup.LONG)
                .join();
    }

    private Node<Integer> node(long id) {
        return requireNonNull(nodes.get(MemberId.of(id)), "the member runs");
    }

    private void propose(String... commands) {
        var responses = new ArrayList<CompletableFuture<Applied<Integer>>>();
        for (var command : commands) {
            responses.add(node(1).propose(UTF_8.encode(command)));
        }
        responses.forEach(CompletableFuture::join);
    }

    private static void expectDiverged(Node<Integer> node, String where) {
        assertThatThrownBy(() -> node.termination().get(60, TimeUnit.SECONDS))
                .hasRootCauseInstanceOf(DivergedException.class)
                .rootCause()
                .hasMessageContaining("diverged from its group")
                .hasMessageContaining(where)
                .hasMessageContaining("on member 1")
                .hasMessageContaining("on member 2")
                .hasMessageContaining("add a new one with a new id");
        assertThat(node.failure())
                .isCompletedWithValueMatching(DivergedException.class::isInstance);
    }

    @Test
    void aMemberWhoseMachineIsNotDeterministicStops() {
        start(3, new Hash(true, true));

        propose("a", "odd", "b");

        expectDiverged(node(3), "the state after entry");
        propose("c");
    }

    @Test
    void aMemberThatStoppedDoesNotComeBackWithItsData(@TempDir Path directory) throws IOException {
        logOfTheLast = SegmentedLog.open(FileDisk.open(directory));
        start(3, new Hash(true, true));

        propose("odd");

        expectDiverged(node(3), "the state after entry");
        assertThatThrownBy(() -> SegmentedLog.open(FileDisk.open(directory)))
                .isInstanceOf(CorruptLogException.class)
                .hasMessageContaining("diverged from its group");
    }

    @Test
    void aMemberThatAppliesAnotherCommandStops() {
        network.alter((_, to, message) -> to.equals(LAST) ? withOtherCommand(message) : message);
        start(3, new Hash(false, false));

        propose("a", "odd", "b");

        expectDiverged(node(3), "entries 1 to ");
        propose("c");
    }

    /// The result is the same as if the caller had changed its buffer while the message was being
    /// sent.
    private static PeerMessage withOtherCommand(PeerMessage message) {
        if (!(message instanceof PeerMessage.Protocol(var protocol, var entries))) {
            return message;
        }
        return new PeerMessage.Protocol(
                protocol,
                entries.stream()
                        .map(entry ->
                                entry.payload().equals(UTF_8.encode("odd"))
                                        ? new Entry(entry.id(), entry.kind(), UTF_8.encode("bad"))
                                        : entry)
                        .toList());
    }

    @Test
    void aBusyGroupNamesTheSpanOfEntriesThatDiffers() {
        network.alter((_, to, message) -> to.equals(LAST) ? withOtherCommand(message) : message);
        start(3, new Hash(false, false));

        var commands = new ArrayList<>(List.of("odd"));
        while (commands.size() < 3 * EntriesDigest.SPAN_ENTRIES) {
            commands.add("even");
        }
        propose(commands.toArray(String[]::new));

        expectDiverged(node(3), "entries 1 to ");
    }

    @Test
    void twoMembersThatDivergeLogItAndContinue() {
        start(2, new Hash(true, true));

        propose("odd");

        awaitDivergence(node(1));
        awaitDivergence(node(2));
        assertThat(node(1).divergedFrom()).containsExactly(MemberId.of(2));
        propose("a");
        assertThat(node(2).termination()).isNotDone();
    }

    @Test
    void aMemberThatLiesStopsNoOtherMember() {
        start(3, new Hash(false, true));
        network.alter((from, _, message) ->
                from.equals(LAST) && message instanceof AppliedDigest digest
                        ? new AppliedDigest(
                                digest.firstIndex(),
                                digest.lastIndex(),
                                digest.entries() + 1,
                                digest.state(),
                                digest.isResponse())
                        : message);

        propose("a");

        awaitDivergence(node(1));
        awaitDivergence(node(2));
        propose("b");
        assertThat(nodes.values()).noneMatch(node -> node.termination().isDone());
    }

    private static void awaitDivergence(Node<Integer> node) {
        node.await()
                .onLoop(
                        "a divergence",
                        _ -> node.counters().of(RaftCounter.DIVERGENCES) > 0,
                        LocalGroup.LONG)
                .join();
    }
}

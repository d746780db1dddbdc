package io.balsa.raft.callbacks;

import static io.balsa.raft.callbacks.Life.command;
import static io.balsa.raft.testkit.contract.Polling.until;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.balsa.raft.Consistency;
import io.balsa.raft.Durable;
import io.balsa.raft.RaftException;
import io.balsa.raft.RaftHost;
import io.balsa.raft.RaftHostBuilder;
import io.balsa.raft.RaftMember;
import io.balsa.raft.RaftMemberBuilder;
import io.balsa.raft.RaftNode;
import io.balsa.raft.RaftState;
import io.balsa.raft.RequestOptions;
import io.balsa.raft.StateMachine;
import io.balsa.raft.StateMachines;
import io.balsa.raft.StateView;
import io.balsa.raft.callbacks.Fault.Kind;
import io.balsa.raft.log.MemoryLog;
import io.balsa.raft.model.EntryId;
import io.balsa.raft.model.GroupId;
import io.balsa.raft.model.MemberId;
import io.balsa.raft.spi.Entry;
import io.balsa.raft.spi.LogStore;
import io.balsa.raft.spi.LogWrite;
import io.balsa.raft.spi.RecoveredLog;
import io.balsa.raft.spi.Transport;
import io.balsa.raft.testkit.network.MemoryNetwork;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;

/// Faults that [CallbacksIT] cannot make with one callback: many at once, and those of a disk.
class IsolationIT {
    private static final Duration TIMEOUT = Duration.ofMinutes(1);
    private static final Set<MemberId> ALONE = Set.of(MemberId.of(1));
    private static final int BLOCKED_GROUPS = 20;

    private final CompletableFuture<Void> unblocked = new CompletableFuture<>();
    private final AtomicInteger blocked = new AtomicInteger();

    @TempDir private Path directory;

    @AfterEach
    void unblock() {
        unblocked.complete(null);
    }

    private void block() {
        blocked.incrementAndGet();
        unblocked.join();
    }

    private RaftHost<Long> host(StateMachines<Long> machines) throws IOException {
        return builder(machines).open();
    }

    private RaftHostBuilder<Long> builder(StateMachines<Long> machines) {
        return RaftHost.of(machines)
                .id(1)
                .hosts("1=one:1")
                .dataDirectory(directory)
                .transport(new MemoryNetwork().transport(MemberId.of(1)))
                .applyThreads(2)
                .logBytesMax(1 << 20);
    }

    private RaftMemberBuilder<Long> member(StateMachine<Long> machine) {
        return RaftMember.of(machine)
                .id(1)
                .initialMembers("1=one:1")
                .inMemory()
                .transport(new MemoryNetwork().transport(MemberId.of(1)));
    }

    @Test
    void manyBlockedRestoresAndListenersDelayNoOtherGroup() throws IOException {
        var other = new GroupId(100);
        try (var host = host(_ -> new Counters.WithSnapshots(Fault.none()))) {
            for (var group = 1; group <= BLOCKED_GROUPS; group++) {
                var node = host.create(new GroupId(group), ALONE).join();
                node.propose(command()).join();
                node.trigger().snapshot().join();
            }
        }
        var heard = new CopyOnWriteArrayList<RaftState>();
        try (var host =
                host(_ ->
                        new Counters.WithSnapshots(Fault.none()) {
                            @Override
                            public void restore(InputStream in) {
                                block();
                            }
                        })) {
            host.listen(state -> {
                if (state.group().equals(other)) {
                    heard.add(state);
                } else {
                    block();
                }
            });
            until("all restores and listeners block", () -> blocked.get() == 2 * BLOCKED_GROUPS);

            assertThat(host.create(other, ALONE).join().propose(command()).join().result()).isOne();
            until(
                    "the listener hears of the leader",
                    () -> heard.stream().anyMatch(RaftState::isLeader));
            host.stop(other).join();
            until("the listener hears of its end", () -> !heard.getLast().isLeader());
            unblock();
        }
    }

    @Test
    void aGroupsStateMachineIsClosedBeforeItsNextIsOpened() throws IOException {
        var group = new GroupId(1);
        var calls = new CopyOnWriteArrayList<String>();
        var machines =
                new StateMachines<Long>() {
                    @Override
                    public StateMachine<Long> open(GroupId opened) {
                        calls.add("open " + opened.value());
                        return new Counters.WithSnapshots(Fault.none());
                    }

                    @Override
                    public void close(GroupId closed, StateMachine<Long> machine) {
                        block();
                        calls.add("closed " + closed.value());
                    }
                };
        try (var host = host(machines)) {
            host.create(group, ALONE).join().propose(command()).join();
            var _ = host.stop(group);
            until("close blocks", () -> blocked.get() == 1);

            var started = host.start(group);
            host.create(new GroupId(2), ALONE).join();
            unblock();
            started.join();

            assertThat(calls).containsExactly("open 1", "open 2", "closed 1", "open 1");
        }
    }

    @Test
    void anInterruptedThreadOpensAndKeepsItsInterrupt() throws IOException {
        Thread.currentThread().interrupt();
        try (var _ = member(new Counters.WithSnapshots(Fault.none())).start()) {
            assertThat(Thread.interrupted()).as("after a member's start").isTrue();
        }

        Thread.currentThread().interrupt();
        try (var host = host(_ -> new Counters.WithSnapshots(Fault.none()))) {
            assertThat(Thread.interrupted()).as("after a host's").isTrue();
            assertThat(host.create(new GroupId(1), ALONE)).succeedsWithin(TIMEOUT);
        }
    }

    @Test
    void aClosedHostRunsNoCallbackOnTheCallersThread() throws IOException {
        var host = host(_ -> new Counters.WithSnapshots(Fault.none()));
        var node = host.create(new GroupId(1), ALONE).join();
        host.close();
        var listener = new CompletableFuture<Thread>();

        Thread.currentThread().interrupt();
        node.listen(_ -> listener.complete(Thread.currentThread()));
        var _ = node.await().until("anything", _ -> true, TIMEOUT);

        assertThat(Thread.interrupted()).as("the caller's interrupt").isTrue();
        assertThat(listener).succeedsWithin(TIMEOUT).isNotEqualTo(Thread.currentThread());
    }

    /// The groups remember as much as their share of the host's memory holds.
    @Test
    void theHostBoundsTheSessionsOfItsGroups() throws IOException {
        try (var host =
                builder(_ -> Counters.with("ExactlyOnce", Fault.none()))
                        .memoryBytesMax(4 << 20)
                        .open()) {
            var node = host.create(new GroupId(0), ALONE).join();
            node.propose(command()).join();
            assertThat(retryAfter(500, node)).succeedsWithin(TIMEOUT);

            for (var group = 1; group < 64; group++) {
                host.create(new GroupId(group), ALONE).join();
            }
            assertThat(retryAfter(100, node)).succeedsWithin(TIMEOUT);
            assertThat(retryAfter(500, node))
                    .failsWithin(TIMEOUT)
                    .withThrowableThat()
                    .withCauseInstanceOf(RaftException.SessionExpired.class);
        }
    }

    /// Repeats the first of some commands of a new session.
    private static CompletableFuture<?> retryAfter(int commands, RaftNode<Long> node) {
        var once = RequestOptions.DEFAULT.exactlyOnce(node.newRequestId());
        node.proposeAll(Collections.nCopies(commands, command()), once).getLast().join();
        return node.propose(command(), once);
    }

    @Test
    void aStartThatFailsClosesTheApplicationsTransport() {
        var isClosed = new CompletableFuture<Void>();
        var transport =
                new Transport() {
                    @Override
                    public void start(Receiver receiver) {}

                    @Override
                    public void addresses(SortedMap<MemberId, String> addresses) {}

                    @Override
                    public void send(MemberId to, Traffic traffic, byte[] message) {}

                    @Override
                    public void close() {
                        isClosed.complete(null);
                    }
                };
        var ahead = new OnFullDisk();
        ahead.last = new EntryId(1, 5);

        assertThatThrownBy(member(ahead).transport(transport)::start);

        assertThat(isClosed).succeedsWithin(TIMEOUT);
    }

    /// Loses the command at which its disk is full.
    private static class OnFullDisk extends Counters.WithSnapshots implements Durable {
        final AtomicBoolean isFull = new AtomicBoolean();

        OnFullDisk() {
            super(Fault.none());
        }

        @Override
        public Long apply(EntryId id, ByteBuffer command) {
            if (isFull.get()) {
                throw new UncheckedIOException(new IOException("No space left on device"));
            }
            return super.apply(id, command);
        }

        @Override
        public EntryId applied() {
            return last;
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aStateMachineOutlastsAFullDisk(boolean hasSnapshot) throws IOException {
        var machine = new OnFullDisk();
        try (var member = member(machine).start()) {
            member.propose(command()).join();
            if (hasSnapshot) {
                member.trigger().snapshot().join();
            }
            member.propose(command()).join();

            machine.isFull.set(true);
            member.submit(command());
            member.await()
                    .until(
                            "the fault shows",
                            state -> state.apply() != RaftState.ApplyState.APPLYING,
                            TIMEOUT)
                    .join();
            // Between two attempts, the state may be intact for a moment.
            var export = member.trigger().exportSnapshot(directory.resolve("archive.zip"));
            assertThat(export.handle((_, _) -> true)).succeedsWithin(TIMEOUT);
            machine.isFull.set(false);

            assertThat(member.read(Consistency.LINEARIZABLE, () -> machine.count).join())
                    .isEqualTo(3);
        }
    }

    @Test
    void aRestoreWaitsUntilTheViewIsClosed() throws IOException {
        var calls = new CopyOnWriteArrayList<String>();
        var machine =
                new OnFullDisk() {
                    @Override
                    public StateView view() {
                        return count == 1
                                ? super.view()
                                : new StateView() {
                                    @Override
                                    public void writeTo(OutputStream out) throws IOException {
                                        block();
                                        out.write(0);
                                    }

                                    @Override
                                    public void onStored() {
                                        calls.add("onStored");
                                    }

                                    @Override
                                    public void close() {
                                        calls.add("close");
                                    }
                                };
                    }

                    @Override
                    public void restore(InputStream in) throws IOException {
                        calls.add("restore");
                        super.restore(in);
                    }
                };
        try (var member = member(machine).start()) {
            member.propose(command()).join();
            member.trigger().snapshot().join();
            member.propose(command()).join();
            var _ = member.trigger().snapshot();
            until("the view is being written", () -> blocked.get() == 1);

            var _ =
                    member.readLocal(() -> {
                        throw new IOException("a flipped bit");
                    });
            member.await()
                    .until(
                            "the restore waits",
                            state -> state.apply() == RaftState.ApplyState.STALLED,
                            TIMEOUT)
                    .join();
            unblock();

            until("the state is restored", () -> calls.contains("restore"));
            assertThat(calls).startsWith("close", "restore");
        }
    }

    @ParameterizedTest
    @EnumSource(Kind.class)
    void aLogOfYourOwnIsTheMembersDisk(Kind kind) throws Exception {
        var fault = new Fault("write", kind);
        var isArmed = new AtomicBoolean();
        var memory = new MemoryLog();
        var log =
                new LogStore() {
                    @Override
                    public RecoveredLog recovery() {
                        return memory.recovery();
                    }

                    @Override
                    public void write(LogWrite write) throws IOException {
                        fault.in(isArmed.get() ? "write" : "");
                        memory.write(write);
                    }

                    @Override
                    public void purge(EntryId through) throws IOException {
                        memory.purge(through);
                    }

                    @Override
                    public List<Entry> read(long firstIndex, long lastIndex, long bytesMax)
                            throws IOException {
                        return memory.read(firstIndex, lastIndex, bytesMax);
                    }

                    @Override
                    public void close() {
                        new Fault("close", kind).in(kind.isThrown() ? "close" : "");
                    }
                };
        try (var member = member(new Counters.WithSnapshots(Fault.none())).log(log).start()) {
            fault.closeHost = member::close;
            fault.callBackIn = () -> member.submit(command());
            member.propose(command()).join();
            isArmed.set(true);

            var proposed = member.propose(command());
            fault.began.join();

            if (kind.isThrown()) {
                assertThat(member.termination())
                        .failsWithin(TIMEOUT)
                        .withThrowableThat()
                        .matches(failure -> Life.isCausedBy(failure, fault.thrown));
            } else if (kind == Kind.CLOSES_THE_HOST) {
                assertThat(member.termination()).succeedsWithin(TIMEOUT);
            } else {
                fault.unblocked.complete(null);
                assertThat(proposed).succeedsWithin(TIMEOUT);
                assertThat(member.propose(command())).succeedsWithin(TIMEOUT);
            }
        }
    }
}

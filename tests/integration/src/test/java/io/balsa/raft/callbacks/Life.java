package io.balsa.raft.callbacks;

import static io.balsa.raft.callbacks.Hosts.BYSTANDER;
import static io.balsa.raft.callbacks.Hosts.VICTIM;

import io.balsa.raft.Consistency;
import io.balsa.raft.RaftHost;
import io.balsa.raft.RaftNode;
import io.balsa.raft.RequestOptions;
import io.balsa.raft.model.GroupId;
import io.balsa.raft.model.MemberId;
import io.balsa.raft.node.member.Node;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;

/// The life of a replica on host 1, in which every callback is called: it is added with a snapshot,
/// serves requests, takes snapshots, sends one as the leader, and is removed.
final class Life {
    private static final Duration TIMEOUT = Duration.ofSeconds(30);
    private static final MemberId ONE = MemberId.of(1);

    private final Hosts hosts;
    private final Fault fault;

    /// Whether a call or a future has failed with what the fault throws.
    volatile boolean hasSeenTheException;

    /// Starts the groups on hosts 2 and 3.
    Life(Hosts hosts, Fault fault) throws Exception {
        this.hosts = hosts;
        this.fault = fault;
        for (var id = 2; id <= 4; id++) {
            hosts.open(id, Fault.none());
        }
        for (var group : Set.of(VICTIM, BYSTANDER)) {
            var node = hosts.get(2).create(group, Set.of(MemberId.of(2), MemberId.of(3))).get();
            node.propose(command()).get();
        }
        takeSnapshot(node(2, VICTIM));
        takeSnapshot(node(3, VICTIM));
    }

    static ByteBuffer command() {
        return ByteBuffer.allocate(1);
    }

    static boolean isCausedBy(Throwable failure, Throwable cause) {
        return Stream.iterate(failure, Objects::nonNull, Throwable::getCause)
                .anyMatch(cause::equals);
    }

    RaftNode<Long> node(int host, GroupId group) throws InterruptedException {
        while (true) {
            var node =
                    hosts.isOpen(host)
                            ? hosts.get(host).node(group)
                            : Optional.<RaftNode<Long>>empty();
            if (node.isPresent()) {
                return node.get();
            }
            pause();
        }
    }

    Void live() throws Exception {
        var host = open();
        fault.callBackIn = () -> callIn(host);
        fault.closeHost = host::close;
        host.listen(state -> {
            if (state.group().equals(VICTIM)) {
                fault.in("RaftHost#listen");
            }
        });
        retry(() -> hosts.get(2).addReplica(BYSTANDER, ONE));
        retry(() -> hosts.get(2).addReplica(VICTIM, ONE));
        var node = node(1, VICTIM);
        serve(node);
        for (var count = 0; count < 3; count++) {
            retry(() -> node.propose(command()));
            takeSnapshot(node);
        }
        if (fault.callback.matches("Incremental.Merger#.*|Digesting#.*")) {
            fault.unblocked.get(); // These are called in the background, so wait for the checks.
        }
        if (fault.callback.startsWith("StateFiles")) {
            var other = (Node<Long>) node(2, VICTIM);
            retry(() -> other.trigger().readFile(node.state().member(), "zeros", 0, 10));
        }
        while (!node.state().isLeader()) { // Another member may win the election.
            retry(() -> node.membership().transferLeadership(node.state().member()));
            pause();
        }
        retry(() -> hosts.get(2).addReplica(VICTIM, MemberId.of(4)));
        retry(() -> hosts.get(2).removeReplica(VICTIM, ONE));
        node.termination().get();
        if (!fault.callback.equals("Transport#close")) {
            fault.unblocked.get();
        }
        host.close();
        return null;
    }

    private RaftHost<Long> open() throws IOException {
        try {
            return hosts.open(1, fault);
        } catch (IOException | Error failure) {
            hasSeenTheException = isCausedBy(failure, fault.thrown);
            return hosts.open(1, fault);
        }
    }

    private void serve(RaftNode<Long> node) throws Exception {
        node.listen(_ -> fault.in("RaftNode#listen"));
        retry(() -> node.await().until("anything", _ -> fault.in("Await#until", true), TIMEOUT));
        retry(() -> node.read(Consistency.LINEARIZABLE, () -> fault.in("RaftNode#read", true)));
        withCallback("RaftNode#propose", () -> node.propose(command()));
        withCallback(
                "Trigger#snapshot",
                () -> node.propose(command()).thenCompose(_ -> node.trigger().snapshot()));
        if (fault.callback.startsWith("ExactlyOnce")) {
            var once = RequestOptions.DEFAULT.exactlyOnce(node.newRequestId());
            retry(() -> node.propose(command(), once));
            retry(() -> node.propose(command(), once));
        }
        if (fault.callback.startsWith("OnDisk")) {
            node.readLocal(() -> Integer.parseInt("no number")).exceptionally(_ -> null).get();
        }
    }

    /// A callback on a future that is already complete would run on this thread instead.
    private void withCallback(String name, Callable<CompletableFuture<?>> request)
            throws Exception {
        var self = Thread.currentThread();
        while (fault.callback.equals(name) && !fault.began.isDone()) {
            retry(() ->
                    request.call()
                            .thenRun(() ->
                                    fault.in(self.equals(Thread.currentThread()) ? "" : name)));
        }
    }

    private void takeSnapshot(RaftNode<Long> node) throws Exception {
        retry(() -> node.read(Consistency.LINEARIZABLE, () -> true));
        var index = retry(() -> node.trigger().snapshot()).index();
        node.trigger().purge(index);
        node.await().purged(index, TIMEOUT).get();
    }

    private static void callIn(RaftHost<Long> host) {
        host.status();
        for (var group : host.groups()) {
            host.node(group)
                    .ifPresent(node -> {
                        node.listen(_ -> {}).close();
                        node.submit(command());
                        var _ = node.propose(command());
                        var _ = node.read(Consistency.LINEARIZABLE, node::state);
                        var _ = node.trigger().snapshot();
                        var _ = host.start(group);
                    });
        }
    }

    /// Repeats a request until it succeeds, or this thread is interrupted.
    <T> T retry(Callable<? extends Future<? extends T>> request) throws Exception {
        while (true) {
            try {
                return request.call().get();
            } catch (ExecutionException failure) {
                hasSeenTheException |= isCausedBy(failure, fault.thrown);

                pause();
            }
        }
    }

    private static void pause() throws InterruptedException {
        LockSupport.parkNanos(20_000_000);
        if (Thread.interrupted()) {
            throw new InterruptedException();
        }
    }
}

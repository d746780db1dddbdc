package io.balsa.raft.host;

import static java.util.concurrent.CompletableFuture.completedFuture;
import static java.util.concurrent.CompletableFuture.failedFuture;

import io.balsa.raft.GroupId;
import io.balsa.raft.HostStatus;
import io.balsa.raft.RaftException;
import io.balsa.raft.RaftHost;
import io.balsa.raft.log.shared.SharedLog;
import io.balsa.raft.model.ChangeRejection;
import io.balsa.raft.model.MemberId;
import io.balsa.raft.model.Membership;
import io.balsa.raft.node.Hosting;
import io.balsa.raft.node.Node;
import io.balsa.raft.node.PeerMessage;
import io.balsa.raft.node.PeerTransport;
import io.balsa.raft.node.runtime.FailFastRuntime;
import io.balsa.raft.node.runtime.Lane;
import io.balsa.raft.node.runtime.NodeRuntime;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;

/// The implementation behind [RaftHost]: wires up what the groups share, and starts and stops it.
///
/// **Link.** A host joins its transport once. The messages of all groups travel on that link as
/// [PeerMessage.Routed], so the transport batches them per host. The only other message is the
/// [Ping].
///
/// **Lanes.** Besides those of its replicas, a host has five: `groups` runs the event loops, `log`
/// writes and syncs for all groups, `control` starts and stops replicas, `peers` sends pings and
/// tells the replicas when a host fails or returns, and `balancer` transfers leadership.
///
/// **Failures.** A replica that fails stops alone. If the shared log fails, the whole host stops,
/// so that the other hosts notice and replace its quiescent leaders too.
public final class RunningHost<R> {
    /// The id under which hosts join the transport.
    private static final GroupId HOSTS = new GroupId(0);

    private static final Logger LOG = LoggerFactory.getLogger(RaftHost.class);

    private final HostSetup<R> setup;
    private final NodeRuntime runtime;
    private final SharedLog log;
    private final Lane logLane;
    private final Lane peersLane;
    private final Shared shared;
    private final Replicas<R> replicas;
    private final LeaderBalancer balancer;
    private final SplittableRandom random;
    private final long incarnation;
    private final AtomicBoolean isClosing = new AtomicBoolean();
    private final CompletableFuture<Void> termination = new CompletableFuture<>();
    private volatile @Nullable Thread stoppingThread;
    private volatile boolean isListening;

    // On the peers lane.
    private long pingAt = Long.MIN_VALUE;
    private Hosting.Liveness announced;

    private RunningHost(HostSetup<R> setup, SharedLog log) throws IOException {
        this.setup = setup;
        this.log = log;
        var environment = setup.environment();
        runtime = new FailFastRuntime(environment.runtime(), this::fail);
        random = environment.random().split();
        incarnation = random.nextLong();
        logLane = environment.resources().add(runtime.lane("log", this::flush));
        peersLane = runtime.nonBlockingLane("peers", this::runPeers);
        var link = environment.transport().join(HOSTS, new MessageReceiver());
        shared = Shared.of(setup, runtime, link, new Peers(setup, link, peersLane::wake));
        announced = shared.peers().liveness();
        replicas = new Replicas<>(setup, shared, log);
        balancer = new LeaderBalancer(setup, shared, replicas);
    }

    public static <R> RunningHost<R> open(HostSetup<R> setup) throws IOException {
        try {
            return start(setup);
        } catch (IOException | RuntimeException failure) {
            setup.environment().resources().close();
            throw failure;
        }
    }

    private static <R> RunningHost<R> start(HostSetup<R> setup) throws IOException {
        var environment = setup.environment();
        var disk = environment.disk().directory("log");
        var log = SharedLog.open(disk, environment.segmentBytes(), setup.hosts().size() > 1);
        environment.resources().add(log);
        log.repairs().forEach(repair -> LOG.warn("host {}: {}", setup.id(), repair));
        var host = new RunningHost<>(setup, log);
        log.onWork(host.logLane::wake);
        host.replicas.recover();
        host.isListening = true;
        host.peersLane.wake();
        host.balancer.start();
        LOG.info("host {} has started {} groups", setup.id(), host.replicas.running().size());
        return host;
    }

    public Replicas<R> replicas() {
        return replicas;
    }

    public LeaderBalancer balancer() {
        return balancer;
    }

    public Peers peers() {
        return shared.peers();
    }

    public HostStatus status() {
        var running = replicas.running();
        var stopped = replicas.stoppedCount();
        return new HostStatus(
                running.size() + stopped,
                stopped,
                shared.leaders().get(),
                (int) running.stream().filter(replica -> replica.state().leader() == null).count(),
                (int) running.stream().filter(Replica::isQuiescent).count(),
                shared.memory().bytes(),
                peers().liveHosts());
    }

    // ---- Operations ----

    public CompletableFuture<Node<R>> create(GroupId group, Set<MemberId> hosts) {
        var voters = new TreeMap<MemberId, String>();
        try {
            hosts.forEach(host -> voters.put(host, peers().addressOf(host)));
        } catch (IllegalArgumentException unknown) {
            return failedFuture(unknown);
        }
        if (!hosts.contains(setup.id())) {
            return failedFuture(
                    new IllegalArgumentException(
                            "create group %d on one of its hosts %s, not on host %s"
                                    .formatted(group.value(), voters.keySet(), setup.id())));
        }
        Supplier<CompletableFuture<Node<R>>> creation =
                () ->
                        replicas.create(group)
                                .thenCompose(it -> bootstrap(it, Membership.ofVoters(voters)));
        var existing = replicas.running(group);
        return existing != null && existing.state().lastEntry().index() > 0
                ? creation.get()
                : withPermit(creation);
    }

    /// A new group campaigns at once, so creations are paced like elections. That also leaves the
    /// control lane free for the replicas that other hosts' new groups need.
    private CompletableFuture<Node<R>> withPermit(Supplier<CompletableFuture<Node<R>>> creation) {
        var granted = new CompletableFuture<Void>();
        var permit =
                shared.creations().permit(() -> runtime.callBack(() -> granted.complete(null)));
        if (permit.tryAcquire()) {
            granted.complete(null);
        }
        var created = granted.thenCompose(_ -> creation.get());
        var timeout = Duration.ofNanos(setup.groups().timing().electionMinNanos());
        var _ =
                created.thenCompose(node -> node.await().leader(timeout))
                        .whenComplete((_, _) -> permit.release());
        return created;
    }

    private CompletableFuture<Node<R>> bootstrap(Replica<R> replica, Membership first) {
        var node = replica.node();
        var state = node.state();
        var initialVoters = replica.initialVoters();
        var hasChanged = state.effective().index() > 1 || !replica.member().equals(setup.id());
        // It may have voted before a restart, for voters that it no longer knows.
        var hasForgotten = state.term() > 1 && !initialVoters.isKnown();
        if (hasChanged || hasForgotten) {
            return completedFuture(node);
        }
        if (!initialVoters.accept(first.voters())) {
            throw new IllegalStateException(
                    "group %d was created with other hosts than %s: use the same, or a new id"
                            .formatted(replica.group().value(), first.voters()));
        }
        if (state.lastEntry().index() > 0) {
            return completedFuture(node);
        }
        return node.membership()
                .bootstrap(first)
                .thenApply(_ -> node)
                .exceptionallyCompose(failure ->
                        failure.getCause() instanceof RaftException.ChangeRejected rejected
                                        && rejected.reason() instanceof ChangeRejection.GroupExists
                                ? completedFuture(node)
                                : failedFuture(failure));
    }

    public CompletableFuture<Void> move(GroupId group, MemberId from, MemberId to) {
        var replica = replicas.running(group);
        if (isClosing.get()) {
            return failedFuture(stopped());
        }
        if (replica == null) {
            return failedFuture(
                    new IllegalArgumentException(
                            "host %s runs no replica of group %d: call a host that does"
                                    .formatted(setup.id(), group.value())));
        }
        try {
            var pause = Duration.ofNanos(setup.groups().timing().electionMinNanos() / 2);
            return new ReplicaMove(replica.node(), from, to, peers().addressOf(to), pause).run();
        } catch (IllegalArgumentException unknown) {
            return failedFuture(unknown);
        }
    }

    // ---- Lanes ----

    private void flush() {
        log.flush();
        var failure = log.failure();
        if (failure != null) {
            fail(failure);
        }
    }

    @SuppressWarnings("ReferenceEquality") // Each change has a new instance.
    private void runPeers() {
        var now = runtime.now();
        if (now >= pingAt) {
            pingAt = now + setup.groups().timing().heartbeatNanos();
            var address = peers().addressOf(setup.id());
            peers().ping(
                            new Ping(
                                    incarnation,
                                    shared.leaders().get(),
                                    balancer.priority(),
                                    address));
        }
        var liveness = peers().liveness();
        if (liveness != announced) {
            announced = liveness;
            wakeReplicas();
        }
        peersLane.wakeAt(pingAt);
    }

    /// In random order, so that the hosts that survive a failure campaign for different groups.
    private void wakeReplicas() {
        var all = new ArrayList<>(replicas.running());
        Collections.shuffle(all, random);
        all.forEach(Replica::wakeLoop);
    }

    // ---- Shutdown ----

    private void fail(Throwable reason) {
        if (isClosing.compareAndSet(false, true)) {
            LOG.error("host {} is stopping. Fix the cause, then restart it", setup.id(), reason);
            runtime.callBack(() -> {
                stop();
                termination.completeExceptionally(reason);
            });
        }
    }

    public CompletableFuture<Void> termination() {
        return termination;
    }

    public void close() {
        if (isClosing.compareAndSet(false, true)) {
            stop();
            termination.complete(null);
        }
        // Stopping the replicas runs the application's callbacks, which may call this again.
        if (!Thread.currentThread().equals(stoppingThread)) {
            termination.exceptionally(_ -> null).join();
        }
    }

    private RaftException.Stopped stopped() {
        return new RaftException.Stopped("host %s has stopped".formatted(setup.id()), true);
    }

    private void stop() {
        stoppingThread = Thread.currentThread();
        var reason = stopped();
        isListening = false;
        shared.link().close();
        peersLane.close();
        balancer.close(reason);
        replicas.close(reason);
        shared.scheduler().close();
        setup.environment().resources().close();
    }

    /// Receives messages, on transport threads.
    private final class MessageReceiver implements PeerTransport.Receiver {
        @Override
        public void onMessage(MemberId host, PeerMessage message) {
            if (!isListening || !ReplicaIds.isHost(host)) {
                return;
            }
            if (message instanceof PeerMessage.Routed routed) {
                if (ReplicaIds.hostOf(routed.from()).equals(host)
                        && ReplicaIds.hostOf(routed.to()).equals(setup.id())) {
                    replicas.receive(routed);
                }
            } else if (message instanceof PeerMessage.Application(var content)) {
                var ping = Ping.decode(content);
                if (ping != null) {
                    peers().onPing(host, ping);
                }
            }
        }

        @Override
        public void onUnreachable(MemberId host) {
            if (isListening) {
                replicas.running().forEach(replica -> replica.onUnreachable(host));
            }
        }

        @Override
        public void onDisconnected(MemberId host) {
            if (isListening) {
                peers().markDown(host, "it does not accept connections");
            }
        }
    }
}

package io.balsa.raft.host;

import static java.util.concurrent.CompletableFuture.completedFuture;
import static java.util.concurrent.CompletableFuture.failedFuture;

import io.balsa.base.Lane;
import io.balsa.base.LaneRuntime;
import io.balsa.base.thread.Callbacks;
import io.balsa.base.thread.FailFastRuntime;
import io.balsa.raft.HostStatus;
import io.balsa.raft.RaftException;
import io.balsa.raft.RaftHost;
import io.balsa.raft.RaftNode;
import io.balsa.raft.RaftState;
import io.balsa.raft.Subscription;
import io.balsa.raft.log.repair.CommitRecord;
import io.balsa.raft.log.segment.SegmentedLog;
import io.balsa.raft.log.shared.SharedLog;
import io.balsa.raft.metrics.RaftCounters;
import io.balsa.raft.model.ChangeRejection;
import io.balsa.raft.model.GroupId;
import io.balsa.raft.model.MemberId;
import io.balsa.raft.model.Membership;
import io.balsa.raft.net.PeerMessage;
import io.balsa.raft.net.PeerTransport;
import io.balsa.raft.peer.PeerAddress;
import io.balsa.raft.spi.CorruptLogException;
import io.balsa.raft.spi.DiskSpace;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.Supplier;

/// The implementation behind [RaftHost]: wires up what the groups share, and starts and stops it.
///
/// **Link.** A host joins its transport once. The messages of all groups travel on that link as
/// [PeerMessage.Routed], so the transport batches them per host. The only other messages are the
/// [Ping] and those of a [QuorumCheck].
///
/// **Lanes.** Besides those of its replicas, a host has six: `groups` runs the event loops, `log`
/// writes and syncs for all groups, `control` starts and stops replicas, `peers` sends pings and
/// tells the replicas when a host fails or returns, `balancer` transfers leadership, and `space`
/// measures the disk.
///
/// **Failures.** A replica that fails stops alone. If the shared log fails, the whole host stops,
/// so that the other hosts notice and replace its quiescent leaders too.
public final class RunningHost<R> implements RaftHost<R> {
    /// The id under which hosts join the transport.
    private static final GroupId HOSTS = new GroupId(0);

    private static final Logger LOG = LoggerFactory.getLogger(RaftHost.class);

    private final HostSetup<R> setup;
    private final LaneRuntime runtime;
    private final SharedLog log;
    private final Lane logLane;
    private final Lane peersLane;
    private final HostResources shared;
    private final Replicas<R> replicas;
    private final LeaderBalancer balancer;
    private final SplittableRandom random;
    private final long incarnation;
    private final AtomicBoolean isClosing = new AtomicBoolean();
    private final CompletableFuture<Void> termination = new CompletableFuture<>();

    private volatile boolean isListening;

    // On the peers lane.
    private long pingAt = Long.MIN_VALUE;
    private long compactAt = Long.MIN_VALUE;
    private Liveness announced;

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
        shared = HostResources.of(setup, runtime, link, new Peers(setup, link, peersLane::wake));
        announced = shared.peers().liveness();
        replicas = new Replicas<>(setup, shared, log);
        balancer = new LeaderBalancer(setup, shared, replicas, incarnation);
    }

    /// Starts the replicas that it finds. One that cannot start is logged, and stays stopped.
    ///
    /// @throws IOException if the log cannot be opened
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
        var record = new CommitRecord(environment.disk().directory("recovery"));
        var files = environment.disk().directory("log");
        if (setup.hosts().size() == 1
                && record.committed().index() > 0
                && !SegmentedLog.exists(files)) {
            throw new CorruptLogException(
                    "the log of this host is missing, and no other host has its groups:"
                            + " restore it");
        }
        var log = SharedLog.open(files, environment.segmentBytes(), record);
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

    private Peers peers() {
        return shared.peers();
    }

    /// The sums of the counters of all replicas that have run since this host started.
    public RaftCounters counters() {
        return replicas.counters();
    }

    @Override
    public Optional<RaftNode<R>> node(GroupId group) {
        return Optional.ofNullable(replicas.running(group)).map(HostedReplica::node);
    }

    @Override
    public List<GroupId> groups() {
        return replicas.groups();
    }

    @Override
    public Subscription listen(Consumer<RaftState> listener) {
        return replicas.listen(listener);
    }

    @Override
    public HostStatus status() {
        var running = replicas.running();
        var stopped = replicas.stoppedCount();
        return new HostStatus(
                running.size() + stopped,
                stopped,
                (int)
                        running.stream()
                                .filter(replica ->
                                        replica.state().apply() != RaftState.ApplyState.APPLYING)
                                .count(),
                shared.leaders().get(),
                (int) running.stream().filter(replica -> replica.state().leader() == null).count(),
                (int) running.stream().filter(HostedReplica::isQuiescent).count(),
                shared.budgets().memoryBytes(),
                shared.budgets().logBytes(),
                replicas.failures(),
                peers().liveHosts());
    }

    @Override
    public DiskSpace diskSpace() {
        return shared.disk();
    }

    // ---- Operations ----

    @Override
    public CompletableFuture<RaftNode<R>> start(GroupId group) {
        return replicas.start(group);
    }

    @Override
    public CompletableFuture<Void> stop(GroupId group) {
        return replicas.stop(group);
    }

    @Override
    public CompletableFuture<Void> delete(GroupId group) {
        return replicas.delete(group);
    }

    @Override
    public CompletableFuture<Void> drain() {
        return balancer.drain();
    }

    @Override
    public void undrain() {
        balancer.undrain();
    }

    @Override
    public void addHost(MemberId host, String address) {
        peers().add(ReplicaIds.checkHost(host), PeerAddress.parse(address).toString());
    }

    @Override
    public void removeHost(MemberId host) {
        peers().remove(host);
    }

    @Override
    public CompletableFuture<RaftNode<R>> create(GroupId group, Set<MemberId> hosts) {
        return Callbacks.detach(createFrom(null, group, hosts), runtime);
    }

    @Override
    public CompletableFuture<RaftNode<R>> create(
            GroupId group, Set<MemberId> hosts, Path snapshot) {
        return Callbacks.detach(createFrom(snapshot, group, hosts), runtime);
    }

    private CompletableFuture<RaftNode<R>> createFrom(
            @Nullable Path snapshot, GroupId group, Set<MemberId> hosts) {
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
        var first = Membership.ofVoters(voters);
        var seed = snapshot == null ? null : new Replicas.Seed(snapshot, first);
        Supplier<CompletableFuture<RaftNode<R>>> creation =
                () -> replicas.create(group, seed).thenCompose(it -> bootstrap(it, first));
        var existing = replicas.running(group);
        return existing != null && existing.state().lastEntry().index() > 0
                ? creation.get()
                : withPermit(creation);
    }

    /// A new group campaigns at once, so creations are paced like elections. That also leaves the
    /// control lane free for the replicas that other hosts' new groups need.
    private CompletableFuture<RaftNode<R>> withPermit(
            Supplier<CompletableFuture<RaftNode<R>>> creation) {
        var granted = new CompletableFuture<Void>();
        var permit =
                shared.creations().permit(() -> runtime.callBack(() -> granted.complete(null)));
        if (permit.tryAcquire()) {
            granted.complete(null);
        }
        var created = granted.thenCompose(unused -> creation.get());
        var timeout = Duration.ofNanos(setup.groups().timing().electionMinNanos());
        var unused =
                created.thenCompose(node -> node.await().leader(timeout))
                        .whenComplete((result, thrown) -> permit.release());
        return created;
    }

    private CompletableFuture<RaftNode<R>> bootstrap(HostedReplica<R> replica, Membership first) {
        RaftNode<R> node = replica.node();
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
                .thenApply(unused -> node)
                .exceptionallyCompose(failure ->
                        failure.getCause() instanceof RaftException.ChangeRejected rejected
                                        && rejected.reason() instanceof ChangeRejection.GroupExists
                                ? completedFuture(node)
                                : failedFuture(failure));
    }

    @Override
    public CompletableFuture<Void> move(GroupId group, MemberId from, MemberId to) {
        return replace(group, from, to);
    }

    @Override
    public CompletableFuture<Void> addReplica(GroupId group, MemberId to) {
        return replace(group, null, to);
    }

    @Override
    public CompletableFuture<Void> removeReplica(GroupId group, MemberId from) {
        return replace(group, from, null);
    }

    private CompletableFuture<Void> replace(
            GroupId group, @Nullable MemberId from, @Nullable MemberId to) {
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
            var address = to == null ? "" : peers().addressOf(to);
            return Callbacks.detach(
                    new ReplicaMove(replica.node(), from, to, address, pause, balancer.quorums())
                            .run(),
                    runtime);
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
            peers().roundTrips().measure(peers().liveHosts(), now);
            replicas.onHeartbeat();
        }
        var liveness = peers().liveness();
        if (liveness != announced) {
            announced = liveness;
            wakeReplicas();
        }
        if (now >= compactAt) {
            compactAt = now + setup.groups().timing().electionMinNanos();
            wakeLongLogs();
        }
        peersLane.wakeAt(pingAt);
    }

    /// An idle group's share of the log shrinks as other groups write.
    private void wakeLongLogs() {
        if (shared.budgets().hasLongLogs()) {
            replicas.running().stream()
                    .filter(replica -> replica.driver().isLogLong())
                    .forEach(HostedReplica::wakeLoop);
        }
    }

    /// In random order, so that the hosts that survive a failure campaign for different groups.
    private void wakeReplicas() {
        var all = new ArrayList<>(replicas.running());
        Collections.shuffle(all, random);
        all.forEach(HostedReplica::wakeLoop);
    }

    // ---- Shutdown ----

    private void fail(Throwable reason) {
        if (isClosing.compareAndSet(false, true)) {
            LOG.error("host {} is stopping. Fix the cause, then restart it", setup.id(), reason);
            runtime.callBack(() -> Callbacks.terminate(termination, this::stop, () -> reason));
        }
    }

    @Override
    public CompletableFuture<Void> termination() {
        return Callbacks.detach(termination, runtime);
    }

    /// It stops on another thread, because the caller's may be interrupted.
    @Override
    public void close() {
        if (isClosing.compareAndSet(false, true)) {
            runtime.callBack(() -> Callbacks.terminate(termination, this::stop, () -> null));
        }
        Callbacks.await(termination, Long.MAX_VALUE);
    }

    private RaftException.Stopped stopped() {
        return new RaftException.Stopped("host %s has stopped".formatted(setup.id()), true);
    }

    private void stop() {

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
            } else if (message instanceof PeerMessage.Echo echo) {
                peers().roundTrips().receive(host, echo, runtime.now());
            } else if (message instanceof PeerMessage.Application(var content)) {
                var kind = content.hasRemaining() ? content.get() : -1;
                var ping = kind == Ping.KIND ? Ping.decode(content) : null;
                if (ping != null) {
                    peers().onPing(host, ping);
                } else {
                    balancer.receive(host, kind, content);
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

package io.balsa.raft.host;

import static java.util.Objects.requireNonNull;

import io.balsa.base.Lane;
import io.balsa.base.LaneRuntime;
import io.balsa.raft.RaftState;
import io.balsa.raft.Subscription;
import io.balsa.raft.core.Message;
import io.balsa.raft.log.repair.MemberStores;
import io.balsa.raft.model.EntryId;
import io.balsa.raft.model.GroupId;
import io.balsa.raft.model.MemberId;
import io.balsa.raft.model.MembershipStatus;
import io.balsa.raft.model.Role;
import io.balsa.raft.net.PeerMessage;
import io.balsa.raft.net.PeerTransport;
import io.balsa.raft.node.MemberLogger;
import io.balsa.raft.node.RaftSetup;
import io.balsa.raft.node.member.Node;
import io.balsa.raft.node.observer.Observer;

import org.jspecify.annotations.Nullable;
import org.slf4j.MDC;

import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;

/// One member on a host, from its start to its stop. It gives the member its share of the host's
/// threads, link and budgets.
final class HostedReplica<R> {
    private final GroupId group;
    private final MemberId member;
    private final HostResources shared;
    private final Consumer<HostedReplica<R>> onRemoved;
    private final ReplicaDriver driver;
    private final Map<Object, Subscription> subscriptions = new ConcurrentHashMap<>(0);
    private final MemberLogger logger;
    private final GroupLink link = new GroupLink();
    private final InitialVoters initialVoters = new InitialVoters();
    private volatile boolean hasLoggedConflict;

    private volatile @Nullable Node<R> node;
    private volatile GroupScheduler.@Nullable GroupLane loop;
    private volatile @Nullable RaftState state;
    private volatile boolean isQuiescent;
    private volatile boolean isDormant = true;

    // On the event loop, and after it has stopped.
    private boolean isLeader;
    private boolean isRemoved;

    /// When the balancer may next transfer this group's leadership. Only it uses this.
    private long transferableAt = Long.MIN_VALUE;

    /// @param onRemoved called once, on the event loop, if the member is removed from its group
    HostedReplica(
            GroupId group,
            MemberId member,
            HostResources shared,
            Consumer<HostedReplica<R>> onRemoved) {
        this.group = group;
        this.member = member;
        this.shared = shared;
        this.onRemoved = onRemoved;
        driver = new ReplicaDriver(this, shared);
        logger = MemberLogger.of(group);
    }

    RaftSetup.Environment environment(MemberStores stores, RandomGenerator random) {
        return new RaftSetup.Environment(
                new GroupRuntime(),
                stores.log(),
                stores.snapshots(),
                new GroupTransport(),
                random,
                Observer.NONE,
                driver);
    }

    void start(RaftSetup<R> setup, EntryId applied) {
        node = Node.start(setup, applied);
        var membership = node().state().effective();
        if (membership.index() == 1) {
            var unused = initialVoters.accept(membership.membership().voters());
        }
    }

    InitialVoters initialVoters() {
        return initialVoters;
    }

    ReplicaDriver driver() {
        return driver;
    }

    /// Call it after the member has stopped.
    void onStopped() {
        setLeader(false);
    }

    /// Subscribes once for each `key`.
    void listen(Object key, Consumer<RaftState> listener) {
        subscriptions.computeIfAbsent(key, absent -> node().listen(listener));
    }

    void unlisten(Object key) {
        var subscription = subscriptions.remove(key);
        if (subscription != null) {
            subscription.close();
        }
    }

    GroupId group() {
        return group;
    }

    MemberId member() {
        return member;
    }

    Node<R> node() {
        return requireNonNull(node, "only a replica that has started is visible");
    }

    /// Its state after the latest iteration. Cheaper than [Node#state].
    RaftState state() {
        var latest = state;
        return latest == null ? node().state() : latest;
    }

    boolean isQuiescent() {
        return isQuiescent;
    }

    void wakeLoop() {
        var lane = loop;
        if (lane != null) {
            lane.wake();
        }
    }

    void expediteLoop() {
        var lane = loop;
        if (lane != null) {
            lane.expedite();
        }
    }

    /// Returns false if this was already attempted within the last `intervalNanos`.
    boolean beginTransfer(long now, long intervalNanos) {
        if (now < transferableAt) {
            return false;
        }
        transferableAt = now + intervalNanos;
        return true;
    }

    // ---- From the link ----

    void receive(PeerMessage.Routed routed) {
        var receiver = link.receiver;
        if (hasOtherInitialVoters(routed)) {
            logConflict(routed.from());
        } else if (receiver != null) {
            receiver.onMessage(routed.from(), routed.message());
            if (isDormant && routed.message().body() instanceof PeerMessage.Protocol) {
                expediteLoop(); // Another host is waiting for the response.
            }
        }
    }

    /// A member with a longer log rejects such a candidate itself.
    private boolean hasOtherInitialVoters(PeerMessage.Routed routed) {
        return routed.initialVoters() != PeerMessage.Routed.NO_DIGEST
                && state().lastEntry().index() <= 1
                && !initialVoters.accept(routed.initialVoters());
    }

    private void logConflict(MemberId candidate) {
        if (!hasLoggedConflict) {
            hasLoggedConflict = true;
            logger.error(
                    "member {} does not vote for member {}, which was created with other hosts."
                            + " Delete the group, and create one with a new id",
                    member,
                    candidate);
        }
    }

    /// A quiescent member has nothing in flight that could have been lost.
    void onUnreachable(MemberId host) {
        var receiver = link.receiver;
        if (receiver != null && !isQuiescent) {
            for (var peer : link.peers) {
                if (ReplicaIds.hostOf(peer).equals(host)) {
                    receiver.onUnreachable(peer);
                }
            }
        }
    }

    // ---- For the driver ----

    MemberLogger logger() {
        return logger;
    }

    /// Called at the end of each iteration of the event loop.
    void onIteration(RaftState state, boolean isQuiescent) {
        this.state = state;
        this.isQuiescent = isQuiescent;
        isDormant =
                isQuiescent || (state.leader() == null && state.role() instanceof Role.Follower);
        setLeader(state.role() instanceof Role.Leader);
        if (!isRemoved && !isLeader && state.membershipStatus() == MembershipStatus.REMOVED) {
            isRemoved = true;
            onRemoved.accept(this);
        }
    }

    private void setLeader(boolean isLeader) {
        if (isLeader != this.isLeader) {
            this.isLeader = isLeader;
            shared.leaders().addAndGet(isLeader ? 1 : -1);
        }
    }

    private final class GroupRuntime implements LaneRuntime {
        @Override
        public long now() {
            return shared.threads().now();
        }

        /// The disk lane only queues writes for the shared log. Log events on the other lanes,
        /// including the state machine's, have the group in their [MDC].
        @Override
        public Lane lane(String name, Runnable task) {
            return name.equals("disk")
                    ? shared.scheduler().lane(task, () -> false)
                    : shared.threads().lane(name, () -> runForGroup(task));
        }

        private void runForGroup(Runnable task) {
            MDC.put("group", Long.toString(group.value()));
            try {
                task.run();
            } finally {
                MDC.remove("group");
            }
        }

        /// A member's only such lane is its event loop.
        @Override
        public Lane nonBlockingLane(String name, Runnable task) {
            var lane = shared.scheduler().lane(task, () -> isDormant);
            loop = lane;
            return lane;
        }

        @Override
        public void callBack(Runnable completion) {
            shared.threads().callBack(completion);
        }

        @Override
        public void execute(Runnable code) {
            shared.threads().execute(() -> runForGroup(code));
        }
    }

    private final class GroupTransport implements PeerTransport {
        @Override
        public Link join(GroupId joining, Receiver receiver) {
            link.receiver = receiver;
            return link;
        }

        @Override
        public void close() {
            link.close();
        }
    }

    private final class GroupLink implements PeerTransport.Link {
        private volatile PeerTransport.@Nullable Receiver receiver;
        private volatile List<MemberId> peers = List.of();

        @Override
        public void members(SortedMap<MemberId, String> addresses) {
            peers = List.copyOf(addresses.keySet());
            addresses.forEach(shared.peers()::learn);
        }

        /// An earlier replica on this host no longer exists.
        @Override
        public void send(MemberId to, PeerMessage message) {
            var host = ReplicaIds.hostOf(to);
            if (receiver != null
                    && !host.equals(ReplicaIds.hostOf(member))
                    && !isPremature(to, message)) {
                var voters = initialVoters.digestFor(message);
                shared.link()
                        .send(host, new PeerMessage.Routed(group, member, to, message, voters));
            }
        }

        /// Whether `message` would create the replica of a learner too early. Its addition must be
        /// committed, because nothing would delete the replica if that entry were overwritten. So
        /// must the removal of the voter on its host, whose data the new replica replaces.
        private boolean isPremature(MemberId to, PeerMessage message) {
            var latest = state;
            if (latest == null
                    || !Replicas.createsReplica(message)
                    || latest.membership().isEmpty()
                    || latest.membership().isVoter(to)) {
                return false;
            }
            var committed = latest.committed().membership();
            var host = ReplicaIds.hostOf(to);
            return !(committed.isMember(to) || committed.retired().contains(to))
                    || committed.voters().stream()
                            .filter(voter -> voter.compareTo(to) < 0)
                            .anyMatch(voter -> ReplicaIds.hostOf(voter).equals(host));
        }

        @Override
        public void close() {
            receiver = null;
        }
    }

    /// Keeps the first election of a group among replicas that were created with the same voters.
    ///
    /// Every initial membership is entry 1 of term 1, so the protocol takes different ones for the
    /// same entry, and their replicas could form disjoint quorums. So the requests of the first
    /// election carry a digest of the voters. A replica keeps the first digest that it sees, in a
    /// request or in its own creation, and rejects all others. Thread-safe.
    static final class InitialVoters {
        private static final long UNKNOWN = PeerMessage.Routed.NO_DIGEST;

        private final AtomicLong digest = new AtomicLong(UNKNOWN);

        /// Returns whether these are the replica's initial voters, which they become if it has
        /// none.
        boolean accept(SortedSet<MemberId> voters) {
            var sum = 0L;
            for (var voter : voters) {
                sum = (sum ^ voter.value()) * 0x9E37_79B9_7F4A_7C15L;
                sum ^= sum >>> 29;
            }
            return accept(sum == UNKNOWN ? ~UNKNOWN : sum);
        }

        boolean accept(long offered) {
            return digest.compareAndSet(UNKNOWN, offered) || digest.get() == offered;
        }

        boolean isKnown() {
            return digest.get() != UNKNOWN;
        }

        /// The digest to send with `message`.
        long digestFor(PeerMessage message) {
            var lastIndex =
                    switch (message.body()) {
                        case PeerMessage.Protocol(Message.RequestPreVote request, var unused) ->
                                request.lastEntry().index();
                        case PeerMessage.Protocol(Message.RequestVote request, var unused) ->
                                request.lastEntry().index();
                        default -> 0L;
                    };
            return lastIndex == 1 ? digest.get() : UNKNOWN;
        }
    }
}

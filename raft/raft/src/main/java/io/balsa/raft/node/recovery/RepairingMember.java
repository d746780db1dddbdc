package io.balsa.raft.node.recovery;

import static java.util.concurrent.CompletableFuture.completedFuture;
import static java.util.concurrent.CompletableFuture.failedFuture;

import io.balsa.base.thread.Callbacks;
import io.balsa.raft.Applied;
import io.balsa.raft.Await;
import io.balsa.raft.Consistency;
import io.balsa.raft.GroupMembership;
import io.balsa.raft.RaftException;
import io.balsa.raft.RaftMember;
import io.balsa.raft.RaftState;
import io.balsa.raft.RequestId;
import io.balsa.raft.RequestOptions;
import io.balsa.raft.RuntimeSwitches;
import io.balsa.raft.Subscription;
import io.balsa.raft.Trigger;
import io.balsa.raft.model.DiskState;
import io.balsa.raft.model.EntryId;
import io.balsa.raft.model.GroupId;
import io.balsa.raft.model.LogTrust;
import io.balsa.raft.model.MemberId;
import io.balsa.raft.model.Membership;
import io.balsa.raft.model.MembershipChange;
import io.balsa.raft.model.MembershipEntry;
import io.balsa.raft.model.MembershipStatus;
import io.balsa.raft.model.Role;
import io.balsa.raft.node.member.Node;
import io.balsa.raft.spi.DiskSpace;

import org.jspecify.annotations.Nullable;

import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/// A member whose data was damaged when it was started. It stands for the node that starts after
/// the repair, so that an application need not know: requests wait as they would for a leader.
public final class RepairingMember<R> implements RaftMember<R> {
    private final MemberRecovery.Setup<R> setup;
    private final Runnable wakeRecovery;
    private final WaitingRequests<R> requests;
    private final CompletableFuture<Void> termination = new CompletableFuture<>();

    /// Set by whichever comes first: the start of the node, or the end of the member.
    private final AtomicBoolean isClaimed = new AtomicBoolean();

    private volatile Membership membership = Membership.NONE;
    private volatile boolean isOverruled;

    RepairingMember(MemberRecovery.Setup<R> setup, Runnable wakeRecovery) {
        this.setup = setup;
        this.wakeRecovery = wakeRecovery;
        requests = new WaitingRequests<>(setup.runtime(), setup.limits(), wakeRecovery);
    }

    // ---- For the recovery ----

    void show(Membership readable) {
        membership = readable;
    }

    /// Whether an operator wants the member to start without what is damaged.
    boolean isOverruled() {
        return isOverruled;
    }

    /// See [WaitingRequests#expire].
    long expire(long now) {
        return requests.expire(now);
    }

    void continueAs(Node<R> node) {
        if (!requests.start(node)) {
            node.stop();
        }
        var unused =
                node.termination()
                        .whenComplete((stopped, failure) ->
                                Callbacks.terminate(
                                        termination,
                                        () -> {},
                                        () ->
                                                failure == null
                                                        ? null
                                                        : Callbacks.unwrapped(failure)));
    }

    boolean hasEnded() {
        return requests.isStopped();
    }

    /// Returns whether the recovery may start the node, which then ends the member.
    boolean claimStart() {
        return isClaimed.compareAndSet(false, true);
    }

    /// Ends the member, because its node will never start.
    void fail(Throwable failure) {
        requests.stop("member %s cannot start: %s".formatted(setup.self(), failure.getMessage()));
        isClaimed.set(true);
        terminate(failure);
    }

    /// A node that is starting is stopped by [#continueAs], and closes the resources itself.
    private void stop() {
        requests.stop("member %s has stopped".formatted(setup.self()));
        if (isClaimed.compareAndSet(false, true)) {
            terminate(null);
        }
    }

    private void terminate(@Nullable Throwable failure) {
        setup.runtime()
                .callBack(() ->
                        Callbacks.terminate(termination, setup.resources()::close, () -> failure));
    }

    /// Passes the node to `action` once it has started, unless the result is closed before.
    public Subscription whenStarted(Consumer<Node<R>> action) {
        var key = new Object();
        requests.set(key, action);
        return () -> requests.unset(key);
    }

    private void ifStarted(Consumer<Node<R>> action) {
        var node = requests.node();
        if (node != null) {
            action.accept(node);
        }
    }

    private <T> CompletableFuture<T> later(Function<Node<R>, CompletableFuture<T>> request) {
        return requests.add(
                timeoutOf(RequestOptions.DEFAULT), 0, (node, rest) -> request.apply(node));
    }

    private Duration timeoutOf(RequestOptions options) {
        return options.timeout().isZero()
                ? Duration.ofNanos(setup.limits().requestTimeoutNanos())
                : options.timeout();
    }

    private <T> CompletableFuture<T> later(
            RequestOptions options, long bytes, WaitingRequests.Request<R, T> request) {
        return options.failsFast() && requests.node() == null
                ? failedFuture(new RaftException.NoLeader("this member's data is being repaired"))
                : requests.add(timeoutOf(options), bytes, request);
    }

    private void overrule() {
        isOverruled = true;
        wakeRecovery.run();
    }

    // ---- Requests ----

    @Override
    public CompletableFuture<Applied<R>> propose(ByteBuffer command) {
        return propose(command, RequestOptions.DEFAULT);
    }

    @Override
    public CompletableFuture<Applied<R>> propose(ByteBuffer command, RequestOptions options) {
        var started = requests.node();
        if (started != null) {
            return started.propose(command, options);
        }
        var own = copyOf(command);
        return later(
                options,
                own.remaining(),
                (node, rest) -> node.propose(own, options.withTimeout(rest)));
    }

    private static ByteBuffer copyOf(ByteBuffer command) {
        return ByteBuffer.allocate(command.remaining()).put(command.duplicate()).flip();
    }

    @Override
    public List<CompletableFuture<Applied<R>>> proposeAll(List<ByteBuffer> commands) {
        return proposeAll(commands, RequestOptions.DEFAULT);
    }

    @Override
    public List<CompletableFuture<Applied<R>>> proposeAll(
            List<ByteBuffer> commands, RequestOptions options) {
        var started = requests.node();
        if (started != null) {
            return started.proposeAll(commands, options);
        }
        var own = commands.stream().map(RepairingMember::copyOf).toList();
        var bytes = own.stream().mapToLong(ByteBuffer::remaining).sum();
        var all =
                later(
                        options,
                        bytes,
                        (node, rest) ->
                                completedFuture(node.proposeAll(own, options.withTimeout(rest))));
        return IntStream.range(0, own.size())
                .mapToObj(at -> all.thenCompose(each -> each.get(at)))
                .toList();
    }

    @Override
    public boolean submit(ByteBuffer command) {
        var node = requests.node();
        return node != null && node.submit(command);
    }

    @Override
    public <T> CompletableFuture<T> read(Consistency consistency, Callable<T> query) {
        return read(consistency, query, RequestOptions.DEFAULT);
    }

    @Override
    public <T> CompletableFuture<T> read(
            Consistency consistency, Callable<T> query, RequestOptions options) {
        return later(
                options,
                0,
                (node, rest) -> node.read(consistency, query, options.withTimeout(rest)));
    }

    @Override
    public <T> CompletableFuture<LocalRead<T>> readLocal(Callable<T> query) {
        return later(node -> node.readLocal(query));
    }

    @Override
    public RequestId newRequestId() {
        var node = requests.node();
        return node != null ? node.newRequestId() : new RequestId(UUID.randomUUID(), 0, 1);
    }

    // ---- State ----

    @Override
    public RaftState state() {
        var node = requests.node();
        if (node != null) {
            return node.state();
        }
        var known = new MembershipEntry(EntryId.NONE, membership);
        return new RaftState(
                GroupId.FIRST,
                setup.self(),
                MembershipStatus.of(setup.self(), membership, membership, false),
                LogTrust.REPAIRING,
                DiskState.WRITABLE,
                hasEnded() ? RaftState.ApplyState.STOPPED : RaftState.ApplyState.RECOVERING,
                new Role.Follower(null),
                0,
                null,
                new RaftState.LogState(EntryId.NONE, EntryId.NONE, 0, 0, 0, EntryId.NONE),
                known,
                known,
                new TreeMap<>(),
                Long.MAX_VALUE);
    }

    @Override
    public SortedSet<MemberId> divergedFrom() {
        var node = requests.node();
        return node != null ? node.divergedFrom() : Collections.emptySortedSet();
    }

    @Override
    public DiskSpace diskSpace() {
        return setup.space();
    }

    @Override
    public Subscription listen(Consumer<RaftState> listener) {
        var subscription = new CompletableFuture<Subscription>();
        requests.set(subscription, node -> subscription.complete(node.listen(listener)));
        return () -> {
            requests.unset(subscription);
            subscription.getNow(() -> {}).close();
        };
    }

    @Override
    public Await await() {
        return new LaterAwait();
    }

    // ---- Administration ----

    @Override
    public GroupMembership membership() {
        return new LaterMembership();
    }

    @Override
    public Trigger trigger() {
        return new LaterTrigger();
    }

    @Override
    public RuntimeSwitches switches() {
        return new LaterSwitches();
    }

    // ---- Shutdown ----

    @Override
    public CompletableFuture<Void> termination() {
        return Callbacks.detach(termination, setup.runtime());
    }

    @Override
    public CompletableFuture<Void> shutdown(Duration timeout) {
        stop();
        var node = requests.node();
        return node != null ? node.shutdown(timeout) : termination();
    }

    @Override
    public void close() {
        stop();
        var node = requests.node();
        if (node != null) {
            node.close();
        } else {
            Callbacks.await(termination, Long.MAX_VALUE);
        }
    }

    private final class LaterAwait implements Await {
        @Override
        public CompletableFuture<RaftState> leader(Duration timeout) {
            return requests.add(timeout, 0, (node, rest) -> node.await().leader(rest));
        }

        @Override
        public CompletableFuture<RaftState> leader(MemberId leader, Duration timeout) {
            return requests.add(timeout, 0, (node, rest) -> node.await().leader(leader, rest));
        }

        @Override
        public CompletableFuture<RaftState> role(Class<? extends Role> role, Duration timeout) {
            return requests.add(timeout, 0, (node, rest) -> node.await().role(role, rest));
        }

        @Override
        public CompletableFuture<RaftState> log(long index, Duration timeout) {
            return requests.add(timeout, 0, (node, rest) -> node.await().log(index, rest));
        }

        @Override
        public CompletableFuture<RaftState> committed(long index, Duration timeout) {
            return requests.add(timeout, 0, (node, rest) -> node.await().committed(index, rest));
        }

        @Override
        public CompletableFuture<RaftState> applied(long index, Duration timeout) {
            return requests.add(timeout, 0, (node, rest) -> node.await().applied(index, rest));
        }

        @Override
        public CompletableFuture<RaftState> membership(Membership membership, Duration timeout) {
            return requests.add(
                    timeout, 0, (node, rest) -> node.await().membership(membership, rest));
        }

        @Override
        public CompletableFuture<RaftState> voters(SortedSet<MemberId> voters, Duration timeout) {
            return requests.add(timeout, 0, (node, rest) -> node.await().voters(voters, rest));
        }

        @Override
        public CompletableFuture<RaftState> snapshot(long index, Duration timeout) {
            return requests.add(timeout, 0, (node, rest) -> node.await().snapshot(index, rest));
        }

        @Override
        public CompletableFuture<RaftState> purged(long index, Duration timeout) {
            return requests.add(timeout, 0, (node, rest) -> node.await().purged(index, rest));
        }

        @Override
        public CompletableFuture<RaftState> recovered(Duration timeout) {
            return requests.add(timeout, 0, (node, rest) -> node.await().recovered(rest));
        }

        @Override
        public CompletableFuture<RaftState> until(
                String what, Predicate<RaftState> condition, Duration timeout) {
            return requests.add(
                    timeout, 0, (node, rest) -> node.await().until(what, condition, rest));
        }
    }

    private final class LaterMembership implements GroupMembership {
        @Override
        public CompletableFuture<RaftState> bootstrap(Membership first) {
            return later(node -> node.membership().bootstrap(first));
        }

        @Override
        public CompletableFuture<MembershipEntry> change(MembershipChange change) {
            return later(node -> node.membership().change(change));
        }

        @Override
        public CompletableFuture<MembershipEntry> change(
                MembershipChange change, EntryId expected) {
            return later(node -> node.membership().change(change, expected));
        }

        @Override
        public CompletableFuture<MembershipEntry> addLearner(
                MemberId member, String address, boolean autoPromote) {
            return later(node -> node.membership().addLearner(member, address, autoPromote));
        }

        @Override
        public CompletableFuture<MembershipEntry> remove(MemberId member) {
            return later(node -> node.membership().remove(member));
        }

        @Override
        public CompletableFuture<MembershipEntry> move(MemberId member, String address) {
            return later(node -> node.membership().move(member, address));
        }

        @Override
        public CompletableFuture<Void> transferLeadership(MemberId to) {
            return later(node -> node.membership().transferLeadership(to));
        }

        @Override
        public CompletableFuture<Void> transferLeadership() {
            return later(node -> node.membership().transferLeadership());
        }

        @Override
        public CompletableFuture<Void> transferLeadershipIfLeader() {
            return later(node -> node.membership().transferLeadershipIfLeader());
        }

        @Override
        public CompletableFuture<Void> allowNextRevert(MemberId member, boolean isAllowed) {
            return later(node -> node.membership().allowNextRevert(member, isAllowed));
        }

        @Override
        public CompletableFuture<Void> vouchForThisMember() {
            overrule();
            return later(node -> node.membership().vouchForThisMember());
        }

        @Override
        public CompletableFuture<RaftState> forceRecovery() {
            overrule();
            return later(node -> node.membership().forceRecovery());
        }

        @Override
        public CompletableFuture<SortedSet<MemberId>> membersBelow(int version) {
            return later(node -> node.membership().membersBelow(version));
        }

        @Override
        public CompletableFuture<RaftState> awaitCaughtUp(
                MemberId member, long lagEntriesMax, Duration timeout) {
            return requests.add(
                    timeout,
                    0,
                    (node, rest) -> node.membership().awaitCaughtUp(member, lagEntriesMax, rest));
        }
    }

    private final class LaterTrigger implements Trigger {
        @Override
        public void elect(boolean preVote) {
            ifStarted(node -> node.trigger().elect(preVote));
        }

        @Override
        public void heartbeat() {
            ifStarted(node -> node.trigger().heartbeat());
        }

        @Override
        public void purge(long through) {
            ifStarted(node -> node.trigger().purge(through));
        }

        @Override
        public CompletableFuture<EntryId> snapshot() {
            return later(node -> node.trigger().snapshot());
        }

        @Override
        public CompletableFuture<EntryId> exportSnapshot(Path archive) {
            return later(node -> node.trigger().exportSnapshot(archive));
        }
    }

    private final class LaterSwitches implements RuntimeSwitches {
        @Override
        public void receive(boolean isOn) {
            requests.set("receive", node -> node.switches().receive(isOn));
        }

        @Override
        public void elect(boolean isOn) {
            requests.set("elect", node -> node.switches().elect(isOn));
        }

        @Override
        public void heartbeat(boolean isOn) {
            requests.set("heartbeat", node -> node.switches().heartbeat(isOn));
        }

        @Override
        public void promote(boolean isOn) {
            requests.set("promote", node -> node.switches().promote(isOn));
        }

        @Override
        public void stages(boolean isOn) {
            requests.set("stages", node -> node.switches().stages(isOn));
        }
    }
}

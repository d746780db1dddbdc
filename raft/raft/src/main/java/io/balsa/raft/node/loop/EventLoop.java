package io.balsa.raft.node.loop;

import io.balsa.base.thread.FailFastRuntime;
import io.balsa.raft.RaftException;
import io.balsa.raft.RaftState.ApplyState;
import io.balsa.raft.core.Effect;
import io.balsa.raft.core.Effect.Send;
import io.balsa.raft.core.Event;
import io.balsa.raft.core.Message;
import io.balsa.raft.core.Raft;
import io.balsa.raft.core.RaftConfig;
import io.balsa.raft.core.Rejection;
import io.balsa.raft.log.MembershipFormat;
import io.balsa.raft.model.ChangeRejection;
import io.balsa.raft.model.EntryId;
import io.balsa.raft.model.MemberId;
import io.balsa.raft.model.MembershipStatus;
import io.balsa.raft.model.Role;
import io.balsa.raft.net.PeerMessage;
import io.balsa.raft.node.NodeDriver;
import io.balsa.raft.node.RaftSetup;
import io.balsa.raft.node.apply.Applier;
import io.balsa.raft.node.apply.ApplyMonitor;
import io.balsa.raft.node.apply.FutureCompleter;
import io.balsa.raft.node.machine.StateMachineAdapter;
import io.balsa.raft.node.monitor.NodeMetrics;
import io.balsa.raft.node.monitor.OperatorLog;
import io.balsa.raft.node.monitor.RoundTrips;
import io.balsa.raft.node.monitor.StageTimer;
import io.balsa.raft.node.options.NodeLimits;
import io.balsa.raft.node.read.PendingReads;
import io.balsa.raft.node.read.StatePublisher;
import io.balsa.raft.node.space.LogAccount;
import io.balsa.raft.node.space.SharedDisk;
import io.balsa.raft.node.version.VersionGate;
import io.balsa.raft.spi.Entry;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;

/// The event loop of one member: the shell around the protocol core. Each iteration drains a
/// bounded batch from the [Inbox], steps the core with it, and executes the resulting effects, so a
/// whole batch costs one log write and one message per follower. The loop makes no protocol
/// decisions.
///
/// **Threads.** Only this lane touches the core and the pending proposals, reads and changes, so
/// they need no locks. It never blocks, and may share the transport's I/O thread. Disk writes go to
/// [DiskWriter], reads of uncached entries to [LogReader], committed entries to [Applier],
/// snapshots to their own lanes; their completions come back as inbox items. Futures are completed
/// on other threads ([FutureCompleter]), so that no callback can stall the loop.
///
/// **The driver.** The loop does not decide when the core's time passes, nor what the member may
/// take of its process. It calls the [NodeDriver.Hooks] at fixed points of each iteration.
///
/// **Invariants.** The order within an iteration matters:
///
/// - The clock is read once, after the inbox is drained, so no message is stamped earlier than it
///   arrived. Leader leases depend on this (docs/internals/lease-reads.md).
/// - Peer messages are processed before timers, so a queued heartbeat prevents an election; and
///   timers before batched proposals and reads, so a leader that steps down does not accept them.
/// - The core never sees payloads. They are staged in [EntryPayloads] until the same iteration's
///   effects say which of them to append.
/// - A message that depends on a write, such as a vote or an acknowledgement, is part of the
///   `Persist` effect, and the disk lane sends it only once the write is durable. A leader's
///   `AppendEntries` are sent in parallel with its own write (Raft thesis §10.2.1).
/// - The new state is published before the futures of membership changes complete.
///
/// **Failures and crashes.** The loop holds no durable state. A crash loses queued requests and
/// unfinished writes, which this member has not acknowledged; [RestoredState] rebuilds the core's
/// state from the log and the latest snapshot. An exception in an iteration stops the member
/// ([FailFastRuntime]), and [#failAll] then fails pending requests with an error that says whether
/// they may have been applied.
final class EventLoop<R> {
    private static final Logger LOG = LoggerFactory.getLogger(EventLoop.class);

    private static final Logger OPERATOR_LOG = LoggerFactory.getLogger("io.balsa.raft");

    /// The maximum number of items per iteration, which bounds the latency of the first effects.
    /// Followers' responses also wait for whole iterations: if those were long, a busy leader would
    /// see them too late and step down.
    private static final int ITERATION_ITEMS_MAX = 1_024;

    /// How long to wait for the leader's response, in maximum election timeouts.
    private static final int RESPONSE_TIMEOUT_ELECTIONS = 10;

    private final RaftSetup<R> setup;
    private final VersionGate gate;
    private final Lanes<R> lanes;
    private final NodeMetrics metrics;
    private final Inbox<R> inbox;
    private final Raft raft;
    private final CommitNotices link;
    private final EntryPayloads log;
    private final PendingProposals<R> proposals;
    private final PendingReads reads;
    private final LeaderWait<R> leaderWait;
    private final PendingChanges changes;
    private final ForwardedChanges forwardedChanges;
    private final RequestTimeouts timeouts;
    private final StatePublisher statePublisher;
    private final NodeDriver.Hooks driver;
    private final boolean measuresPeers;
    private final LogShortening shortening;
    private final SharedDisk disk;
    private final LogAccount space;
    private final FollowerRoom room;
    private final DiskMonitor diskMonitor;
    private final ApplyMonitor applyMonitor;
    private final SlowLeadership slowLeadership;
    private final List<Inbox.Item<R>> taken = new ArrayList<>();
    private final OperatorLog operatorLog;
    private EntryId addressesEntry = EntryId.NONE;
    private boolean hasLeft;

    /// Membership changes that the driver has deferred.
    private final List<Inbox.Item<R>> deferred = new ArrayList<>();

    /// What the core was last told of the state machine.
    private volatile ApplyState apply = ApplyState.APPLYING;

    /// The last index of the latest snapshot that was received.
    private long receivedIndex;

    /// The first term that this member has led since it started. A forwarded request of an earlier
    /// term may be a second copy of one that it executed before it restarted. A rejection would
    /// tell the sender that the request had no effect, so it gets no response.
    private long firstLedTerm = Long.MAX_VALUE;

    private long now;

    EventLoop(
            RaftSetup<R> setup,
            VersionGate gate,
            RestoredState restoredState,
            Inbox<R> inbox,
            Lanes<R> lanes,
            NodeMetrics metrics) {
        this.metrics = metrics;
        this.setup = setup;
        this.gate = gate;
        this.inbox = inbox;
        this.lanes = lanes;
        link = new CommitNotices(lanes.link());
        log = new EntryPayloads(restoredState, lanes, link, setup.limits().inFlightBytesMax());
        raft =
                new Raft(
                        new RaftConfig(
                                setup.member(),
                                setup.timing(),
                                setup.limits(),
                                setup.options(),
                                StateMachineAdapter.of(setup.machine()).runsAhead()),
                        restoredState.state(),
                        restoredState.sizes()::bytesAt,
                        setup.environment().random());
        var replies = new FutureCompleter(metrics.counterRecorder(), setup.environment().runtime());
        leaderWait = new LeaderWait<>(setup, raft, replies);
        proposals =
                new PendingProposals<>(
                        setup, raft, lanes, link, replies, leaderWait, this::admitProposal);
        reads = new PendingReads(lanes.applier(), replies);
        changes = new PendingChanges(setup.member(), raft, replies);
        forwardedChanges =
                new ForwardedChanges(setup.timing(), raft, link, changes, proposals.lastNumber());
        timeouts = new RequestTimeouts(replies);
        var roundTrips = new RoundTrips(setup.member(), setup.timing(), link);
        statePublisher =
                new StatePublisher(
                        setup,
                        raft,
                        lanes.applier(),
                        lanes.snapshots().traffic()::progress,
                        roundTrips,
                        replies);
        var logger = setup.environment().logger(OPERATOR_LOG);
        operatorLog = new OperatorLog(setup.member(), setup.timing(), logger);

        applyMonitor = new ApplyMonitor(setup.member(), lanes.applier(), logger);
        diskMonitor =
                new DiskMonitor(
                        setup.member(), lanes.writer(), setup.timing().electionMinNanos(), logger);
        slowLeadership = new SlowLeadership(setup.timing(), raft, roundTrips, logger);
        shortening = new LogShortening(setup, raft, lanes, inbox::wake);
        disk = setup.environment().driver().disk();
        space = disk.openAccount(statePublisher::state, inbox::wake);
        room =
                new FollowerRoom(
                        space, setup.limits().inFlightBytesMax(), this::step, this::deliver);
        measuresPeers = !setup.environment().driver().watchesPeers();
        if (!measuresPeers) {
            metrics.ignoreLateHeartbeats();
        }
        driver = setup.environment().driver().attach(setup, new DriverControls());
    }

    /// Whether a small batch of proposals is waiting for more; the loop then wakes up shortly on
    /// its own. Can be called on any thread.
    boolean isGathering() {
        return proposals.suppressesWakeUps();
    }

    long unwrittenBytes() {
        return log.unwrittenBytes();
    }

    StatePublisher statePublisher() {
        return statePublisher;
    }

    /// Runs one iteration. Returns the time of the next one.
    long runIteration() {
        var pace = driver.pace();
        proposals.poll(pace.proposalNanos());
        inbox.drain(ITERATION_ITEMS_MAX, taken::add);
        now =
                setup.environment()
                        .runtime()
                        .now(); // Must follow the drain: docs/internals/lease-reads.md.
        pollApplier();
        driver.beforeItems(now);
        taken.addAll(deferred);
        deferred.clear();
        taken.forEach(this::take);
        taken.clear();
        pollDisk();
        handOverIfSlow();
        renewTermForCharter();
        driver.pollTimers(now);
        if (leaderWait.deadline(now) == now) {
            retryRequests();
        }
        var gatheredAt = proposals.flush(now, this::step);
        var offeredAt = proposals.takeOffered();
        reads.flush(isRemoved(raft), this::step);
        var effects = raft.effects();
        setup.environment().observer().onEffects(effects);
        metrics.onEffects(effects);
        effects.forEach(this::execute);
        log.endIteration(settledThrough(), raft.durableIndex());
        expireRequests();
        updateAddresses();
        driver.afterEffects(now);
        statePublisher.publish(now, pace.statusNanos(), apply, operatorLog);
        reportSpace();
        driver.afterPublish(statePublisher.published());
        if (metrics.observesIterations()) {
            metrics.onIteration(
                    statePublisher.state(), new StageTimer.Batch(offeredAt, gatheredAt), now);
        }
        changes.completeAll();
        link.poll(now, proposals.isGathering(), pace.commitNanos());
        wakeApplier(pace);
        applyMonitor.poll(now);
        return applyMonitor.isStalled() == (apply == ApplyState.STALLED) ? deadline() : now;
    }

    private void retryRequests() {
        var retry = leaderWait.retry(now, proposals.lastInFlight());
        retry.proposals().forEach(commands -> proposals.retry(commands, this::step));
        retry.reads().forEach(query -> reads.add(query, false));
    }

    /// A leader without room rejects as if its disk were stalled, so that the commands wait and are
    /// proposed again, on members of any version.
    private @Nullable Rejection admitProposal(long bytes) {
        var rejection = driver.rejectProposal();
        return rejection == null && isLeader() && !space.take(bytes)
                ? new Rejection.DiskStalled()
                : rejection;
    }

    private void wakeApplier(NodeDriver.Pace pace) {
        var applier = lanes.applier();
        var callersWait = pace.proposalNanos() > 0 && isLeader();
        if (callersWait ? applier.hasWorkBesidesCallers() : applier.hasWork()) {
            applier.wake();
        }
    }

    /// Tells the core whether the state machine keeps up, before it responds to any message.
    private void pollApplier() {
        setApply(
                applyMonitor.isStalled()
                        ? ApplyState.STALLED
                        : hasRecovered() ? ApplyState.APPLYING : ApplyState.RECOVERING);
    }

    /// A learner must have applied the entry that added it, so that it is known to work, and have
    /// all its files. A voter that restores its own snapshot at a start counts as it did before.
    private boolean hasRecovered() {
        var applied = lanes.applier().appliedIndex();
        return applied >= receivedIndex
                && lanes.applier().isIntact()
                && !(isNewMember()
                        && (applied < Math.max(1, raft.membershipEntry().index())
                                || setup.environment().driver().disk().hasDamagedFiles()));
    }

    private boolean isNewMember() {
        var status = raft.membershipStatus();
        return status == MembershipStatus.LEARNER || status == MembershipStatus.NOT_A_MEMBER;
    }

    private void setApply(ApplyState next) {
        if (next != apply) {
            apply = next;
        }
        if (raft.applies() != (next == ApplyState.APPLYING)) {
            step(new Event.ApplyChanged(next == ApplyState.APPLYING));
        }
    }

    /// Whether the next iteration may find the state machine in another state. Can be called on any
    /// thread.
    boolean hasStaleApplyState() {
        return apply != ApplyState.APPLYING || !lanes.applier().isIntact();
    }

    /// A read has bypassed the loop, which must still enforce its timeout. Can be called on any
    /// thread.
    void onLocalRead() {
        if (applyMonitor.arm()) {
            inbox.wake();
        }
    }

    private void pollDisk() {
        var writes = diskMonitor.poll(now);
        if (writes != raft.disk()) {
            step(new Event.DiskChanged(writes));
        }
        if (space.isLong()) {
            shortening.advance(now, disk.isNearlyFull(), this::step);
        }
    }

    private void reportSpace() {
        var bytes = log.sizes().entries() * NodeLimits.ENTRY_BYTES + log.sizes().bytes();
        space.update(bytes, shortening.isTakingSnapshot(), raft.disk());
    }

    private void renewTermForCharter() {
        if (!gate.isUpToDate()
                && isLeader()
                && gate.takeNewTerm(raft.term(), this::possibleMembers)) {
            step(new Event.NewTermRequested());
        }
    }

    /// A removal that is not committed may still be rolled back.
    private Collection<MemberId> possibleMembers() {
        var members = raft.membership().members();
        members.addAll(raft.committedMembership().membership().members());
        return members;
    }

    private void handOverIfSlow() {
        var next = slowLeadership.poll(now);
        if (next != null) {
            step(
                    changes.change(
                            new PeerMessage.GroupChange.TransferLeadership(next), unused -> {}));
        }
    }

    private long deadline() {
        var own =
                Math.min(
                        Math.min(statePublisher.deadline(), link.deadline()),
                        slowLeadership.deadline());
        var watched = Math.min(applyMonitor.deadline(), diskMonitor.deadline());
        var others = Math.min(own, watched);
        var responses = Math.min(timeouts.deadline(), forwardedChanges.deadline());
        var retries = Math.min(proposals.deadline(), leaderWait.wakeAt(now));
        var requests = Math.min(retries, responses);
        return Math.min(driver.deadline(now), Math.min(others, requests));
    }

    /// Fails requests that have timed out or can no longer complete.
    private void expireRequests() {
        if (!hasLeft && isRemoved(raft)) {
            hasLeft = true;
            lanes.applier().end(raft.commitIndex());
        }
        proposals.expire(now);
        forwardedChanges.poll(now);
        timeouts.expire(now, leaderWait);
    }

    /// A removed member gets no more entries, so it cannot complete requests. A removed leader
    /// continues until it has transferred leadership.
    static boolean isRemoved(Raft raft) {
        return raft.membershipStatus() == MembershipStatus.REMOVED
                && !(raft.role() instanceof Role.Leader);
    }

    /// All members have the entries up to this index on disk, and this member has applied them.
    private long settledThrough() {
        var here = Math.min(raft.durableIndex(), lanes.applier().appliedIndex());
        return Math.min(here, raft.matchedByAll());
    }

    /// Gives the transport the addresses in the log.
    private void updateAddresses() {
        var effective = raft.membershipEntry().id();
        if (!effective.equals(addressesEntry)) {
            addressesEntry = effective;
            var addresses = raft.addresses();
            if (!addresses.isEmpty()) {
                link.removed(raft.membership().retired());
                link.members(addresses);
            }
        }
    }

    // ---- Events for the core ----

    private void step(Event offered) {
        var event = driver.filter(offered, now);
        if (event == null) {
            return;
        }
        raft.step(now, event);
        metrics.onEvent(event);
        setup.environment().observer().onEvent(event);
    }

    private void take(Inbox.Item<R> item) {
        if (!isHeldBack(item)) {
            dispatch(item);
        }
    }

    /// Whether the member has deferred or dropped `item`.
    private boolean isHeldBack(Inbox.Item<R> item) {
        if (item instanceof Inbox.Item.ChangeGroup
                || item
                        instanceof
                        Inbox.Item.Receive<R>(
                                var unused,
                                PeerMessage.ChangeRequest ignored,
                                var unusedBytes,
                                var unusedIsCharged)) {
            return driver.defersChange(now) && deferred.add(item);
        }
        return item instanceof Inbox.Item.Receive<R> receive
                && receive.bytes() > 0
                && receive.message() instanceof PeerMessage.Protocol
                && !driver.takesEntries();
    }

    private void dispatch(Inbox.Item<R> item) {
        switch (item) {
            case Inbox.Item.Propose<R>(var caller) -> {
                proposals.propose(caller);
                timeouts.add(caller);
            }
            case Inbox.Item.ProposeAll<R>(var callers, var bytes, var term) -> {
                proposals.proposeTogether(
                        new PendingProposals.Own<>(callers, bytes, term), this::step);
                callers.forEach(timeouts::add);
            }
            case Inbox.Item.TimedProposal<R>(var proposal, var offeredAt) -> {
                proposals.noteOffer(offeredAt);
                take(proposal);
            }
            case Inbox.Item.Read<R>(var query, var lease) -> {
                reads.add(query, lease);
                timeouts.add(query);
            }
            case Inbox.Item.ExpireLater<R>(var request) -> timeouts.add(request);
            case Inbox.Item.Receive<R> received -> receive(received.from(), received.message());
            case Inbox.Item.Unreachable<R>(var member) -> {
                proposals.onUnreachable(member, now);
                step(new Event.Unreachable(member));
            }
            case Inbox.Item.Persisted<R>(var sequence) -> step(new Event.Persisted(sequence));
            case Inbox.Item.AwaitState<R>(var wait) -> statePublisher.add(wait);
            case Inbox.Item.CreateGroup<R> creation -> changes.createGroup(creation, this::step);
            case Inbox.Item.ChangeGroup<R> change -> change(change);
            case Inbox.Item.TrustDecision<R> decision -> changes.decideTrust(decision, this::step);
            case Inbox.Item.OperatorEvent<R>(var request) -> step(request.take());
            case Inbox.Item.LaneEvent<R>(var event) -> onLaneEvent(event);
            case Inbox.Item.Start<R> unused -> start();
        }
    }

    /// The acknowledgement of a snapshot must say that it has yet to be restored.
    private void onLaneEvent(Event event) {
        if (event instanceof Event.SnapshotReceived received) {
            receivedIndex = Math.max(receivedIndex, received.snapshot().last().index());
            pollApplier();
        }
        step(event);
    }

    /// The leader executes the change; other members forward it to the leader.
    private void change(Inbox.Item.ChangeGroup<R> item) {
        var leader = raft.leader();
        if (item.isForwarded() && leader != null && !leader.equals(setup.member())) {
            forwardedChanges.forward(item.what(), leader, item.future(), now);
        } else if (item.what() instanceof PeerMessage.GroupChange.CatchUp) {
            // The leader has changed since the request was made.
            var lost = new PeerMessage.ChangeOutcome.Rejected(new ChangeRejection.LeadershipLost());
            changes.reply(changes.completing(item.future(), lost));
        } else {
            step(changes.change(item.what(), item.future()));
        }
    }

    private void start() {
        raft.start(now);
        driver.start();
        if (setup.bootstrap() != null) {
            step(new Event.Bootstrapped(setup.bootstrap()));
        }
    }

    private void receive(MemberId from, PeerMessage message) {
        switch (message) {
            case PeerMessage.Protocol protocol when !protocol.hasMatchingEntries() ->
                    LOG.warn(
                            "dropped a message from member {} whose entries do not match its"
                                    + " log range",
                            from);
            case PeerMessage.Protocol protocol -> room.receive(from, protocol);
            case PeerMessage.Proposal proposal when proposal.term() < firstLedTerm -> {}
            case PeerMessage.ChangeRequest request
                    when request.term() < firstLedTerm
                            && !(request.what() instanceof PeerMessage.GroupChange.CatchUp) -> {}
            case PeerMessage.Proposal proposal -> proposals.onForwarded(from, proposal);
            case PeerMessage.ProposalAccepted accepted -> proposals.onAccepted(accepted);
            case PeerMessage.ProposalRejected rejected -> proposals.onRejected(rejected);
            case PeerMessage.ChangeRequest request ->
                    forwardedChanges.onRequest(from, request, this::step);
            case PeerMessage.ChangeResponse response ->
                    forwardedChanges.onResponse(from, response, now);
            case PeerMessage.Transfer unused -> {}
            case PeerMessage.AppliedDigest unused -> {} // Routed to other lanes.
            case PeerMessage.Activity activity -> driver.receive(from, activity, now);
            case PeerMessage.Echo echo -> slowLeadership.receive(from, echo, now);
            case PeerMessage.Application unused -> {}
            case PeerMessage.Routed unused -> {}
            case PeerMessage.Labelled unused -> {}
            case PeerMessage.VersionCheck unused -> {}
            case PeerMessage.Repair unused -> {}
        }
    }

    private void deliver(MemberId from, PeerMessage.Protocol message) {
        var protocol = message.message();
        if (raft.isImplausibleTerm(protocol.term())) {
            operatorLog.onImplausibleTerm(from, protocol.term(), raft.term(), now);
        }
        step(new Event.Received(from, protocol));
        if (protocol instanceof Message.HeartbeatResponse response && measuresPeers) {
            slowLeadership.onResponse(response, now);
        }
        if (raft.term() == protocol.term() && from.equals(raft.leader())) {
            log.stage(message.entries()); // Only the leader's entries can be appended.
        }
    }

    // ---- Effects of the core ----

    private void beginTerm(EntryId blank) {
        firstLedTerm = Math.min(firstLedTerm, blank.term());
        var leadership = setup.environment().random().nextLong();
        log.stage(gate.firstEntry(blank, this::possibleMembers, leadership));
    }

    private void execute(Effect effect) {
        switch (effect) {
            case Effect.Accept(var proposal, var first) ->
                    log.stage(proposals.onAccept(proposal, first));
            case Effect.Blank(var id) -> beginTerm(id);
            case Effect.Configure(var id, var membership) ->
                    log.stage(
                            new Entry(
                                    id,
                                    Entry.Kind.MEMBERSHIP,
                                    MembershipFormat.encode(membership)));
            case Effect.Reject(var proposal, var reason) -> proposals.onReject(proposal, reason);
            case Effect.Forward(var proposal, var leader, var term) ->
                    proposals.onForward(proposal, leader, term, now, responseDeadline());
            case Effect.Persist persist -> persist(persist);
            case Send send -> log.send(send);
            case Effect.Commit(var index) -> proposals.onCommit(index, log.commit(index));
            case Effect.ReadAt(var read, var index) -> reads.onReadAt(read, index);
            case Effect.RejectRead(var read, var reason) ->
                    leaderWait.onRejected(reads.remove(read), reason);
            case Effect.ChangeDone done -> changes.onDone(done);
            case Effect.RejectChange rejected -> changes.onReject(rejected);
            case Effect.TransferDone done -> changes.onDone(done);
            case Effect.RejectTransfer rejected -> changes.onReject(rejected);
            case Effect.RevertNoted noted -> changes.onDone(noted);
            case Effect.Restore(var snapshot) -> log.restore(snapshot);
            case Effect.Purge(var through) -> log.purge(through);
            case Effect.SendSnapshot(var to, var term) ->
                    lanes.snapshots().traffic().send(to, term);
            case Effect.CancelSnapshot(var to) -> lanes.snapshots().traffic().cancel(to);
            // It holds only committed entries, so it can stay.
            case Effect.DiscardSnapshot unused -> {}
            case Effect.ReportRevert revert -> operatorLog.onRevert(revert);
        }
    }

    private void persist(Effect.Persist persist) {
        if (driver.defersCompletion(persist)) {
            inbox.deferPersisted();
        }
        log.persist(persist);
    }

    private boolean isLeader() {
        return raft.role() instanceof Role.Leader;
    }

    private long responseDeadline() {
        return now + RESPONSE_TIMEOUT_ELECTIONS * setup.timing().electionMaxNanos();
    }

    /// Fails commands and reads that other lanes are working on. Only call this after the lane has
    /// stopped.
    void failInFlight(RaftException.Stopped maybeApplied) {
        timeouts.failAll(maybeApplied);
        lanes.applier().expireReads(Long.MAX_VALUE);
    }

    /// Fails all pending requests. Only call this after the lane has stopped.
    void failAll(RaftException.Stopped notApplied, RaftException.Stopped maybeApplied) {
        leaderWait.failAll(notApplied);
        proposals.failAll(notApplied, maybeApplied);
        reads.failAll(notApplied);
        changes.failAll(maybeApplied);
        forwardedChanges.failAll(maybeApplied);
        statePublisher.failAll(notApplied);
        deferred.forEach(item -> Inbox.fail(item, notApplied));
        // An iteration that failed has left its items, and may have forwarded some.
        taken.forEach(item -> Inbox.fail(item, maybeApplied));
    }

    /// Tells the other members and the listeners. Only call this after the lane has stopped.
    void onStopped() {
        driver.close();
        statePublisher.publishStop();
        space.close();
    }

    private final class DriverControls implements NodeDriver.Controls {
        @Override
        public Raft core() {
            return raft;
        }

        @Override
        public void step(Event event) {
            EventLoop.this.step(event);
        }

        @Override
        public void send(MemberId to, PeerMessage message) {
            link.send(to, message);
        }

        @Override
        public boolean isIdle() {
            return proposals.isEmpty()
                    && reads.isEmpty()
                    && leaderWait.isEmpty()
                    && changes.isEmpty()
                    && deferred.isEmpty()
                    && !isWriting();
        }

        @Override
        public boolean isWriting() {
            return !lanes.writer().isIdle();
        }

        /// A state machine that has started ahead of the log needs the leader's entries.
        @Override
        public boolean isApplyBlocked() {
            var applier = lanes.applier();
            return apply == ApplyState.STALLED
                    || (!applier.isIntact() && applier.appliedIndex() <= raft.commitIndex());
        }

        @Override
        public boolean awaitsFollowers() {
            return !changes.isEmpty()
                    || !deferred.isEmpty()
                    || !reads.isEmpty()
                    || statePublisher.isFollowed();
        }

        @Override
        public void deferAcknowledgementsOf(long index) {
            inbox.deferAcknowledgementsOf(index);
        }

        @Override
        public long logEntries() {
            return log.sizes().entries();
        }

        @Override
        public long logBytes() {
            return log.sizes().bytes();
        }

        @Override
        public void shortenLog(boolean isUrgent) {
            shortening.advance(now, isUrgent, this::step);
        }

        @Override
        public long cachedBytes() {
            return log.cachedBytes();
        }

        @Override
        public long waitingBytes() {
            return proposals.waitingBytes() + room.refusedBytes();
        }

        @Override
        public void shrinkCache() {
            log.shrinkCache();
        }

        @Override
        public void prepareForPause() {
            statePublisher.refreshFollowers();
            log.shrinkCache();
            timeouts.dropCompleted();
        }
    }
}

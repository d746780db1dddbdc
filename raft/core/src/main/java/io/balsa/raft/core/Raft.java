package io.balsa.raft.core;

import io.balsa.base.check.Check;
import io.balsa.raft.model.ChangeRejection;
import io.balsa.raft.model.DiskState;
import io.balsa.raft.model.EntryId;
import io.balsa.raft.model.FollowerProgress;
import io.balsa.raft.model.LogTrust;
import io.balsa.raft.model.MemberId;
import io.balsa.raft.model.Membership;
import io.balsa.raft.model.MembershipEntry;
import io.balsa.raft.model.MembershipStatus;
import io.balsa.raft.model.Role;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.random.RandomGenerator;

/// The Raft protocol of one member, as a deterministic state machine: [Event]s in, [Effect]s out.
///
/// Call [#step] for each event of a batch, then [#effects] once. A batch of any size yields at most
/// one [Effect.Persist], and its entries go to each follower in as few messages as the [Limits]
/// allow. Deliver [Event.TimePassed] by [#deadline]. The same events at the same times, with the
/// same seed, always yield the same effects.
///
/// **Invariants.** A violation throws [Check.BrokenInvariant], and the member must stop.
///
/// - Time, the term and the commit index never decrease, and there is one vote per term.
/// - Purged index ≤ commit index ≤ last index. Committed entries are never truncated.
/// - Votes and acknowledgements wait until the term and the vote are durable; an acknowledgement
///   also waits for its entries. They are nested in the [Effect.Persist] that they depend on.
/// - A leader's own vote is durable. It replicates entries in parallel with its own write, but
///   counts itself towards a quorum only up to its durable index (Raft thesis §10.2.1).
/// - [Effect.Commit] may exceed the durable index, but [Effect.Purge] never does.
///
/// **Threads.** Not thread-safe, including the accessors. Only the member's event loop calls it
/// once it runs. The core never blocks, reads no clock and performs no I/O: disk and network work
/// happens on other threads, whose results come back as events. Payloads never enter the core;
/// effects name index ranges, which the caller fills in.
///
/// **Crashes.** Only what [Effect.Persist] wrote, the snapshots, and the applied index of a durable
/// state machine survive. The caller must perform writes in order, and report [Event.Persisted]
/// only after the fsync. An unreported write may then be lost without harm, because no vote or
/// acknowledgement depended on it. After a restart, a new instance is built from the
/// [PersistedState]. It starts as a follower, relearns the commit index from the leader, and
/// (unless it is empty) observes leader stickiness for the minimum election timeout, since a
/// leader's lease may still rely on it. A member that comes back empty or with corrupt data is
/// *unproven* and counts towards no majority until a leader has caught it up: see [LogTrust].
public final class Raft {
    private final CoreState state;
    private final Election election;
    private final FollowerReplication followerReplication;
    private final Snapshots snapshots;
    private final MessageFilter messageFilter;

    /// A member with `persisted` on its disk. `sizes` must cover every entry that has appeared in
    /// an effect.
    public Raft(
            RaftConfig config, PersistedState persisted, EntrySizes sizes, RandomGenerator random) {
        state = new CoreState(config, persisted, sizes, random);
        election = new Election(state);
        followerReplication = new FollowerReplication(state);
        snapshots = new Snapshots(state, followerReplication, persisted.snapshot());
        messageFilter = new MessageFilter(state);
    }

    /// Starts the member at time `now`, which may be negative. It starts as a follower.
    public void start(long now) {
        state.passTime(now);
        election.start();
    }

    /// Processes one event.
    public void step(long now, Event event) {
        state.passTime(now);
        if (state.roleState() instanceof LeaderState leaderState) {
            leaderState.passTime();
        }
        switch (event) {
            case Event.TimePassed() -> election.onTimePassed();
            case Event.Received(var from, var message) -> onMessage(from, message);
            case Event.Unreachable(var member) -> onUnreachable(member);
            case Event.Disconnected(var member) -> election.onDisconnected(member);
            case Event.Proposed proposed -> onProposed(proposed);
            case Event.ReadRequested request -> onReadRequested(request);
            case Event.Persisted(var sequence) -> onPersisted(sequence);
            case Event.Bootstrapped(var membership) -> onBootstrapped(membership);
            case Event.MembershipChangeRequested request -> onMembershipChangeRequested(request);
            case Event.TransferRequested request -> onTransferRequested(request);
            case Event.ElectionRequested(var preVote) -> election.onRequested(preVote);
            case Event.NewTermRequested() -> election.renewTerm();
            case Event.EntryRequired(var entry) -> state.campaignPolicy().require(entry);
            case Event.CommitRecalled(var entry) -> followerReplication.recall(entry);
            case Event.HeartbeatRequested() -> onHeartbeatRequested();
            case Event.DiskChanged(var disk) -> onDiskChanged(disk);
            case Event.RoomChanged(var bytes) -> state.setRoom(bytes);
            case Event.ApplyChanged(var applies) -> state.setApplies(applies);
            case Event.RecoveryForced(var change) -> onRecoveryForced(change);
            case Event.SwitchesSet(var switches) -> state.set(switches);
            case Event.SnapshotSaved(var snapshot) -> snapshots.onSaved(snapshot);
            case Event.SnapshotReceived received -> onSnapshotReceived(received);
            case Event.SnapshotFailed(var to) -> snapshots.onFailed(to);
            case Event.PurgeRequested(var through) -> snapshots.onPurgeRequested(through);
            case Event.RevertAllowed allowed -> onRevertAllowed(allowed);
            case Event.VouchedFor(var change) -> state.ownLogTrust().onVouchedFor(change);
        }
        Invariants.hold(state);
    }

    /// The effects of the events since the last call, in execution order.
    public List<Effect> effects() {
        switch (state.roleState()) {
            case LeaderState leaderState -> leaderState.flush();
            case FollowerState followerState when followerState.reads() != null ->
                    followerState.reads().flush();
            case FollowerState unused -> {}
            case CandidateState unused -> {}
        }
        return state.outbox().drain(state);
    }

    /// The time by which [Event.TimePassed] must be delivered; [Long#MAX_VALUE] for never.
    public long deadline() {
        return election.deadline();
    }

    private void onMessage(MemberId from, Message message) {
        if (messageFilter.rejects(from, message)) {
            return;
        }
        if (message.term() > state.term() && Election.advancesTerm(message)) {
            election.observeTerm(message.term());
        }
        switch (message) {
            case Message.RequestPreVote request -> election.onRequestPreVote(from, request);
            case Message.PreVote response -> election.onPreVote(from, response);
            case Message.RequestVote request -> election.onRequestVote(from, request);
            case Message.AppendEntries entries ->
                    followerReplication.onAppendEntries(from, entries);
            case Message.Heartbeat heartbeat -> followerReplication.onHeartbeat(from, heartbeat);
            case Message.CommitNotice notice -> followerReplication.onCommitNotice(from, notice);
            case Message.TimeoutNow request -> onTimeoutNow(request);
            case Message.Removed unused -> election.onRemoved();
            case Message.Isolate notice -> {
                if (state.ownLogTrust().onIsolate(notice)) {
                    election.stepDown();
                }
            }
            case Message.Readmit notice -> state.ownLogTrust().onReadmit(notice);
            case Message.Proven notice -> state.ownLogTrust().onProven(notice);
            case Message.Vote unused -> onMessageIfOfThisTerm(from, message);
            case Message.Appended unused -> onMessageIfOfThisTerm(from, message);
            case Message.Buffered unused -> onMessageIfOfThisTerm(from, message);
            case Message.Conflict unused -> onMessageIfOfThisTerm(from, message);
            case Message.HeartbeatResponse unused -> onMessageIfOfThisTerm(from, message);
            case Message.Isolated unused -> onMessageIfOfThisTerm(from, message);
            case Message.RequestReadIndex unused -> onMessageIfOfThisTerm(from, message);
            case Message.ReadIndex unused -> onMessageIfOfThisTerm(from, message);
        }
    }

    /// For responses and requests for a read index, which count only in their own term.
    private void onMessageIfOfThisTerm(MemberId from, Message message) {
        if (message.term() != state.term()) {
            return;
        }
        switch (state.roleState()) {
            case LeaderState leaderState -> leaderState.onMessage(from, message);
            case FollowerState followerState -> {
                if (message instanceof Message.ReadIndex readIndex
                        && followerState.reads() != null) {
                    followerReplication.learnCommit(followerState, readIndex.index());
                    followerState.reads().onResponse(readIndex.read(), readIndex.index());
                }
            }
            case CandidateState unused when message instanceof Message.Vote vote ->
                    election.onVote(from, vote);
            case CandidateState unused -> {}
        }
    }

    private void onUnreachable(MemberId member) {
        if (state.roleState() instanceof LeaderState leaderState) {
            leaderState.onUnreachable(member);
        }
    }

    /// A leader accepts proposals, a follower forwards them, and other roles reject them.
    private void onProposed(Event.Proposed proposed) {
        switch (state.roleState()) {
            case LeaderState leaderState -> leaderState.propose(proposed);
            case FollowerState followerState
                    when !proposed.isForwarded() && followerState.leader() != null -> {
                var forward =
                        new Effect.Forward(
                                proposed.proposal(), followerState.leader(), state.term());
                state.outbox().emit(forward);
            }
            case FollowerState unused -> reject(proposed);
            case CandidateState unused -> reject(proposed);
        }
    }

    private void reject(Event.Proposed proposed) {
        var reason = new Rejection.NotLeader(state.leader());
        state.outbox().emit(new Effect.Reject(proposed.proposal(), reason));
    }

    private void onReadRequested(Event.ReadRequested request) {
        switch (state.roleState()) {
            case LeaderState leaderState ->
                    leaderState.reads().add(request.read(), request.lease(), null);
            case FollowerState followerState when followerState.reads() != null ->
                    followerState.reads().add(request.read(), request.lease());
            case FollowerState unused -> reject(request);
            case CandidateState unused -> reject(request);
        }
    }

    private void reject(Event.ReadRequested request) {
        state.outbox().emit(new Effect.RejectRead(request.read(), new Rejection.NotLeader(null)));
    }

    private void onSnapshotReceived(Event.SnapshotReceived received) {
        if (messageFilter.ignoresSnapshot(received.from(), received.term())) {
            state.outbox().emit(new Effect.DiscardSnapshot(received.snapshot()));
            return;
        }
        if (received.term() > state.term()) {
            election.observeTerm(received.term());
        }
        snapshots.onReceived(received);
    }

    private void onMembershipChangeRequested(Event.MembershipChangeRequested request) {
        if (state.roleState() instanceof LeaderState leaderState) {
            leaderState.changes().request(request);
        } else {
            reject(request.change(), new ChangeRejection.NotLeader(state.leader()));
        }
    }

    private void onTransferRequested(Event.TransferRequested request) {
        if (state.roleState() instanceof LeaderState leaderState) {
            leaderState.transfer().request(request);
        } else {
            var reason = new ChangeRejection.NotLeader(state.leader());
            state.outbox().emit(new Effect.RejectTransfer(request.transfer(), reason));
        }
    }

    /// The leader of this term transfers leadership to this member (Raft thesis §3.10). The
    /// election starts a later term, so a duplicate of the message has no effect.
    private void onTimeoutNow(Message.TimeoutNow request) {
        if (request.term() == state.term()) {
            election.takeOver();
        }
    }

    /// A leader whose disk becomes unwritable starts a transfer immediately.
    private void onDiskChanged(DiskState disk) {
        state.set(disk);
        if (state.roleState() instanceof LeaderState leaderState) {
            leaderState.transfer().passTime();
        }
    }

    /// Only a leader accepts this, because it catches the other member up before that member's
    /// responses count. The member that lost entries must not readmit itself.
    private void onRevertAllowed(Event.RevertAllowed event) {
        if (state.roleState() instanceof LeaderState leaderState) {
            leaderState.logTrust().onRevertAllowed(event);
        } else {
            reject(event.change(), new ChangeRejection.NotLeader(state.leader()));
        }
    }

    /// The new term has no leader, so its first entry is no other member's. The others are retired,
    /// so that one that returns cannot replace the log.
    private void onRecoveryForced(long change) {
        election.observeTerm(state.term() + 1);
        state.ownLogTrust().onVouchedFor(change);
        state.campaignPolicy().require(EntryId.NONE);
        state.commit(state.log().lastIndex());
        state.configure(state.membership().reducedTo(state.self()));
        election.takeOver();
    }

    private void reject(long change, ChangeRejection reason) {
        state.outbox().emit(new Effect.RejectChange(change, reason));
    }

    private void onHeartbeatRequested() {
        if (state.roleState() instanceof LeaderState leaderState) {
            leaderState.heartbeatNow();
        }
    }

    private void onPersisted(long sequence) {
        state.durability().onPersisted(sequence);
        snapshots.purgeWhatIsDurable();
        switch (state.roleState()) {
            case LeaderState leaderState -> leaderState.onPersisted();
            case CandidateState unused -> election.onPersisted();
            case FollowerState unused -> {}
        }
    }

    /// A member that already belongs to a group ignores this. The log decides, not the ballot,
    /// because a crash during an earlier attempt may have left only the ballot.
    private void onBootstrapped(Membership membership) {
        if (bootstrapRejection(membership) == null) {
            state.begin(membership);
            election.onBootstrapped();
        }
    }

    /// Why this member cannot bootstrap a group with this membership now; null if it can.
    public @Nullable ChangeRejection bootstrapRejection(Membership first) {
        if (state.log().lastIndex() > 0) {
            return new ChangeRejection.GroupExists(state.effectiveMembership().id());
        }
        return first.isVoter(state.self())
                ? null
                : new ChangeRejection.NotAnInitialVoter(state.self());
    }

    // ---- The state of this member ----

    /// Whether `term` is higher than elections could have reached. Messages with such a term are
    /// ignored.
    public boolean isImplausibleTerm(long term) {
        return messageFilter.isImplausibleTerm(term);
    }

    /// Its role in this term.
    public Role role() {
        return state.roleState().role();
    }

    /// Its term; 0 before the first.
    public long term() {
        return state.term();
    }

    /// The leader of this term, if this member knows it.
    public @Nullable MemberId leader() {
        return state.leader();
    }

    /// The last entry of its log, on disk or not.
    public EntryId lastEntry() {
        return state.log().lastEntry();
    }

    /// The commit index, as far as its log reaches.
    public long commitIndex() {
        return state.commit();
    }

    /// When this member last had evidence of a live leader, on its own clock: a message from one
    /// or, as the leader, responses from a quorum. [Long#MIN_VALUE] for never.
    public long heardAt() {
        if (state.roleState() instanceof LeaderState leaderState) {
            state.recordLeaderContact(leaderState.quorumStamp());
        }
        return state.heardAt();
    }

    /// The membership in effect, which is the last one in the log.
    public Membership membership() {
        return state.membership();
    }

    /// The membership in effect, with its entry.
    public MembershipEntry membershipEntry() {
        return state.effectiveMembership();
    }

    /// This member's status in its group.
    public MembershipStatus membershipStatus() {
        return state.campaignPolicy().membershipStatus();
    }

    /// Whether this member's disk accepts writes, as reported to it.
    public DiskState disk() {
        return state.disk();
    }

    /// Whether this member's state machine keeps up, as reported to it.
    public boolean applies() {
        return state.applies();
    }

    /// Whether this member counts towards majorities.
    public LogTrust logTrust() {
        return state.ownLogTrust().logTrust();
    }

    /// The addresses of other members, from the memberships in the log. Includes removed members
    /// that do not know it yet.
    public SortedMap<MemberId, String> addresses() {
        return state.addresses();
    }

    /// The latest committed membership, with its entry.
    public MembershipEntry committedMembership() {
        return state.committedMembership();
    }

    /// The last entry in the latest snapshot; [EntryId#NONE] if there is none.
    public EntryId snapshot() {
        return snapshots.latest();
    }

    /// The last entry that was purged from the log.
    public EntryId purged() {
        return state.log().base();
    }

    /// The log is on disk up to this index.
    public long durableIndex() {
        return state.durability().index();
    }

    /// On a leader, the progress of each follower; empty on other members.
    public SortedMap<MemberId, FollowerProgress> followers() {
        return state.roleState() instanceof LeaderState leaderState
                ? leaderState.followers().described()
                : new TreeMap<>();
    }

    /// On a leader, the last entry that each follower is known to have; empty on other members.
    public SortedMap<MemberId, Long> matched() {
        return state.roleState() instanceof LeaderState leaderState
                ? leaderState.matched()
                : new TreeMap<>();
    }

    /// On a leader, the last entry that all followers are known to have. They do not need these
    /// entries again, unless they lose them. [Long#MAX_VALUE] on other members, and without
    /// followers.
    public long matchedByAll() {
        return state.roleState() instanceof LeaderState leaderState
                ? leaderState.followers().matchedByAll()
                : Long.MAX_VALUE;
    }
}

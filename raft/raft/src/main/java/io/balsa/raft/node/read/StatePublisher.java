package io.balsa.raft.node.read;

import static java.util.Collections.unmodifiableSortedMap;

import io.balsa.raft.RaftException;
import io.balsa.raft.RaftState;
import io.balsa.raft.RaftState.ApplyState;
import io.balsa.raft.RaftState.FollowerStatus;
import io.balsa.raft.RaftState.LogState;
import io.balsa.raft.RaftState.SnapshotTransfer;
import io.balsa.raft.core.Message;
import io.balsa.raft.core.Raft;
import io.balsa.raft.model.FollowerProgress;
import io.balsa.raft.model.MemberId;
import io.balsa.raft.model.Role;
import io.balsa.raft.node.RaftSetup;
import io.balsa.raft.node.apply.Applier;
import io.balsa.raft.node.apply.FutureCompleter;
import io.balsa.raft.node.monitor.OperatorLog;
import io.balsa.raft.node.monitor.RoundTrips;

import org.jspecify.annotations.Nullable;

import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;

/// Publishes a member's state, and notifies waiters and listeners. Runs on the event loop only,
/// except for reading the state.
public final class StatePublisher {
    private static final long NEVER = Long.MIN_VALUE;

    private final RaftSetup<?> setup;
    private final Raft raft;
    private final Applier<?> applier;
    private final Function<MemberId, @Nullable SnapshotTransfer> transfers;
    private final RoundTrips roundTrips;
    private final StateWaits waits;
    private final StateListeners listeners;
    private SortedMap<MemberId, FollowerStatus> followers = unmodifiableSortedMap(new TreeMap<>());
    private long followersNotedAt = NEVER;
    private ApplyState apply = ApplyState.APPLYING;
    private volatile RaftState state;
    private volatile boolean isAwaited;
    private volatile long heardAt = NEVER;

    /// @param transfers the snapshot transfer in progress to a member, if any
    public StatePublisher(
            RaftSetup<?> setup,
            Raft raft,
            Applier<?> applier,
            Function<MemberId, @Nullable SnapshotTransfer> transfers,
            RoundTrips roundTrips,
            FutureCompleter replies) {
        this.roundTrips = roundTrips;
        waits = new StateWaits(replies);
        this.setup = setup;
        this.raft = raft;
        this.applier = applier;
        this.transfers = transfers;
        listeners = new StateListeners(setup.environment().runtime(), this::state);
        state = snapshot();
    }

    // ---- On any thread ----

    /// The state at the end of the latest iteration.
    public RaftState state() {
        // In this order: an older state may have entries that the applied ones have replaced.
        var applied = applier.appliedIndex();
        var latest = state;
        return at(latest, Math.max(applied, latest.appliedIndex()), leaderContactAgeNanos());
    }

    /// The apply lane may learn of a commit before it is published.
    private static RaftState at(RaftState state, long appliedIndex, long leaderContactAgeNanos) {
        var log = state.log();
        var current =
                appliedIndex == log.appliedIndex()
                        ? log
                        : new LogState(
                                log.purged(),
                                log.snapshot(),
                                appliedIndex,
                                Math.max(log.commitIndex(), appliedIndex),
                                log.durableIndex(),
                                log.last());
        return new RaftState(
                state.group(),
                state.member(),
                state.membershipStatus(),
                state.logTrust(),
                state.disk(),
                state.apply(),
                state.role(),
                state.term(),
                state.leader(),
                current,
                state.effective(),
                state.committed(),
                state.followers(),
                leaderContactAgeNanos);
    }

    /// Whether two states are equal, ignoring the leader contact age.
    public static boolean isSame(RaftState one, RaftState other) {
        return one.appliedIndex() == other.appliedIndex()
                && one.equals(at(other, one.appliedIndex(), one.leaderContactAgeNanos()));
    }

    /// The time since the last contact with a leader; [Long#MAX_VALUE] for never.
    private long leaderContactAgeNanos() {
        var heard = heardAt;
        var now = setup.environment().runtime().now();
        return heard == NEVER ? Long.MAX_VALUE : Math.max(0, now - heard);
    }

    /// Whether a waiter or listener needs every change, including those that only the apply lane
    /// sees.
    public boolean isFollowed() {
        return isAwaited || listeners.areDetailed();
    }

    public StateListeners listeners() {
        return listeners;
    }

    // ---- On the event loop ----

    public void add(StateWaits.Wait wait) {
        waits.add(wait);
        isAwaited = true;
    }

    /// Called at the end of an iteration: publishes the new state and logs what has changed.
    ///
    /// @param followersNanos how old the status of the followers may be
    public void publish(long now, long followersNanos, ApplyState apply, OperatorLog operatorLog) {
        this.apply = apply;
        heardAt = raft.heardAt();
        noteFollowers(now, followersNanos, operatorLog);
        var previous = state;
        var isOfSameGroup = true;
        if (hasChanged(previous)) {
            state = snapshot();
            isOfSameGroup = isOfSameGroup(previous, state);
            operatorLog.onState(previous, state, now);
        }
        if (isAwaited) {
            waits.check(state(), now);
            isAwaited = !waits.isEmpty();
        }
        listeners.wake(!isOfSameGroup);
    }

    /// Whether only the positions in the logs differ.
    @SuppressWarnings("ReferenceEquality") // Most states share their followers.
    static boolean isOfSameGroup(RaftState before, RaftState after) {
        return before.term() == after.term()
                && before.apply() == after.apply()
                && before.disk() == after.disk()
                && before.logTrust() == after.logTrust()
                && Objects.equals(before.leader(), after.leader())
                && before.role().getClass() == after.role().getClass()
                && (before.followers() == after.followers()
                        || before.followers().keySet().equals(after.followers().keySet()))
                && before.membershipStatus() == after.membershipStatus()
                && before.effective().equals(after.effective())
                && before.committed().equals(after.committed());
    }

    private boolean hasChanged(RaftState shown) {
        var log = shown.log();
        return shown.term() != raft.term()
                || log.commitIndex() != raft.commitIndex()
                || log.durableIndex() != raft.durableIndex()
                || !log.last().equals(raft.lastEntry())
                || !shown.role().equals(raft.role())
                || shown.membershipStatus() != raft.membershipStatus()
                || shown.logTrust() != raft.logTrust()
                || shown.disk() != raft.disk()
                || shown.apply() != apply
                || !log.purged().equals(raft.purged())
                || !log.snapshot().equals(raft.snapshot())
                || !shown.followers().equals(followers);
    }

    /// Too costly for every iteration of a busy leader, so it runs once per interval unless a
    /// waiter or listener needs every change.
    private void noteFollowers(long now, long intervalNanos, OperatorLog operatorLog) {
        var isLeader = raft.role() instanceof Role.Leader;
        if (!isLeader) {
            if (!followers.isEmpty()) {
                followers = unmodifiableSortedMap(new TreeMap<>());
                operatorLog.onNoFollowers();
            }
            followersNotedAt = NEVER;
        } else if (isFollowed()
                || followersNotedAt == NEVER
                || now - followersNotedAt >= intervalNanos) {
            var noted = new TreeMap<MemberId, FollowerStatus>();
            var progresses = raft.followers();
            progresses.forEach(
                    (member, progress) -> noted.put(member, noted(member, progress, now)));
            operatorLog.onFollowers(raft.membership(), progresses, now);
            followers = unmodifiableSortedMap(noted); // Wrapped once, not for each state.
            followersNotedAt = now;
        }
    }

    private FollowerStatus noted(MemberId member, FollowerProgress progress, long now) {
        var heardAt = progress.heardAt();
        return new FollowerStatus(
                progress,
                heardAt == Message.NO_STAMP ? Long.MAX_VALUE : Math.max(0, now - heardAt),
                transfers.apply(member),
                roundTrips.slowness(member));
    }

    /// Makes the next [#publish] update the status of the followers.
    public void refreshFollowers() {
        followersNotedAt = NEVER;
    }

    /// The state as it was last published.
    public RaftState published() {
        return state;
    }

    /// The time of the next check.
    public long deadline() {
        return waits.deadline();
    }

    private RaftState snapshot() {
        var isStopped = apply == ApplyState.STOPPED;
        return new RaftState(
                setup.group(),
                setup.member(),
                raft.membershipStatus(),
                raft.logTrust(),
                raft.disk(),
                apply,
                isStopped ? new Role.Follower(null) : raft.role(),
                raft.term(),
                isStopped ? null : raft.leader(),
                new LogState(
                        raft.purged(),
                        raft.snapshot(),
                        applier.appliedIndex(),
                        raft.commitIndex(),
                        raft.durableIndex(),
                        raft.lastEntry()),
                raft.membershipEntry(),
                raft.committedMembership(),
                followers,
                0);
    }

    /// Publishes the last state. Only call this after the event loop has stopped.
    public void publishStop() {
        apply = ApplyState.STOPPED;
        followers = unmodifiableSortedMap(new TreeMap<>());
        state = snapshot();
    }

    public void failAll(RaftException.Stopped reason) {
        waits.failAll(reason);
    }
}

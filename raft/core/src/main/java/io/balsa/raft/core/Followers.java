package io.balsa.raft.core;

import static java.util.Objects.requireNonNull;

import io.balsa.raft.model.FollowerProgress;
import io.balsa.raft.model.MemberId;
import io.balsa.raft.model.Membership;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import java.util.function.ToLongFunction;

/// The members to which a leader replicates its log, the [Progress] of each, and the quorum
/// computations over them.
///
/// These are the members of the latest membership, plus removed members until they learn of their
/// removal, so that they stop campaigning.
final class Followers {
    private final CoreState state;
    private final SortedMap<MemberId, Progress> progress = new TreeMap<>();
    private final SortedMap<MemberId, RemovalNotice> leaving = new TreeMap<>();
    private final long firstIndexOfTerm;

    /// The members of the group when a leader begins its term.
    Followers(CoreState state) {
        this.state = state;
        firstIndexOfTerm = state.log().lastIndex() + 1;
        admit(state.committedMembership().membership());
        onMembershipChanged();
    }

    private void admit(Membership membership) {
        var next = state.log().lastIndex() + 1;
        for (var member : membership.members()) {
            if (!member.equals(state.self())) {
                progress.computeIfAbsent(member, unused -> new Progress(next, state.now()));
            }
        }
    }

    /// The membership has changed.
    void onMembershipChanged() {
        var effective = state.effectiveMembership();
        admit(effective.membership());
        var members = effective.membership().members();
        for (var member : progress.keySet()) {
            if (!members.contains(member)) {
                leaving.computeIfAbsent(member, unused -> new RemovalNotice(effective.index()));
            }
        }
    }

    /// Drops removed members that have learned of their removal, or have had enough time to.
    ///
    /// @param stamp the stamp of the next messages
    void dropRemoved(long stamp) {
        if (leaving.isEmpty()) {
            return;
        }
        leaving.forEach((member, notice) -> {
            if (notice.isDone(requireNonNull(progress.get(member)), stamp, state)) {
                end(member, requireNonNull(progress.remove(member)));
            }
        });
        leaving.keySet().retainAll(progress.keySet());
    }

    /// This member stops leading.
    void leave() {
        progress.forEach(this::end);
    }

    private void end(MemberId member, Progress follower) {
        if (follower.awaitsSnapshot()) {
            state.outbox().emit(new Effect.CancelSnapshot(member));
        }
    }

    /// Whether `member` was removed and does not know it yet.
    boolean isLeaving(MemberId member) {
        return leaving.containsKey(member);
    }

    /// The last entry that `member` may get. A removed member gets nothing that was written after
    /// its removal.
    long lastIndexFor(MemberId member) {
        var notice = leaving.get(member);
        return notice == null ? state.log().lastIndex() : notice.removedAt();
    }

    /// The progress of `member`; null if the log is not replicated to it.
    @Nullable Progress of(MemberId member) {
        return progress.get(member);
    }

    /// The progress of `member` if its response to a message with this stamp counts; otherwise
    /// null.
    @Nullable Progress ofCurrent(MemberId member, long stamp) {
        var follower = progress.get(member);
        return follower != null && follower.accepts(stamp) ? follower : null;
    }

    /// The progress of `member`, which has acknowledged entries; null if this must be ignored.
    @Nullable Progress onResponse(MemberId member, Message.Acknowledgement response) {
        var follower = progress.get(member);
        return follower != null
                        && response.matched() <= state.log().lastIndex()
                        && follower.onResponse(
                                response, Math.max(firstIndexOfTerm, state.commit()), state.now())
                ? follower
                : null;
    }

    /// Whether a snapshot is being sent to any member, which will need the entries after it next.
    boolean awaitSnapshot() {
        return progress.values().stream()
                .anyMatch(follower -> follower.awaitsSnapshot() && follower.canWrite());
    }

    /// Whether a quorum could still write without this member.
    boolean canWrite() {
        var writing = new TreeSet<MemberId>();
        progress.forEach((member, follower) -> {
            if (isWriting(member) && !follower.isUnproven()) {
                writing.add(member);
            }
        });
        return state.membership().isQuorum(writing);
    }

    /// Whether this member and that follower form a quorum, and the follower is replicating. An
    /// isolated or unreachable follower is not.
    boolean isQuorumWith(MemberId member) {
        var follower = progress.get(member);
        return follower != null
                && follower.isReplicating()
                && state.membership().isQuorum(List.of(state.self(), member));
    }

    void forEach(BiConsumer<MemberId, Progress> action) {
        progress.forEach(action);
    }

    /// The progress of each follower, for display.
    SortedMap<MemberId, FollowerProgress> described() {
        var described = new TreeMap<MemberId, FollowerProgress>();
        progress.forEach((member, follower) -> described.put(member, follower.describe()));
        return described;
    }

    SortedMap<MemberId, Long> matched() {
        var matched = new TreeMap<MemberId, Long>();
        progress.forEach((member, follower) -> matched.put(member, follower.matched()));
        return matched;
    }

    /// The last entry that all of them have; [Long#MAX_VALUE] if there are none.
    long matchedByAll() {
        var reached = Long.MAX_VALUE;
        for (var follower : progress.values()) {
            reached = Math.min(reached, follower.matched());
        }
        return reached;
    }

    /// The last entry that a quorum has on disk (§5.3).
    long matchedByQuorum() {
        return reachedByQuorum(
                member -> {
                    var follower = progress.get(member);
                    return follower == null
                            ? (member.equals(state.self()) ? state.durability().index() : 0)
                            : follower.matched();
                },
                0);
    }

    /// The latest stamp that a quorum has acknowledged. This member was still the leader when it
    /// was sent.
    long stampOfQuorum() {
        return reachedByQuorum(
                member -> {
                    var follower = progress.get(member);
                    return follower == null ? ownStamp(member) : follower.acknowledgedStamp();
                },
                Message.NO_STAMP);
    }

    /// The latest time at which a quorum had responded, or had become followers of this leader.
    long quorumHeardAt() {
        return reachedByQuorum(
                member -> {
                    var follower = progress.get(member);
                    return follower == null ? ownStamp(member) : follower.heardAt();
                },
                Message.NO_STAMP);
    }

    /// The value that a majority of the proven voters has reached, or all voters.
    private long reachedByQuorum(ToLongFunction<MemberId> reached, long nothing) {
        var membership = state.membership();
        if (!isAnyUnproven()) {
            return membership.reachedByQuorum(reached);
        }
        var byProven =
                membership.reachedByQuorum(
                        member -> isUnproven(member) ? nothing : reached.applyAsLong(member));
        var byAll = membership.voters().stream().mapToLong(reached).min().orElse(nothing);
        return Math.max(byProven, byAll);
    }

    private boolean isAnyUnproven() {
        for (var follower : progress.values()) {
            if (follower.isUnproven()) {
                return true;
            }
        }
        return state.ballot().unproven();
    }

    private boolean isUnproven(MemberId member) {
        var follower = progress.get(member);
        return follower == null ? state.ballot().unproven() : follower.isUnproven();
    }

    /// Whether `member` is responsive, and its disk accepts writes.
    boolean isWriting(MemberId member) {
        var follower = progress.get(member);
        return follower != null && isRecentlyActive(member) && follower.canWrite();
    }

    /// Whether `member` could lead or be promoted: it writes, and its state machine keeps up.
    boolean isHealthy(MemberId member) {
        return isWriting(member) && readiness(member).applies();
    }

    Readiness readiness(MemberId member) {
        var follower = progress.get(member);
        return follower == null ? Readiness.DEFAULT : follower.readiness();
    }

    /// Whether a majority can rely on `member`: it is healthy and proven, and can append.
    boolean counts(MemberId member) {
        var follower = progress.get(member);
        return follower != null
                && isHealthy(member)
                && !follower.isUnproven()
                && !follower.awaitsSnapshot();
    }

    /// Whether `member` has responded to a message sent within the last minimum election timeout.
    boolean isRecentlyActive(MemberId member) {
        var follower = progress.get(member);
        return follower != null
                && follower.acknowledgedStamp() > state.now() - state.timing().electionMinNanos();
    }

    /// A leader always acknowledges itself.
    private long ownStamp(MemberId member) {
        return member.equals(state.self()) ? Long.MAX_VALUE : Message.NO_STAMP;
    }

    /// Notifies a removed member of its removal: it is sent the log up to the entry that removes
    /// it, until it knows that this entry is committed. The leader gives up after one election
    /// timeout, because the member may be down.
    private static final class RemovalNotice {
        private static final long NOT_YET = Long.MAX_VALUE;

        private final long removedAt;
        private long notifiedStamp = NOT_YET;
        private long giveUpAt = NOT_YET;

        /// The entry at `removedAt` removes the member.
        RemovalNotice(long removedAt) {
            this.removedAt = removedAt;
        }

        /// The entry that removes the member, which is the last that it gets.
        long removedAt() {
            return removedAt;
        }

        /// Whether the member knows of its removal, or the attempt has timed out. The next messages
        /// carry `stamp`.
        boolean isDone(Progress follower, long stamp, CoreState state) {
            if (state.commit() < removedAt) {
                return false;
            }
            if (notifiedStamp == NOT_YET) {
                notifiedStamp = stamp; // Later messages carry the commit.
                giveUpAt = state.now() + state.timing().electionMaxNanos();
            }
            var knows =
                    follower.matched() >= removedAt
                            && follower.acknowledgedStamp() >= notifiedStamp;
            return knows || state.now() >= giveUpAt;
        }
    }
}

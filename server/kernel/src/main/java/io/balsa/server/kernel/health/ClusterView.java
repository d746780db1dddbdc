package io.balsa.server.kernel.health;

import static java.util.Objects.requireNonNull;
import static java.util.concurrent.TimeUnit.NANOSECONDS;

import io.balsa.kv.store.model.MemberAttributes;
import io.balsa.raft.RaftState;
import io.balsa.raft.RaftState.FollowerStatus;
import io.balsa.raft.RaftState.Slowness;
import io.balsa.raft.model.DiskState;
import io.balsa.raft.model.FollowerProgress.Phase;
import io.balsa.raft.model.MemberId;
import io.balsa.raft.model.MembershipStatus;
import io.balsa.server.kernel.health.PeerReports.Known;
import io.balsa.wire.v1.ClusterHealth;
import io.balsa.wire.v1.ClusterHealth.Member.State;
import io.balsa.wire.v1.HealthReport;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;

/// What one member knows about all members at one time. The leader judges them by their responses
/// to Raft's messages, and any other member by their reports.
///
/// @param reports one for each member, including this one
/// @param overdueIndex a member lags if it has not applied this entry
/// @param silenceNanosMax how long a follower may take to respond to the leader
/// @param streaks those of the followers at the last poll
record ClusterView(
        RaftState state,
        boolean hasLeader,
        SortedMap<MemberId, Known> reports,
        Map<MemberId, MemberAttributes> attributes,
        long overdueIndex,
        long silenceNanosMax,
        Map<MemberId, Streak> streaks) {

    /// For how long a leader has seen a follower in a state. Time is counted in polls, and from the
    /// start of the term, so neither a pause of this process nor an election is held against it.
    record Streak(long term, State state, long nanos) {}

    /// The streaks that include this view, which is `pollNanos` later than the last one.
    Map<MemberId, Streak> nextStreaks(long pollNanos) {
        var next = new TreeMap<MemberId, Streak>();
        for (var id : state.followers().keySet()) {
            var now = stateOf(id);
            next.put(id, new Streak(state.term(), now, nanosIn(id, now) + pollNanos));
        }
        return next;
    }

    /// 0 unless the follower is in that state now, and was at the last poll.
    long nanosIn(MemberId id, State wanted) {
        var streak = streaks.getOrDefault(id, new Streak(0, wanted, 0));
        var isCurrent = streak.term == state.term();
        return isCurrent && streak.state == wanted && stateOf(id) == wanted ? streak.nanos : 0;
    }

    /// The state of a member. For a leader, a follower is unreachable until it has responded in
    /// this term, unless it reports why it cannot.
    State stateOf(MemberId id) {
        var known = reports.get(id);
        if (known == null) {
            return State.UNREACHABLE;
        }
        var follower = progressOf(id);
        if (follower != null) {
            return followerState(id, follower, known);
        }
        var reported = reportedState(id, known);
        var shouldRespond = reported == State.UP || reported == State.LAGGING;
        return shouldRespond && state.followers().containsKey(id) ? State.UNREACHABLE : reported;
    }

    /// An election raises no alert: the verdict shows the reports of a follower until it has had
    /// time to respond.
    private State shownState(MemberId id, Known known) {
        return progressOf(id) == null && nanosIn(id, State.UNREACHABLE) <= silenceNanosMax
                ? reportedState(id, known)
                : stateOf(id);
    }

    /// Whether the other voters that can serve clients are a quorum.
    boolean isWellWithoutSelf() {
        return isQuorumOfOthers(id -> stateOf(id) == State.UP && report(id).getTrouble().isEmpty());
    }

    /// Whether a quorum has applied more than this member. So it is not just a long command.
    boolean isOvertaken() {
        return isQuorumOfOthers(id -> report(id).getAppliedIndex() > state.appliedIndex());
    }

    /// The size of the leader's revision files, if this member's are superseded: a quorum of at
    /// least two others has applied more, and knows of no damage. Otherwise `Long.MAX_VALUE`.
    long supersedingBytes() {
        Predicate<MemberId> hasAll =
                id ->
                        report(id).getAppliedIndex() > state.appliedIndex()
                                && report(id).getDamagedFiles() == 0;
        var leader = state.leader();
        var isSuperseded =
                isQuorumOfOthers(hasAll) && reports.keySet().stream().filter(hasAll).count() >= 2;
        return isSuperseded && leader != null && hasAll.test(leader)
                ? report(leader).getFilesBytes()
                : Long.MAX_VALUE;
    }

    private boolean isQuorumOfOthers(Predicate<MemberId> counts) {
        return state.membership().isQuorum(id -> !id.equals(state.member()) && counts.test(id));
    }

    /// Whether the member's report is fresh.
    boolean hasReported(MemberId id) {
        var known = reports.get(id);
        return known != null && known.isFresh();
    }

    /// The default instance unless it is fresh.
    HealthReport report(MemberId id) {
        return hasReported(id)
                ? requireNonNull(reports.get(id)).report()
                : HealthReport.getDefaultInstance();
    }

    /// Null unless the member's disk is slow.
    @Nullable String slowDisk(MemberId id) {
        return SlowDisks.describe(id, reports);
    }

    /// Null unless this member leads, and that one responds much more slowly than the others.
    @Nullable Slowness slowResponses(MemberId id) {
        var follower = state.followers().get(id);
        return follower == null ? null : follower.slowness();
    }

    /// Null unless `from` reports that it is not connected with `to`. Then it is the reason, or
    /// empty.
    @Nullable String disconnection(MemberId from, MemberId to) {
        return report(from).getDisconnectedFromMap().get(to.value());
    }

    /// See [SteppingAside#trouble].
    String trouble(MemberId id) {
        return report(id).getTrouble();
    }

    static boolean isMember(RaftState state) {
        return state.membershipStatus() == MembershipStatus.VOTER
                || state.membershipStatus() == MembershipStatus.LEARNER;
    }

    static State stateOf(DiskState disk, boolean isCaughtUp) {
        return switch (disk) {
            case FULL -> State.DISK_FULL;
            case STALLED -> State.DISK_STALLED;
            case WRITABLE -> isCaughtUp ? State.UP : State.LAGGING;
        };
    }

    /// The member in a sentence, such as `member 2 (west)`.
    String label(MemberId member) {
        var name = name(member);
        return name.isEmpty() || name.equals("member-" + member)
                ? "member " + member
                : "member %s (%s)".formatted(member, name);
    }

    private String name(MemberId member) {
        return attributes.getOrDefault(member, MemberAttributes.NONE).name();
    }

    List<ClusterHealth.Member> members() {
        return reports.keySet().stream().map(this::member).toList();
    }

    private ClusterHealth.Member member(MemberId id) {
        var known = requireNonNull(reports.get(id));
        var follower = progressOf(id);
        var contactNanos = follower == null ? reportAge(id, known) : follower.contactAgeNanos();
        var member =
                ClusterHealth.Member.newBuilder()
                        .setId(id.value())
                        .setName(name(id))
                        .setVoter(state.membership().isVoter(id))
                        .setVersion(known.report().getVersion())
                        .setState(shownState(id, known));
        if (contactNanos != Long.MAX_VALUE) {
            member.setLastContactMsAgo(NANOSECONDS.toMillis(contactNanos));
        }
        if (id.equals(state.member())) {
            member.setLagEntries(state.commitIndex() - state.appliedIndex());
        } else if (follower != null && contactNanos != Long.MAX_VALUE) {
            // A report is up to a second old, so it shows a lag only if that is large.
            var reached =
                    appliesSlowly(known)
                            ? known.report().getAppliedIndex()
                            : follower.matchedIndex();
            member.setLagEntries(Math.max(0, state.commitIndex() - reached));
        }
        return member.build();
    }

    /// Null unless this member leads and has heard from that one in its term.
    private @Nullable FollowerStatus progressOf(MemberId id) {
        var follower = state.followers().get(id);
        var isUnheard =
                follower == null
                        || (follower.contactAgeNanos() == Long.MAX_VALUE
                                && follower.progress().phase() != Phase.ISOLATED);
        return isUnheard ? null : follower;
    }

    /// The leader's heartbeats show that it is up before its first report arrives.
    private long reportAge(MemberId id, Known known) {
        return id.equals(state.leader())
                ? Math.min(known.ageNanos(), state.leaderContactAgeNanos())
                : known.ageNanos();
    }

    private State reportedState(MemberId id, Known known) {
        if (reportAge(id, known)
                > Math.min(PeerReports.FRESH_NANOS, known.disconnectedNanosAgo())) {
            return State.UNREACHABLE;
        }
        if (known.isFresh() && known.report().getState() != State.UP) {
            return known.report().getState();
        }
        return appliesSlowly(known) ? State.LAGGING : State.UP;
    }

    private State followerState(MemberId id, FollowerStatus follower, Known known) {
        var progress = follower.progress();
        if (progress.phase() == Phase.ISOLATED) {
            return State.ISOLATED;
        }
        if (follower.contactAgeNanos() > Math.min(silenceNanosMax, known.disconnectedNanosAgo())) {
            return State.UNREACHABLE;
        }
        var isCaughtUp =
                (progress.counts() || !state.membership().isVoter(id))
                        && progress.phase() != Phase.SNAPSHOT
                        && progress.matchedIndex() >= overdueIndex
                        && !appliesSlowly(known);
        return stateOf(progress.disk(), isCaughtUp);
    }

    private boolean appliesSlowly(Known known) {
        return known.isFresh() && known.report().getAppliedIndex() < overdueIndex;
    }
}

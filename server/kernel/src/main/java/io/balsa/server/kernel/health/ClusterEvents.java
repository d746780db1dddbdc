package io.balsa.server.kernel.health;

import static java.util.concurrent.TimeUnit.MILLISECONDS;

import io.balsa.server.kernel.runtime.ServiceRuntime;
import io.balsa.server.kernel.space.CompactionLog;
import io.balsa.server.kernel.store.ReplicatedStore;
import io.balsa.wire.v1.ClusterHealth;
import io.balsa.wire.v1.ClusterHealth.Problem;

import org.jspecify.annotations.Nullable;

import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// The recent events of the cluster, as this member observed them: elections, membership changes,
/// compactions, and problems such as alarms. Thread-safe.
///
/// They are the differences between successive verdicts, kept in memory. Recording begins once the
/// member has caught up, so that a replay of its log does not report old events as new.
public final class ClusterEvents {
    /// Per kind, so that frequent compactions do not displace an election.
    static final int EVENTS_PER_KIND_MAX = 20;

    private static final long POLL_NANOS = MILLISECONDS.toNanos(500);

    /// A problem is recorded once it has lasted this many polls. A new leader, for example, reports
    /// members as unreachable until they have responded to it.
    private static final int PROBLEM_POLLS_MIN = 6;

    private final InstantSource wallClock;

    // Guarded by this.
    private final List<Event> events = new ArrayList<>();
    private final Map<ProblemId, Integer> problemPolls = new HashMap<>();
    private final Map<ProblemId, Problem> openProblems = new LinkedHashMap<>();
    private @Nullable List<ClusterHealth.Member> members;
    private long leaderTerm;
    private long compactedRevision;

    /// What happened.
    public enum Kind {
        /// This member has caught up. Earlier events are unknown.
        STARTED,
        LEADER_ELECTED,
        MEMBER_ADDED,
        MEMBER_PROMOTED,
        MEMBER_REMOVED,
        COMPACTED,
        PROBLEM_RAISED,
        PROBLEM_RESOLVED
    }

    /// An event.
    ///
    /// @param unixMillis when this member observed it
    /// @param member 0 if it concerns the whole cluster
    /// @param detail the term of an election, the revision of a compaction, the description of a
    ///   problem, or else the member's name
    public record Event(long unixMillis, Kind kind, long member, String detail) {}

    private record ProblemId(Problem.Kind kind, long member) {}

    private ClusterEvents(InstantSource wallClock) {
        this.wallClock = wallClock;
    }

    /// Starts recording, until the scheduler shuts down.
    public static ClusterEvents start(
            HealthMonitor health,
            ReplicatedStore store,
            CompactionLog compactions,
            ServiceRuntime runtime) {
        var events = new ClusterEvents(runtime.wallClock());
        runtime.scheduler().repeat(() -> events.poll(health, store, compactions), POLL_NANOS);
        return events;
    }

    /// The retained events, newest first.
    public synchronized List<Event> newest() {
        return List.copyOf(events.reversed());
    }

    private synchronized void poll(
            HealthMonitor health, ReplicatedStore store, CompactionLog compactions) {
        var state = store.state();
        var verdict = health.verdict();
        var compacted = compactions.totals().revision();
        if (members == null) {
            if (verdict.getLeader() == 0 || state.appliedIndex() < state.commitIndex()) {
                return;
            }
            var self = state.member().value();
            var name = find(verdict.getMembersList(), self).map(ClusterHealth.Member::getName);
            add(Kind.STARTED, self, name.orElse(""));
            members = verdict.getMembersList();
            leaderTerm = verdict.getTerm();
            compactedRevision = compacted;
        }
        if (verdict.getLeader() != 0 && verdict.getTerm() > leaderTerm) {
            leaderTerm = verdict.getTerm();
            add(Kind.LEADER_ELECTED, verdict.getLeader(), Long.toString(leaderTerm));
        }
        // A member that was removed or isolated lists no members.
        if (verdict.getMembersCount() > 0) {
            compareMembers(members, verdict.getMembersList());
            members = verdict.getMembersList();
        }
        if (compacted > compactedRevision) {
            compactedRevision = compacted;
            add(Kind.COMPACTED, 0, Long.toString(compacted));
        }
        compareProblems(verdict.getProblemsList());
    }

    private void compareMembers(List<ClusterHealth.Member> before, List<ClusterHealth.Member> now) {
        for (var member : now) {
            var old = find(before, member.getId());
            if (old.isEmpty()) {
                add(Kind.MEMBER_ADDED, member.getId(), member.getName());
            } else if (member.getVoter() && !old.get().getVoter()) {
                add(Kind.MEMBER_PROMOTED, member.getId(), member.getName());
            }
        }
        for (var member : before) {
            if (find(now, member.getId()).isEmpty()) {
                add(Kind.MEMBER_REMOVED, member.getId(), member.getName());
            }
        }
    }

    private static Optional<ClusterHealth.Member> find(List<ClusterHealth.Member> all, long id) {
        return all.stream().filter(member -> member.getId() == id).findFirst();
    }

    private void compareProblems(List<Problem> problems) {
        var current = new LinkedHashMap<ProblemId, Problem>();
        problems.forEach(
                each -> current.put(new ProblemId(each.getKind(), each.getMember()), each));
        openProblems.forEach((id, problem) -> {
            if (!current.containsKey(id)) {
                add(Kind.PROBLEM_RESOLVED, id.member, problem.getDescription());
            }
        });
        openProblems.keySet().retainAll(current.keySet());
        problemPolls.keySet().retainAll(current.keySet());
        current.forEach((id, problem) -> {
            if (problemPolls.merge(id, 1, Integer::sum) >= PROBLEM_POLLS_MIN
                    && openProblems.putIfAbsent(id, problem) == null) {
                add(Kind.PROBLEM_RAISED, id.member, problem.getDescription());
            }
        });
    }

    private void add(Kind kind, long member, String detail) {
        var sameKind = events.stream().filter(event -> event.kind == kind).toList();
        if (sameKind.size() == EVENTS_PER_KIND_MAX) {
            events.remove(sameKind.getFirst());
        }
        events.add(new Event(wallClock.millis(), kind, member, detail));
    }
}

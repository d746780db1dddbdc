package io.balsa.cli.demo;

import io.balsa.cli.member.PolledStatus;
import io.balsa.cli.member.StatusPoller.Report;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/// Compares the members' status with the previous poll, and describes the changes.
final class StatusChanges {
    private final Map<Integer, Boolean> reachable = new TreeMap<>();
    private @Nullable Leadership leadership;
    private boolean isLed;

    /// The leader of a term.
    private record Leadership(long member, long term) {}

    /// @param reports the status by member
    List<String> since(Map<Integer, Report> reports) {
        var messages = new ArrayList<String>();
        reports.forEach((id, report) -> compareReachability(id, report, messages));
        compareLeaders(reports, messages);
        return messages;
    }

    /// Whether the latest poll found a leader.
    boolean isLed() {
        return isLed;
    }

    private void compareReachability(int id, Report report, List<String> messages) {
        var isReachable = report instanceof Report.Known;
        var before = reachable.get(id);
        if (before == null && !isReachable) {
            return; // Not up yet.
        }
        reachable.put(id, isReachable);
        if (before != null && before != isReachable) {
            messages.add(
                    report instanceof Report.Unknown(var reason)
                            ? "member %d is unreachable: %s".formatted(id, reason)
                            : "member %d is reachable again".formatted(id));
        }
    }

    private void compareLeaders(Map<Integer, Report> reports, List<String> messages) {
        var now = leadership(reports);
        if (now != null && !now.equals(leadership)) {
            messages.add("member %d is the leader in term %d".formatted(now.member, now.term));
            leadership = now;
        } else if (now != null && !isLed) {
            messages.add(
                    "member %d is still the leader in term %d".formatted(now.member, now.term));
        } else if (now == null && isLed) {
            messages.add("there is no leader");
        }
        isLed = now != null;
    }

    /// A leader of an earlier term does not know yet that it was replaced.
    private static @Nullable Leadership leadership(Map<Integer, Report> reports) {
        var latest = (PolledStatus) null;
        for (var report : reports.values()) {
            if (report instanceof Report.Known(var state)
                    && state.isLeader()
                    && (latest == null || state.term() > latest.term())) {
                latest = state;
            }
        }
        return latest == null ? null : new Leadership(latest.id(), latest.term());
    }
}

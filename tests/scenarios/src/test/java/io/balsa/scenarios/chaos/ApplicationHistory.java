package io.balsa.scenarios.chaos;

import static java.util.Comparator.comparingLong;
import static java.util.concurrent.TimeUnit.NANOSECONDS;
import static java.util.concurrent.TimeUnit.SECONDS;

import io.balsa.client.recipes.LiveView;
import io.balsa.scenarios.chaos.Observation.Kind;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/// Checks what [HostileApplication]s believed against the client's promises.
final class ApplicationHistory {
    /// How long a running process may take to interrupt a former leader.
    private static final long SIGNAL_NANOS_MAX = SECONDS.toNanos(1);

    /// A holder learns of a deleted key through a watch, which may have to leave a silent member
    /// and wait for an election. Without any member, its lease ends.
    private static final long EVICTION_NANOS_MAX = 2 * HostileApplication.TTL.toNanos();

    private final List<List<Observation>> applications;
    private final NavigableMap<Long, Long> ticks;
    private final Set<Long> evicted;
    private final Map<String, String> violations = new TreeMap<>();
    private final Map<String, Long> worstMillis = new TreeMap<>();

    /// @param ticks when each tick was acknowledged
    /// @param evicted the tokens whose keys an operator has deleted
    ApplicationHistory(
            List<List<Observation>> applications,
            NavigableMap<Long, Long> ticks,
            Set<Long> evicted) {
        this.applications = applications;
        this.ticks = ticks;
        this.evicted = evicted;
        checkWrites();
        checkHolders(HostileApplication.LOCK, Kind.HELD);
        checkHolders(HostileApplication.ELECTION, Kind.UNINTERRUPTED);
        all(Kind.CURRENT).forEach(this::checkView);
        applications.forEach(this::checkProgress);
    }

    List<String> violations() {
        return new ArrayList<>(violations.values());
    }

    String summary() {
        var counts = new TreeMap<Kind, Long>();
        Stream.of(Kind.values()).forEach(kind -> counts.put(kind, all(kind).count()));
        return "observations: %s%nworst, in ms: %s".formatted(counts, worstMillis);
    }

    private Stream<Observation> all(Kind kind) {
        return applications.stream().flatMap(List::stream).filter(each -> each.kind() == kind);
    }

    private void checkWrites() {
        var highest = 0L;
        for (var write : all(Kind.WRITTEN).sorted(comparingLong(Observation::time)).toList()) {
            if (write.value() < highest) {
                fail("%d wrote after %d".formatted(write.value(), highest));
            }
            highest = Math.max(highest, write.value());
        }
    }

    private void checkHolders(String name, Kind belief) {
        var successors = new TreeMap<Long, Long>();
        for (var each : all(Kind.ACQUIRED).filter(each -> each.name().equals(name)).toList()) {
            if (successors.put(each.value(), each.time()) != null) {
                fail("two holders have token " + each.value());
            }
        }
        // From here on, the time at which this token or any higher one was first acquired.
        var earliest = Long.MAX_VALUE;
        for (var each : successors.descendingMap().entrySet()) {
            earliest = Math.min(earliest, each.getValue());
            each.setValue(earliest);
        }
        for (var application : applications) {
            for (var each : application) {
                var next = each.kind() == belief ? successors.higherEntry(each.value()) : null;
                if (next != null && next.getValue() < each.time()) {
                    checkOverlap(each, next.getValue(), application);
                }
            }
        }
    }

    /// A state is computed from the clock, so not even a pause excuses it. A signal needs a thread.
    private void checkOverlap(Observation belief, long since, List<Observation> application) {
        var overlap = belief.time() - since;
        var running = overlap - pausedNanos(application, since, belief.time());
        var holder = "%s %d".formatted(belief.name(), belief.value());
        if (evicted.contains(belief.value())) {
            check("overlap after an eviction", holder, running, EVICTION_NANOS_MAX);
        } else if (belief.kind() == Kind.HELD) {
            check("overlap of holders", holder, overlap, 0);
        } else {
            check("overlap of leaders", holder, running, SIGNAL_NANOS_MAX);
        }
    }

    private static long pausedNanos(List<Observation> application, long from, long to) {
        return application.stream()
                .filter(each -> each.kind() == Kind.RESUMED)
                .mapToLong(pause ->
                        Math.max(0, Math.min(to, pause.time()) - Math.max(from, pause.value())))
                .sum();
    }

    private void checkView(Observation view) {
        var missed = ticks.higherEntry(view.value());
        if (missed != null) {
            var which = "%s at tick %d".formatted(view.name(), view.value());
            check(
                    "lag of a current view",
                    which,
                    view.time() - missed.getValue(),
                    LiveView.LAG_MAX.toNanos());
        }
    }

    private void checkProgress(List<Observation> application) {
        for (var kind : List.of(Kind.HELD, Kind.UNINTERRUPTED, Kind.WRITTEN, Kind.CURRENT)) {
            if (application.stream().noneMatch(each -> each.kind() == kind)) {
                fail("no progress: an application never reported " + kind);
            }
        }
    }

    private void check(String what, String which, long nanos, long nanosMax) {
        var millis = NANOSECONDS.toMillis(nanos);
        worstMillis.merge(what, millis, Math::max);
        if (nanos > nanosMax) {
            violations.put(what + which, "%s: %d ms, %s".formatted(what, millis, which));
        }
    }

    private void fail(String violation) {
        violations.put(violation, violation);
    }
}

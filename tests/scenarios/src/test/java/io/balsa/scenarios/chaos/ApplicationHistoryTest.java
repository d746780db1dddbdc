package io.balsa.scenarios.chaos;

import static org.assertj.core.api.Assertions.assertThat;

import static java.util.concurrent.TimeUnit.SECONDS;

import io.balsa.scenarios.chaos.Observation.Kind;

import org.junit.jupiter.api.Test;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/// In each history, token 2 follows token 1 after 10 s, and tick 2 follows tick 1 then.
class ApplicationHistoryTest {
    private static final long EVICTED = 0;

    private static Observation at(long second, Kind kind, String name, long value) {
        return new Observation(kind, name, value, SECONDS.toNanos(second));
    }

    private static List<String> violations(Observation... more) {
        var all = new ArrayList<>(List.of(more));
        for (var name : List.of("lock", "leader")) {
            all.addAll(List.of(at(1, Kind.ACQUIRED, name, 1), at(10, Kind.ACQUIRED, name, 2)));
        }
        all.add(at(9, Kind.HELD, "lock", 1));
        all.add(at(9, Kind.UNINTERRUPTED, "leader", 1));
        all.add(at(10, Kind.WRITTEN, "lock", 2));
        all.add(at(13, Kind.CURRENT, "cache", 1));
        var ticks = new TreeMap<>(Map.of(1L, 0L, 2L, SECONDS.toNanos(10)));
        return new ApplicationHistory(List.of(all), ticks, Set.of(EVICTED)).violations();
    }

    @Test
    void aWriteWithAnOlderTokenIsAViolation() {
        assertThat(violations(at(11, Kind.WRITTEN, "lock", 1))).containsExactly("1 wrote after 2");
    }

    @Test
    void aPauseExcusesALateInterruptButNotAWrongState() {
        var pause = at(20, Kind.RESUMED, "process", SECONDS.toNanos(9));
        var leads = at(20, Kind.UNINTERRUPTED, "leader", 1);

        assertThat(violations(pause, leads)).isEmpty();
        assertThat(violations(leads)).containsExactly("overlap of leaders: 10000 ms, leader 1");
        assertThat(violations(pause, at(20, Kind.HELD, "lock", 1)))
                .containsExactly("overlap of holders: 10000 ms, lock 1");
    }

    @Test
    void anEvictedHolderHasSomeTimeToLearnOfIt() {
        assertThat(violations(at(5, Kind.HELD, "lock", EVICTED))).isEmpty();
        assertThat(violations(at(20, Kind.HELD, "lock", EVICTED))).hasSize(1);
    }

    @Test
    void aViewMayLagOnlyIfItSaysSo() {
        assertThat(violations(at(16, Kind.STALE, "cache", 1))).isEmpty();
        assertThat(violations(at(16, Kind.CURRENT, "cache", 1)))
                .containsExactly("lag of a current view: 6000 ms, cache at tick 1");
    }

    @Test
    void anApplicationWithoutProgressIsAViolation() {
        var history = new ApplicationHistory(List.of(List.of()), new TreeMap<>(), Set.of());

        assertThat(history.violations()).isNotEmpty().allMatch(it -> it.startsWith("no progress"));
    }
}

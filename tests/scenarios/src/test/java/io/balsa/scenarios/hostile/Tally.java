package io.balsa.scenarios.hostile;

import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentSkipListMap;

/// Counts how often each thing happened. Thread-safe.
final class Tally {
    private final Map<String, Long> counts = new ConcurrentSkipListMap<>();

    void add(String what) {
        counts.merge(what, 1L, Long::sum);
    }

    List<String> lines() {
        return counts.entrySet().stream()
                .map(count -> "%s (%d)".formatted(count.getKey(), count.getValue()))
                .toList();
    }
}

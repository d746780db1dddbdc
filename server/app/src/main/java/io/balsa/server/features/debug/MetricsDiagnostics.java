package io.balsa.server.features.debug;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.concurrent.TimeUnit.SECONDS;

import io.balsa.server.api.metrics.RecentMetrics.Range;
import io.balsa.server.api.metrics.RecentMetrics.Recording;
import io.balsa.server.api.metrics.ServerMetrics;
import io.balsa.server.features.debug.DebugRequests.Diagnostics;

import org.jspecify.annotations.Nullable;

import java.time.Instant;
import java.util.Map;
import java.util.TreeMap;

/// Adds a member's current and recent metrics to the diagnostics of its process.
public record MetricsDiagnostics(ServerMetrics metrics, Diagnostics process)
        implements Diagnostics {
    @Override
    public Map<String, byte[]> collect(@Nullable Runnable profilePeriod) {
        var files = new TreeMap<>(process.collect(profilePeriod));
        // The apply thread may be what is stuck.
        metrics.refresh().exceptionally(_ -> false).completeOnTimeout(false, 1, SECONDS).join();
        files.put("metrics.txt", metrics.scrape().getBytes(UTF_8));
        var recent = metrics.recent().recording(Range.HOUR);
        files.put("metrics-recent.csv", csv(recent).getBytes(UTF_8));
        return files;
    }

    /// All series have the same length, and the oldest sample comes first.
    private String csv(Recording recent) {
        var series = recent.members().getOrDefault(metrics.member(), Map.of());
        var text = new StringBuilder("time," + String.join(",", series.keySet()) + "\n");
        var rows = series.values().stream().mapToInt(row -> row.length).min().orElse(0);
        for (var row = 0; row < rows; row++) {
            var age = (rows - 1 - row) * recent.intervalMillis();
            text.append(Instant.ofEpochMilli(recent.endMillis() - age));
            for (var values : series.values()) {
                text.append(',').append(Double.isNaN(values[row]) ? "" : (float) values[row]);
            }
            text.append('\n');
        }
        return text.toString();
    }
}

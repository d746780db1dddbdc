package io.balsa.server.telemetry.metrics;

import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import io.prometheus.metrics.core.metrics.GaugeWithCallback;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;

/// `process_resident_memory_bytes`: the physical memory of the process, on Linux.
///
/// It has no label `node_id`, because `etcdctl check datascale` cannot read it with one.
final class ProcessMemory {
    private static final Path STATUS = Path.of("/proc/self/status");
    private static final String RESIDENT = "VmRSS:";
    private static final int KIB = 1_024;

    private ProcessMemory() {}

    static void bindTo(PrometheusMeterRegistry registry) {
        if (Files.isReadable(STATUS)) {
            var _ =
                    GaugeWithCallback.builder()
                            .name("process_resident_memory_bytes")
                            .help("resident memory size of the process")
                            .callback(gauge -> gauge.call(residentBytes()))
                            .register(registry.getPrometheusRegistry());
        }
    }

    private static double residentBytes() {
        try (var lines = Files.lines(STATUS)) {
            return lines.filter(line -> line.startsWith(RESIDENT))
                    .mapToDouble(line -> KIB * Double.parseDouble(line.replaceAll("[^0-9]", "")))
                    .findFirst()
                    .orElse(Double.NaN);
        } catch (IOException | UncheckedIOException _) {
            return Double.NaN;
        }
    }
}

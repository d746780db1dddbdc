package io.balsa.server.telemetry.metrics.etcd;

import com.sun.management.UnixOperatingSystemMXBean;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.OptionalLong;

/// The resources of the process. What the operating system does not report is omitted.
final class ProcessMetrics {
    private static final Path STATUS = Path.of("/proc/self/status");
    private static final String RESIDENT = "VmRSS:";
    private static final int KIB = 1_024;

    private ProcessMetrics() {}

    static void write(Exposition out) {
        out.gauge("process_start_time_seconds", "Unix time at which the process started.")
                .set(ManagementFactory.getRuntimeMXBean().getStartTime() / 1e3);
        var resident = out.gauge("process_resident_memory_bytes", "Resident memory.");
        residentBytes().ifPresent(resident::set);
        if (ManagementFactory.getOperatingSystemMXBean() instanceof UnixOperatingSystemMXBean os) {
            out.gauge("process_virtual_memory_bytes", "Virtual memory.")
                    .set(os.getCommittedVirtualMemorySize());
            out.counter("process_cpu_seconds_total", "User and system CPU time.")
                    .set(os.getProcessCpuTime() / 1e9);
            var open = os.getOpenFileDescriptorCount();
            var limit = os.getMaxFileDescriptorCount();
            out.gauge("process_open_fds", "Open file descriptors.").set(open);
            out.gauge("process_max_fds", "The limit of open file descriptors.").set(limit);
            out.gauge("os_fd_used", "Open file descriptors.").set(open);
            out.gauge("os_fd_limit", "The limit of open file descriptors.").set(limit);
        }
    }

    private static OptionalLong residentBytes() {
        try (var lines = Files.lines(STATUS)) {
            return lines.filter(line -> line.startsWith(RESIDENT))
                    .mapToLong(line -> KIB * Long.parseLong(line.replaceAll("[^0-9]", "")))
                    .findFirst();
        } catch (IOException | UncheckedIOException _) {
            return OptionalLong.empty();
        }
    }
}

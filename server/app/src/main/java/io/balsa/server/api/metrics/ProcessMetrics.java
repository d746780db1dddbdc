package io.balsa.server.api.metrics;

import com.sun.management.UnixOperatingSystemMXBean;

import io.balsa.server.api.BuildInfo;
import io.balsa.server.api.metrics.Exposition.Labels;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.OptionalLong;

/// The process and its JVM, under the names of Prometheus' own clients. What the operating system
/// does not report is omitted.
final class ProcessMetrics {
    private static final Path STATUS = Path.of("/proc/self/status");
    private static final String RESIDENT = "VmRSS:";
    private static final int KIB = 1_024;
    private static final Labels HEAP = Labels.of("area", "heap");
    private static final Labels NON_HEAP = Labels.of("area", "nonheap");

    private ProcessMetrics() {}

    static void write(Exposition out) {
        var build = Labels.of("version", BuildInfo.VERSION).and("java_version", Runtime.version());
        out.gauge("balsa_build_info", "The versions of Balsa and of the JVM.").set(build, 1);
        writeProcess(out);
        writeMemory(out);
        var collections = out.summary("jvm_gc_collection_seconds", "Garbage collections.");
        for (var collector : ManagementFactory.getGarbageCollectorMXBeans()) {
            collections.set(
                    Labels.of("gc", collector.getName()),
                    collector.getCollectionCount(),
                    collector.getCollectionTime() / 1e3);
        }
        out.gauge("jvm_threads_current", "Platform threads.")
                .set(ManagementFactory.getThreadMXBean().getThreadCount());
    }

    private static void writeMemory(Exposition out) {
        var heap = ManagementFactory.getMemoryMXBean().getHeapMemoryUsage();
        var other = ManagementFactory.getMemoryMXBean().getNonHeapMemoryUsage();
        var used = out.gauge("jvm_memory_used_bytes", "Used memory, including garbage.");
        used.set(HEAP, heap.getUsed());
        used.set(NON_HEAP, other.getUsed());
        var committed = out.gauge("jvm_memory_committed_bytes", "Memory that the JVM holds.");
        committed.set(HEAP, heap.getCommitted());
        committed.set(NON_HEAP, other.getCommitted());
        out.gauge("jvm_memory_max_bytes", "The limit of the heap.").set(HEAP, heap.getMax());
    }

    private static void writeProcess(Exposition out) {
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

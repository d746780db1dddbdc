package io.balsa.server.telemetry.debug;

import static java.util.Map.entry;

import jdk.jfr.Recording;
import jdk.jfr.consumer.RecordedEvent;
import jdk.jfr.consumer.RecordingFile;

import java.io.IOException;
import java.nio.file.Files;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;

/// A Flight Recorder profile of CPU time, allocation, garbage collection and locks.
///
/// The JDK's own profiles record the environment, the system properties, the command lines of all
/// processes and the messages of exceptions. This one has only the listed events. It is filtered
/// afterwards too, because a recording also gets the events of any other that runs at the time.
final class Profile {
    private static final Map<String, Map<String, String>> EVENTS =
            Map.ofEntries(
                    entry("jdk.ExecutionSample", Map.of("period", "10 ms")),
                    entry("jdk.NativeMethodSample", Map.of("period", "50 ms")),
                    entry("jdk.ObjectAllocationSample", Map.of("throttle", "100/s")),
                    entry("jdk.JavaMonitorEnter", Map.of("threshold", "10 ms")),
                    entry("jdk.GarbageCollection", Map.of()),
                    entry("jdk.GCPhasePause", Map.of()),
                    entry("jdk.GCHeapSummary", Map.of()),
                    entry("jdk.ExecuteVMOperation", Map.of("threshold", "10 ms")),
                    entry("jdk.CPULoad", Map.of("period", "1 s")),
                    entry("jdk.ThreadCPULoad", Map.of("period", "1 s")),
                    entry("jdk.ResidentSetSize", Map.of("period", "1 s")),
                    entry("jdk.ContainerCPUThrottling", Map.of("period", "1 s")));

    /// Limits the temporary files.
    private static final long RECORDING_BYTES_MAX = 32 << 20;

    private static final int EVENTS_MAX = 50_000;

    private Profile() {}

    /// Records while `period` runs.
    static byte[] record(Runnable period) throws IOException {
        var all = Files.createTempFile("balsa-", ".jfr");
        var filtered = all.resolveSibling(all.getFileName() + ".filtered.jfr");
        try {
            try (var recording = new Recording()) {
                EVENTS.forEach((name, settings) -> {
                    var event = recording.enable(name).withStackTrace();
                    settings.forEach(event::with);
                });
                recording.setMaxSize(RECORDING_BYTES_MAX);
                recording.start();
                period.run();
                recording.stop();
                recording.dump(all);
            }
            try (var events = new RecordingFile(all)) {
                var count = new AtomicInteger();
                events.write(
                        filtered, event -> isListed(event) && count.getAndIncrement() < EVENTS_MAX);
            }
            return Files.readAllBytes(filtered);
        } finally {
            Files.deleteIfExists(all);
            Files.deleteIfExists(filtered);
        }
    }

    private static boolean isListed(RecordedEvent event) {
        return EVENTS.containsKey(event.getEventType().getName());
    }
}

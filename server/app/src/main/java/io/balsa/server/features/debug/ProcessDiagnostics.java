package io.balsa.server.features.debug;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Map.entry;

import io.balsa.server.features.debug.DebugRequests.Diagnostics;

import jdk.jfr.Recording;
import jdk.jfr.consumer.RecordedEvent;
import jdk.jfr.consumer.RecordingFile;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import java.util.regex.Pattern;

import javax.management.JMException;
import javax.management.ObjectName;

/// The diagnostics of a process that runs one member: its settings, log, threads and JVM.
///
/// Environment variables, system properties and the command line may hold secrets, so only what is
/// known to be harmless is included. Settings name the files of secrets, and hold none but those in
/// URLs.
///
/// @param settings supplies the running configuration as text
public record ProcessDiagnostics(Supplier<String> settings, RecentLog log) implements Diagnostics {
    /// JVM options that are a flag or a number.
    private static final Pattern HARMLESS_OPTION =
            Pattern.compile("-XX:[+-]\\w+|(-XX:\\w+=|-Xm[snx]|-Xss)[\\d.]+[kKmMgG]?");

    private static final List<String> PROPERTIES =
            List.of("java.runtime.version", "java.vendor", "os.name", "os.version", "os.arch");

    private static final Pattern URL_USER = Pattern.compile("(?<=://)[^\\s/\"]*@");
    private static final Pattern URL_QUERY = Pattern.compile("(://[^\\s?\"]{0,500}+\\?)[^\\s\"]+");

    @Override
    public Map<String, byte[]> collect(@Nullable Runnable profilePeriod) {
        var files = new TreeMap<String, byte[]>();
        files.put("threads.txt", text(threads()));
        if (profilePeriod != null) {
            try {
                files.put("profile.jfr", Profile.record(profilePeriod));
            } catch (IOException | RuntimeException | LinkageError failure) {
                var why =
                        "cannot record a profile, which needs the module jdk.jfr and a writable"
                                + " temporary directory: ";
                files.put("profile-error.txt", text(why + failure + "\n"));
            }
        }
        files.put("settings.txt", text(settings.get()));
        files.put("log.txt", text(log.text()));
        files.put("jvm.txt", text(jvm()));
        return files;
    }

    private static String jvm() {
        var runtime = ManagementFactory.getRuntimeMXBean();
        var memory = ManagementFactory.getMemoryMXBean();
        var text = new StringBuilder();
        PROPERTIES.forEach(key -> text.append(key + ": " + System.getProperty(key) + "\n"));
        var options =
                runtime.getInputArguments().stream().filter(HARMLESS_OPTION.asMatchPredicate());
        return text
                + """
                time: %s
                started: %s
                CPUs: %d
                heap: %s
                non-heap: %s
                options: %s
                """
                        .formatted(
                                Instant.now(),
                                Instant.ofEpochMilli(runtime.getStartTime()),
                                Runtime.getRuntime().availableProcessors(),
                                memory.getHeapMemoryUsage(),
                                memory.getNonHeapMemoryUsage(),
                                String.join(" ", options.toList()));
    }

    private static byte[] text(String text) {
        var withoutUsers = URL_USER.matcher(text).replaceAll("REDACTED@");
        return URL_QUERY.matcher(withoutUsers).replaceAll("$1REDACTED").getBytes(UTF_8);
    }

    /// A Flight Recorder profile of CPU time, allocation, garbage collection and locks.
    ///
    /// The JDK's own profiles record the environment, the system properties, the command lines of
    /// all processes and the messages of exceptions. This one has only the listed events. It is
    /// filtered afterwards too, because a recording also gets the events of any other that runs at
    /// the time.
    static final class Profile {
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
                            filtered,
                            event -> isListed(event) && count.getAndIncrement() < EVENTS_MAX);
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

    /// The stacks of all platform threads, as `jstack` prints them. It needs no disk.
    private static String threads() {
        try {
            var commands = new ObjectName("com.sun.management:type=DiagnosticCommand");
            Object[] noOptions = {new String[0]};
            String[] signature = {String[].class.getName()};
            return (String)
                    ManagementFactory.getPlatformMBeanServer()
                            .invoke(commands, "threadPrint", noOptions, signature);
        } catch (JMException failure) {
            return "cannot list the threads: " + failure + "\n";
        }
    }
}

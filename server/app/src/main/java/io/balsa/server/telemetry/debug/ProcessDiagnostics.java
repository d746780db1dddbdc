package io.balsa.server.telemetry.debug;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.balsa.server.service.debug.Diagnostics;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.regex.Pattern;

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
        files.put("threads.txt", text(ThreadDump.take()));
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
}

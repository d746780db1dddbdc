package io.balsa.verification.mutation;

import org.jspecify.annotations.Nullable;

import java.io.BufferedReader;
import java.io.BufferedWriter;
import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

/// Runs a [MutantKiller], and starts another one when a mutant has stopped it.
final class MutantKillerProcess implements AutoCloseable {
    /// Everything may take long on a busy machine.
    private static final Duration TIME_MAX = Duration.ofMinutes(20);

    private static final int STARTING_WORK_SECONDS_MAX = 60;

    static final String TIMED_OUT = "timeout in ";
    static final String NO_PROCESS = "process exit in ";

    private static final String END = "";
    private static final List<String> PREFIXES =
            List.of(MutantKiller.TRYING, MutantKiller.RESULT, MutantKiller.BASELINE_FAILED);

    private final boolean isCheckingFirst;
    private @Nullable Running running;
    private boolean hasRun;

    /// @param isCheckingFirst whether to check first that no test fails without a mutant
    MutantKillerProcess(boolean isCheckingFirst) {
        this.isCheckingFirst = isCheckingFirst;
    }

    private record Running(
            Process process, BufferedWriter input, LinkedBlockingQueue<String> output) {}

    /// The test that kills the mutant with this number.
    String kill(int number) throws IOException, InterruptedException {
        var now = running;
        if (now == null) {
            now = start(isCheckingFirst && !hasRun);
            hasRun = true;
            running = now;
        }
        now.input.write(number + "\n");
        now.input.flush();
        var output = await(now);
        if (output.startsWith(MutantKiller.RESULT)) {
            return output.substring(MutantKiller.RESULT.length());
        }
        close();
        if (output.startsWith(MutantKiller.BASELINE_FAILED)) {
            throw new IllegalStateException("something fails without a mutant: " + output);
        }
        return output;
    }

    /// The result, or how the process ended without one.
    private static String await(Running running) throws InterruptedException {
        var begun = System.nanoTime();
        var tried = "the start";
        var workMax = Duration.ofSeconds(STARTING_WORK_SECONDS_MAX);
        var before = workOf(running.process);
        while (workOf(running.process).minus(before).compareTo(workMax) < 0
                && System.nanoTime() - begun < TIME_MAX.toNanos()) {
            var output = running.output.poll(1, TimeUnit.SECONDS);
            if (output == null) {
                continue;
            }
            if (output.equals(END)) {
                return NO_PROCESS + tried;
            }
            if (!output.startsWith(MutantKiller.TRYING)) {
                return output;
            }
            var parts = output.split("\t", 3);
            workMax = Duration.ofSeconds(Long.parseLong(parts[1]));
            tried = parts[2];
            before = workOf(running.process);
        }
        return TIMED_OUT + tried;
    }

    private static Duration workOf(Process process) {
        return process.info().totalCpuDuration().orElse(Duration.ZERO);
    }

    private static Running start(boolean isCheckingFirst) throws IOException {
        var java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
        var process =
                new ProcessBuilder(
                                java,
                                "-Xmx1g",
                                // Each mutant is reloaded, and discarded before JIT optimization
                                // pays off.
                                "-XX:TieredStopAtLevel=1",
                                "-XX:+UseSerialGC",
                                "-XX:+ExitOnOutOfMemoryError",
                                "-cp",
                                classPath(),
                                MutantKiller.class.getName(),
                                isCheckingFirst ? MutantKiller.CHECK_FIRST : "")
                        .directory(Mutants.CORE.toFile())
                        .redirectError(ProcessBuilder.Redirect.DISCARD)
                        .start();
        var output = new LinkedBlockingQueue<String>();
        Thread.ofVirtual().start(() -> listen(process, output));
        return new Running(process, process.outputWriter(StandardCharsets.UTF_8), output);
    }

    private static void listen(Process process, LinkedBlockingQueue<String> output) {
        try (BufferedReader reader = process.inputReader(StandardCharsets.UTF_8)) {
            for (var line = reader.readLine(); line != null; line = reader.readLine()) {
                if (PREFIXES.stream().anyMatch(line::startsWith)) {
                    output.add(line);
                }
            }
        } catch (IOException stopped) {
            output.add(END);
            return;
        }
        output.add(END);
    }

    /// Absolute paths, because the process runs in another directory.
    private static String classPath() {
        return Arrays.stream(System.getProperty("java.class.path").split(File.pathSeparator))
                .map(part -> Path.of(part).toAbsolutePath().toString())
                .collect(Collectors.joining(File.pathSeparator));
    }

    @Override
    public void close() {
        if (running != null) {
            running.process.destroyForcibly();
            running = null;
        }
    }
}

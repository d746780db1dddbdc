package io.balsa.cli.demo;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static java.util.concurrent.TimeUnit.NANOSECONDS;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.management.ManagementFactory;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/// A member in a child process. Its stdin is a pipe from this process, so it exits whenever this
/// process does.
final class MemberProcess {
    private static final String MAIN = "io.balsa.cli.Main";

    private final DemoMember member;
    private final Process process;

    private MemberProcess(DemoMember member, Process process) {
        this.member = member;
        this.process = process;
    }

    /// @throws IOException if the process cannot be started
    static MemberProcess start(DemoMember member, DemoPrinter printer) throws IOException {
        var command = command(arguments(member));
        var process = new ProcessBuilder(command).redirectErrorStream(true).start();
        var output = process.inputReader(UTF_8);
        Thread.ofVirtual().start(() -> pass(output, member.id(), printer));
        return new MemberProcess(member, process);
    }

    /// Settings that must differ between members are passed as options, because environment
    /// variables would override the file.
    static String[] arguments(DemoMember member) {
        return new String[] {
            "serve",
            "--config",
            member.configuration().toString(),
            "--node-id",
            Integer.toString(member.id()),
            "--listen-addr",
            member.peer().toString(),
            "--data-dir",
            member.data().toString(),
            "--http-port",
            Integer.toString(member.client().port()),
            "--exit-on-stdin-eof"
        };
    }

    /// The command line for `balsa` with these arguments, using this process's JVM, options and
    /// class path.
    private static List<String> command(String... arguments) {
        var command = new ArrayList<String>();
        command.add(java());
        ManagementFactory.getRuntimeMXBean().getInputArguments().stream()
                .filter(MemberProcess::mayBeShared)
                .forEach(command::add);
        command.add("-classpath");
        command.add(System.getProperty("java.class.path"));
        command.add(MAIN);
        command.addAll(List.of(arguments));
        return command;
    }

    private static String java() {
        return ProcessHandle.current()
                .info()
                .command()
                .orElseGet(() -> System.getProperty("java.home") + "/bin/java");
    }

    /// Two processes cannot use the same port for a debugger.
    private static boolean mayBeShared(String option) {
        return !option.startsWith("-agentlib") && !option.startsWith("-Xrunjdwp");
    }

    private static void pass(BufferedReader output, int id, DemoPrinter printer) {
        try (output) {
            output.lines().forEach(line -> printer.member(id, line));
        } catch (IOException | UncheckedIOException _) {
            // The process ended in the middle of a line.
        }
    }

    DemoMember member() {
        return member;
    }

    long pid() {
        return process.pid();
    }

    boolean isAlive() {
        return process.isAlive();
    }

    /// Completes with the exit code.
    CompletableFuture<Integer> end() {
        return process.onExit().thenApply(Process::exitValue);
    }

    /// Sends SIGTERM.
    void stop() {
        process.destroy();
    }

    /// Waits for the process to exit, and kills it after the timeout.
    void awaitEnd(long nanosMax) {
        try {
            if (!process.waitFor(nanosMax, NANOSECONDS)) {
                process.destroyForcibly().waitFor(1_000, MILLISECONDS);
            }
        } catch (InterruptedException _) {
            process.destroyForcibly();
            Thread.currentThread().interrupt();
        }
    }
}

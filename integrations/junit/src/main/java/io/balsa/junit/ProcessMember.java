package io.balsa.junit;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.concurrent.TimeUnit.SECONDS;
import static java.util.stream.Collectors.joining;

import io.balsa.junit.MemberMain.Command;

import java.io.File;
import java.io.IOException;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;

/// A member in a process of its own, which runs [MemberMain] on the class path of the tests. Its
/// log appears on this JVM's standard error.
final class ProcessMember implements StartedMember {
    /// A short test ends before the optimizing JIT compiler would pay off.
    private static final List<String> JVM_OPTIONS =
            List.of(
                    "-XX:TieredStopAtLevel=1",
                    "-XX:+UseSerialGC",
                    "--enable-native-access=ALL-UNNAMED");

    private final Process process;
    private final PrintStream commands;

    /// An empty element marks the end of the output.
    private final BlockingQueue<Optional<String>> responses = new LinkedBlockingQueue<>();

    private ProcessMember(Process process) {
        this.process = process;
        this.commands = new PrintStream(process.getOutputStream(), true, UTF_8);
    }

    /// Returns when the member is listening.
    static ProcessMember start(Path java, Map<String, String> settings) {
        var command = new ArrayList<>(List.of(java.toString()));
        command.addAll(JVM_OPTIONS);
        command.add(MemberMain.class.getName());
        settings.forEach((key, value) -> command.add(key + "=" + value));
        var builder = new ProcessBuilder(command).redirectErrorStream(true);
        builder.environment().put("CLASSPATH", classPath());
        try {
            var member = new ProcessMember(builder.start());
            Daemons.start("output", member::readOutput);
            member.execute(Command.CLIENT_PORT, "");
            return member;
        } catch (IOException failure) {
            throw new UncheckedIOException("cannot run " + java, failure);
        }
    }

    private static String classPath() {
        var modules = System.getProperty("jdk.module.path");
        return System.getProperty("java.class.path")
                + (modules == null ? "" : File.pathSeparator + modules);
    }

    private void readOutput() {
        try (var output = process.inputReader(UTF_8)) {
            for (var line = output.readLine(); line != null; line = output.readLine()) {
                var response = line.indexOf(MemberMain.RESPONSE);
                if (response < 0) {
                    System.err.println(line);
                } else {
                    responses.add(
                            Optional.of(line.substring(response + MemberMain.RESPONSE.length())));
                }
            }
        } catch (IOException killed) {
            // The output ends here too.
        }
        responses.add(Optional.empty());
    }

    private synchronized String execute(Command command, String arguments) {
        commands.println(command.name() + arguments);
        var failure = "did not respond in time";
        try {
            var response = responses.poll(BalsaCluster.TIMEOUT.toSeconds(), SECONDS);
            if (response != null) {
                if (response.isPresent()) {
                    return response.get();
                }
                failure = "has ended";
            }
            responses.add(Optional.empty());
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        }
        stopWithoutTransfer();
        throw new IllegalStateException(
                "a member's process %s: see its log on standard error".formatted(failure));
    }

    @Override
    public int clientPort() {
        return Integer.parseInt(execute(Command.CLIENT_PORT, ""));
    }

    @Override
    public Leadership leadership() {
        return Leadership.valueOf(execute(Command.LEADERSHIP, ""));
    }

    @Override
    public void campaign() {
        execute(Command.CAMPAIGN, "");
    }

    @Override
    public void separateFrom(Set<Integer> members) {
        execute(Command.SEPARATE_FROM, members.stream().map(id -> " " + id).collect(joining()));
    }

    @Override
    public void stop() {
        execute(Command.STOP, "");
        stopWithoutTransfer();
    }

    @Override
    public void stopWithoutTransfer() {
        process.destroyForcibly().onExit().join();
    }
}

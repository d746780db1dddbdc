package io.balsa.cli.demo;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static java.util.concurrent.TimeUnit.NANOSECONDS;

import io.balsa.cli.demo.Demo.DemoPrinter;
import io.balsa.client.Endpoint;
import io.balsa.server.main.config.Settings;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;

/// One member of the demo. It uses loopback only.
///
/// @param directory holds its configuration and data
record DemoMember(int id, Endpoint client, Endpoint peer, Path directory) {
    static final String HOST = "127.0.0.1";

    /// Creates members with these ports and ids starting at 1.
    static List<DemoMember> layOut(List<Integer> clientPorts, List<Integer> peerPorts, Path in) {
        return IntStream.range(0, clientPorts.size())
                .mapToObj(i ->
                        new DemoMember(
                                i + 1,
                                new Endpoint(HOST, clientPorts.get(i)),
                                new Endpoint(HOST, peerPorts.get(i)),
                                in.resolve("member-" + (i + 1))))
                .toList();
    }

    Path configuration() {
        return directory.resolve("balsa.toml");
    }

    /// Its data directory.
    Path data() {
        return directory.resolve("data");
    }

    /// The first member bootstraps the cluster, unless it already has data.
    String configurationText(List<DemoMember> all) {
        var text = new StringBuilder();
        text.append(
                """
                [node]
                node_id = %d
                listen_addr = "%s"
                data_dir = '%s'

                [http]
                port = %d

                [cluster]
                name = "demo"
                bootstrap = %s
                expected_voters = %d
                """
                        .formatted(id, peer, data(), client.port(), id == 1, all.size()));
        for (var other : all) {
            if (other.id != id) {
                text.append(
                        """

                        [[cluster.peers]]
                        node_id = %d
                        addr = "%s"
                        client_addr = "%s"
                        """
                                .formatted(other.id, other.peer, other.client));
            }
        }
        return text.toString();
    }

    /// A member in a child process. Its stdin is a pipe from this process, so it exits whenever
    /// this process does.
    static final class MemberProcess {
        private static final String MAIN = "io.balsa.cli.Main";

        private final DemoMember member;
        private final Process process;

        private MemberProcess(DemoMember member, Process process) {
            this.member = member;
            this.process = process;
        }

        /// @throws IOException if the process cannot be started
        static MemberProcess start(DemoMember member, DemoPrinter printer) throws IOException {
            var file = member.configuration().toString();
            var builder =
                    new ProcessBuilder(command("serve", "--config", file, "--exit-on-stdin-eof"));
            removeSettings(builder.environment());
            var process = builder.redirectErrorStream(true).start();
            var output = process.inputReader(UTF_8);
            Thread.ofVirtual().start(() -> pass(output, member.id(), printer));
            return new MemberProcess(member, process);
        }

        /// Removes the settings that are meant for a real member, such as its backup.
        static void removeSettings(Map<String, String> environment) {
            for (var setting : Settings.all()) {
                if (!setting.key().matches("(logging|internal)\\..*")) {
                    environment.remove(setting.variable());
                    Optional.ofNullable(setting.shortVariable()).ifPresent(environment::remove);
                }
            }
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
}

package io.balsa.cli.demo;

import io.balsa.cli.demo.Demo.DemoPrinter;
import io.balsa.cli.member.ConnectionOptions;
import io.balsa.cli.terminal.Arguments;
import io.balsa.cli.terminal.CommandLineFailure;
import io.balsa.cli.terminal.OutputOption;
import io.balsa.cli.terminal.Terminal;

import org.jspecify.annotations.Nullable;

import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.StringJoiner;
import java.util.concurrent.Callable;

/// `balsa demo`.
@Command(
        name = "demo",
        description = {
            "Runs a local cluster: three members in three processes, on loopback.",
            "Prints example commands and cluster events until Ctrl-C."
        })
public final class DemoCommand implements Callable<Integer> {
    private static final int MEMBERS_MAX = 9;
    private static final int MEMBERS_WITH_DEFAULT_PORTS = 5;
    private static final List<Integer> CLIENT_PORTS = List.of(2379, 22379, 32379, 42379, 52379);
    private static final List<Integer> PEER_PORTS = List.of(2380, 22380, 32380, 42380, 52380);

    @Option(
            names = "--members",
            defaultValue = "3",
            description = "Number of members (default: ${DEFAULT-VALUE}).")
    private int count;

    @Option(
            names = "--client-ports",
            split = ",",
            paramLabel = "PORT",
            description = "Client ports, one per member (default: 2379,22379,32379).")
    private List<Integer> clientPorts = List.of();

    @Option(
            names = "--peer-ports",
            split = ",",
            paramLabel = "PORT",
            description = "Peer ports, one per member (default: 2380,22380,32380).")
    private List<Integer> peerPorts = List.of();

    @Option(
            names = "--data-dir",
            paramLabel = "DIR",
            description = "Keep the data here and reuse it (default: a temporary directory).")
    private @Nullable Path dataDirectory;

    @Option(names = "--restart", description = "Restart members that have died.")
    private boolean restarts;

    @Option(names = "--secure", description = "Use mutual TLS, and enable authentication.")
    private boolean isSecure;

    @Mixin private OutputOption output = new OutputOption();

    @Override
    public Integer call() throws IOException, InterruptedException {
        Arguments.within("--members", count, 1, MEMBERS_MAX);
        var clients = ports("--client-ports", clientPorts, CLIENT_PORTS);
        var peers = ports("--peer-ports", peerPorts, PEER_PORTS);
        PortCheck.requireFree(clients, peers);
        var isTemporary = dataDirectory == null;
        var directory =
                dataDirectory == null
                        ? Files.createTempDirectory("balsa-demo-")
                        : Files.createDirectories(dataDirectory).toAbsolutePath();
        var members = DemoMember.layOut(clients, peers, directory);
        var settings = new Demo.Options(restarts, options(members), secure(directory, members));
        var isColoured = Terminal.isInteractive() && System.getenv("NO_COLOR") == null;
        var printer = new DemoPrinter(output, isColoured);
        printer.announce(
                "starting %d members, data in %s%s"
                        .formatted(count, directory, isTemporary ? " (removed on exit)" : ""));
        return new Demo(members, printer, settings).run(isTemporary ? directory : null);
    }

    private @Nullable DemoSecurity secure(Path directory, List<DemoMember> members)
            throws IOException {
        var security = DemoSecurity.in(directory);
        if (isSecure) {
            security.prepare(members);
            return security;
        }
        if (security.pki().exists()) {
            throw CommandLineFailure.usage(directory + " has a secured cluster: add --secure");
        }
        return null;
    }

    private List<Integer> ports(String option, List<Integer> given, List<Integer> defaults) {
        if (given.isEmpty()) {
            if (count > MEMBERS_WITH_DEFAULT_PORTS) {
                throw CommandLineFailure.usage(
                        "%s is needed for more than %d members"
                                .formatted(option, MEMBERS_WITH_DEFAULT_PORTS));
            }
            return defaults.subList(0, count);
        }
        if (given.size() != count) {
            throw CommandLineFailure.usage(
                    "%s lists %d ports for %d members".formatted(option, given.size(), count));
        }
        return given;
    }

    /// The options with which commands find these members; none at the default ports.
    private static String options(List<DemoMember> members) {
        var ports = members.stream().map(member -> member.client().port()).toList();
        var isDefault = ports.equals(CLIENT_PORTS.subList(0, Math.min(3, ports.size())));
        var all = members.stream().map(member -> member.client().toString()).toList();
        return isDefault && connectsTo(all.getFirst())
                ? ""
                : " --endpoints " + String.join(",", all);
    }

    /// A context or a variable may send a command without options to a real cluster.
    private static boolean connectsTo(String endpoint) {
        try {
            return new ConnectionOptions()
                    .settings()
                    .endpoints()
                    .getFirst()
                    .toString()
                    .equals(endpoint);
        } catch (CommandLineFailure _) {
            return false;
        }
    }

    /// Checks that all ports are free before anything is started.
    static final class PortCheck {
        private static final int PORT_MAX = 65_535;
        private static final int PORT_MIN = 1024;
        private static final int DISTANCE = 100;

        private PortCheck() {}

        /// @throws CommandLineFailure if a port is in use or given twice; the message names the
        ///   option to change
        static void requireFree(List<Integer> clientPorts, List<Integer> peerPorts) {
            clientPorts.forEach(port -> Arguments.within("--client-ports", port, 1, PORT_MAX));
            peerPorts.forEach(port -> Arguments.within("--peer-ports", port, 1, PORT_MAX));
            var seen = new HashSet<Integer>(clientPorts);
            if (peerPorts.stream().anyMatch(port -> !seen.add(port))
                    || seen.size() != clientPorts.size() + peerPorts.size()) {
                throw CommandLineFailure.usage("--client-ports and --peer-ports list a port twice");
            }
            var problems = new StringJoiner("; ");
            report("--client-ports", clientPorts, seen, problems);
            report("--peer-ports", peerPorts, seen, problems);
            if (problems.length() > 0) {
                throw CommandLineFailure.failed("%s. Is another demo running?".formatted(problems));
            }
        }

        private static void report(
                String option, List<Integer> ports, Set<Integer> taken, StringJoiner problems) {
            var used = ports.stream().filter(port -> !isFree(port)).toList();
            if (!used.isEmpty()) {
                var others =
                        ports.stream()
                                .map(port -> isFree(port) ? port : other(port, taken))
                                .toList();
                problems.add(
                        "%s in use: choose others, such as %s %s"
                                .formatted(list(used), option, list(others)));
            }
        }

        /// A free port near this one that no other member gets.
        private static int other(int port, Set<Integer> taken) {
            var other = port;
            do {
                other =
                        other + DISTANCE <= PORT_MAX
                                ? other + DISTANCE
                                : other % DISTANCE + PORT_MIN;
            } while (!isFree(other) || !taken.add(other));
            return other;
        }

        private static String list(List<Integer> ports) {
            return String.join(",", ports.stream().map(Object::toString).toList());
        }

        private static boolean isFree(int port) {
            try (var socket = new ServerSocket()) {
                socket.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), port));
                return true;
            } catch (IOException _) {
                return false;
            }
        }
    }
}

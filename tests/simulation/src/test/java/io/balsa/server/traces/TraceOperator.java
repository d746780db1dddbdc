package io.balsa.server.traces;

import static java.util.Objects.requireNonNull;

import io.balsa.server.VirtualMembers;
import io.balsa.simulator.cluster.SimulatedCluster;
import io.balsa.simulator.cluster.SimulatedServer;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.regex.Pattern;

/// The commands of a trace that start and stop members. Machines are named `m1`, `m2` and so on.
///
/// - `alone` and `three` start a cluster, and wait for it.
/// - `machine m1 KEY=VALUE…` configures a machine. In a value, `@2` is the peer address of `m2`.
/// - `start`, `stop`, `crash`, `wipe`, `force`, `copy` and `put-back` take any number of machines.
/// - `pass SECONDS` lets time pass, and `at m2` chooses the member that clients call.
/// - `status` shows what each machine does. It names no leader, because that is a matter of chance.
final class TraceOperator {
    private static final Pattern MACHINE = Pattern.compile("@(\\d)");
    private static final Pattern CLUSTER_ID = Pattern.compile("\\b[0-9a-f]{14,16}\\b");

    private final VirtualMembers members;
    private final Consumer<String> output;
    private final SortedMap<String, SimulatedServer> machines = new TreeMap<>();
    private final Map<SimulatedServer, Runnable> copies = new HashMap<>();

    /// Cluster ids are random, so they are shown as letters, in the order of their appearance.
    private final List<String> clusters = new ArrayList<>();

    private String current = "m1";

    TraceOperator(VirtualMembers members, Consumer<String> output) {
        this.members = members;
        this.output = output;
        members.cluster().expectRefusals();
    }

    SimulatedServer current() {
        return machine(current);
    }

    /// Returns false if the command is not one of the operator's.
    boolean run(List<String> words) {
        var arguments = words.subList(1, words.size());
        var named = arguments.stream().map(this::machine);
        switch (words.getFirst()) {
            case "alone" -> machines.put("m1", members.alone());
            case "three" -> members.three().forEach(each -> machines.put("m" + each.id(), each));
            case "machine" -> configure(arguments.getFirst(), words.subList(2, words.size()));
            case "start" -> named.forEach(SimulatedServer::start);
            case "stop" -> named.forEach(members::stop);
            case "crash" -> named.forEach(SimulatedServer::crash);
            case "wipe" -> named.forEach(SimulatedServer::wipe);
            case "force" -> named.forEach(SimulatedServer::forceNewCluster);
            case "copy" -> named.forEach(each -> copies.put(each, each.copyData()));
            case "put-back" -> named.forEach(each -> requireNonNull(copies.get(each)).run());
            case "pass" -> members.advance(Duration.ofSeconds(Long.parseLong(words.get(1))));
            case "at" -> current = words.get(1);
            case "status" -> machines.forEach(this::showStatus);
            default -> {
                return false;
            }
        }
        return true;
    }

    private SimulatedServer machine(String name) {
        return requireNonNull(machines.get(name), name);
    }

    private void configure(String name, List<String> assignments) {
        var settings = VirtualMembers.settings(Long.parseLong(name.substring(1)), 1, Map.of());
        settings.keySet()
                .removeIf(key -> key.matches("node.node_id|cluster.(peers|bootstrap|join)"));
        settings.put("node.name", name);
        for (var assignment : assignments) {
            var sides = assignment.split("=", 2);
            settings.put(
                    sides[0],
                    MACHINE.matcher(sides[1])
                            .replaceAll(id ->
                                    SimulatedCluster.peerAddress(Long.parseLong(id.group(1)))));
        }
        machines.put(name, members.add(settings));
    }

    private void showStatus(String name, SimulatedServer machine) {
        output.accept(
                name
                        + " "
                        + CLUSTER_ID
                                .matcher(status(machine))
                                .replaceAll(id -> letterOf(id.group())));
    }

    private static String status(SimulatedServer machine) {
        if (!machine.hasProcess()) {
            return machine.refusal().isEmpty() ? "is down" : "refuses: " + machine.refusal();
        }
        if (!machine.isUp()) {
            return "waits: " + machine.reasonForWaiting();
        }
        var state = machine.state();
        return "runs as member %s of cluster %x, with the voters %s, %s"
                .formatted(
                        state.member(),
                        requireNonNull(machine.identity()).cluster(),
                        state.membership().voters(),
                        machine.running().kernel().probes().leader().hasLeader()
                                ? "and has a leader"
                                : "without a leader");
    }

    private String letterOf(String cluster) {
        if (!clusters.contains(cluster)) {
            clusters.add(cluster);
        }
        return Character.toString('A' + clusters.indexOf(cluster));
    }
}

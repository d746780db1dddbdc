package io.balsa.simulator.workload.autopilot;

import static java.util.stream.Collectors.joining;

import io.balsa.simulator.cluster.JoinNetwork;
import io.balsa.simulator.cluster.SimulatedCluster;
import io.balsa.simulator.cluster.SimulatedServer;
import io.balsa.simulator.workload.WorkloadContext;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/// The machines of one run. They are all switched off at first.
///
/// @param initial as many as are expected
/// @param spares for scaling up
/// @param twins at most one, which has the name of an initial machine
/// @param canGrow false for a single machine that lists only itself, which must reject the spares
/// @param hidesDown whether DNS omits the machines whose process is down, as on Kubernetes. The
///   expected size must then be the true one, so there are no spares
record Fleet(
        List<SimulatedServer> initial,
        List<SimulatedServer> spares,
        List<SimulatedServer> twins,
        boolean canGrow,
        boolean hidesDown) {
    private static final int SPARES = 2;

    static Fleet draw(WorkloadContext context) {
        var size = context.settings().size();
        var hasDns = !context.oneIn(3);
        var hidesDown = hasDns && context.oneIn(3);
        var shared = drawShared(context, hasDns);
        var arbiter = size > 1 && context.oneIn(2) ? context.random().nextInt(1, size + 1) : 0;
        var all =
                IntStream.rangeClosed(1, size + (hidesDown ? 0 : SPARES))
                        .mapToObj(number ->
                                add(
                                        context,
                                        number,
                                        "m" + number,
                                        number == arbiter ? 0 : context.any(List.of(50, 100)),
                                        shared))
                        .toList();
        var twins =
                size < 3
                        ? List.<SimulatedServer>of()
                        : List.of(
                                add(
                                        context,
                                        all.size() + 1,
                                        context.any(all.subList(0, size)).config().name(),
                                        100,
                                        shared));
        if (hidesDown) {
            context.cluster().listInDns(SimulatedServer::hasProcess);
        }
        return new Fleet(
                all.subList(0, size),
                all.subList(size, all.size()),
                twins,
                hasDns || size > 1,
                hidesDown);
    }

    private static Map<String, String> drawShared(WorkloadContext context, boolean hasDns) {
        var size = context.settings().size();
        var list =
                IntStream.rangeClosed(1, size)
                        .mapToObj(SimulatedCluster::peerAddress)
                        .collect(joining(","));
        return Map.of(
                "cluster.join_addrs",
                hasDns ? JoinNetwork.DNS_NAME.toString() : list,
                "cluster.expected_voters",
                Integer.toString(size),
                "autopilot.stabilization_secs",
                "1",
                "autopilot.remove_dead_after_secs",
                context.oneIn(3) ? "0" : "2");
    }

    private static SimulatedServer add(
            WorkloadContext context,
            int number,
            String name,
            int priority,
            Map<String, String> shared) {
        var settings = new HashMap<>(context.settings().of(number, 0));
        List.of("node.node_id", "cluster.bootstrap", "cluster.join", "cluster.peers")
                .forEach(settings::remove);
        settings.putAll(shared);
        settings.put("node.name", name);
        settings.put("raft.priority", Integer.toString(priority));
        var machine = context.cluster().add(settings);
        machine.switchOff();
        return machine;
    }
}

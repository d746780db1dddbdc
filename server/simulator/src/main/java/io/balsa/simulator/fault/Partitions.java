package io.balsa.simulator.fault;

import static java.util.concurrent.TimeUnit.MILLISECONDS;

import io.balsa.raft.core.MemberId;
import io.balsa.raft.testkit.world.Delay;
import io.balsa.raft.testkit.world.NetworkConditions;
import io.balsa.simulator.cluster.SimulatedCluster;
import io.balsa.simulator.cluster.SimulatedServer;

import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.Stream;

/// The faults of the network between members. Each method returns the repair, which leaves the
/// other faults in place.
final class Partitions {
    private final SimulatedCluster cluster;
    private final List<Cut> cuts = new ArrayList<>();

    /// Between machines, because a machine with join addresses may get another id meanwhile.
    private record Cut(List<SimulatedServer> from, List<SimulatedServer> to) {}

    Partitions(SimulatedCluster cluster) {
        this.cluster = cluster;
        cluster.cutJoinRequests((from, to) ->
                cuts.stream().anyMatch(cut -> cut.from.contains(from) && cut.to.contains(to)));
        cluster.onStart(_ -> apply());
    }

    Runnable isolate(SimulatedServer member) {
        return separate(List.of(member));
    }

    Runnable split(SimulatedServer victim, SplittableRandom random) {
        return random.nextBoolean()
                ? isolate(victim)
                : separate(machines().filter(_ -> random.nextBoolean()).toList());
    }

    private Runnable separate(List<SimulatedServer> side) {
        var others = machines().filter(each -> !side.contains(each)).toList();
        return cut(
                "%s are cut off from %s".formatted(side, others),
                List.of(new Cut(side, others), new Cut(others, side)));
    }

    Runnable cutOneWay(SimulatedServer victim, SplittableRandom random) {
        var one = List.of(victim);
        var others = machines().filter(each -> !one.contains(each)).toList();
        var cut =
                switch (random.nextInt(3)) {
                    case 0 -> new Cut(one, others);
                    case 1 -> new Cut(others, one);
                    default -> new Cut(one, others.stream().limit(1).toList());
                };
        return cut("%s cannot send to %s".formatted(cut.from, cut.to), List.of(cut));
    }

    /// Sometimes messages still pass, as if they had been delayed.
    Runnable refuse(SimulatedServer victim, long nanos, SplittableRandom random) {
        var one = List.of(victim);
        var refused =
                machines()
                        .filter(each -> !one.contains(each))
                        .limit(random.nextBoolean() ? 1 : Long.MAX_VALUE)
                        .toList();
        refused.forEach(each -> cluster.peers().refuse(each.id(), victim.id(), nanos));
        return cut(
                "%s cannot connect to %s".formatted(refused, one),
                random.nextInt(4) > 0
                        ? List.of(new Cut(one, refused), new Cut(refused, one))
                        : List.of());
    }

    /// The others still hear these members.
    Runnable deafen(List<MemberId> members) {
        var side = machines().filter(each -> members.contains(each.id())).toList();
        var others = machines().filter(each -> !side.contains(each)).toList();
        return cut("%s cannot send to %s".formatted(others, side), List.of(new Cut(others, side)));
    }

    private Stream<SimulatedServer> machines() {
        return cluster.members().stream();
    }

    private Runnable cut(String what, List<Cut> more) {
        cluster.world().narrate(() -> what);
        cuts.addAll(more);
        apply();
        return () -> {
            cluster.world().narrate(() -> "no longer: " + what);
            more.forEach(cuts::remove);
            apply();
        };
    }

    private void apply() {
        cluster.peers().heal();
        for (var cut : cuts) {
            cut.from.forEach(from -> cut.to.forEach(to -> cluster.peers().cut(from.id(), to.id())));
        }
    }

    Runnable degrade(SplittableRandom random) {
        var normal = cluster.hardware().network();
        cluster.world().narrate(() -> "the network loses, duplicates and reorders messages");
        cluster.peers()
                .setConditions(
                        new NetworkConditions(
                                normal.times(random.nextInt(1, 20)),
                                new Delay(0, MILLISECONDS.toNanos(400)),
                                random.nextDouble(0.2),
                                random.nextDouble(0.2),
                                random.nextDouble(0.1),
                                random.nextDouble(),
                                random.nextBoolean()));
        return () -> {
            cluster.world().narrate(() -> "the network is reliable again");
            cluster.peers().setConditions(NetworkConditions.perfect(normal));
        };
    }
}

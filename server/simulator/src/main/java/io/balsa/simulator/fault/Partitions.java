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

    private record Cut(List<MemberId> from, List<MemberId> to) {}

    Partitions(SimulatedCluster cluster) {
        this.cluster = cluster;
    }

    Runnable isolate(SimulatedServer member) {
        return separate(List.of(member.id()));
    }

    Runnable split(SimulatedServer victim, SplittableRandom random) {
        return random.nextBoolean()
                ? isolate(victim)
                : separate(ids().filter(_ -> random.nextBoolean()).toList());
    }

    private Runnable separate(List<MemberId> side) {
        var others = ids().filter(id -> !side.contains(id)).toList();
        return cut(
                "members %s are cut off from %s".formatted(side, others),
                List.of(new Cut(side, others), new Cut(others, side)));
    }

    Runnable cutOneWay(SimulatedServer victim, SplittableRandom random) {
        var one = List.of(victim.id());
        var others = ids().filter(id -> !one.contains(id)).toList();
        var cut =
                switch (random.nextInt(3)) {
                    case 0 -> new Cut(one, others);
                    case 1 -> new Cut(others, one);
                    default -> new Cut(one, others.stream().limit(1).toList());
                };
        return cut("members %s cannot send to %s".formatted(cut.from, cut.to), List.of(cut));
    }

    /// Sometimes messages still pass, as if they had been delayed.
    Runnable refuse(SimulatedServer victim, long nanos, SplittableRandom random) {
        var one = List.of(victim.id());
        var refused =
                ids().filter(id -> !one.contains(id))
                        .limit(random.nextBoolean() ? 1 : Long.MAX_VALUE)
                        .toList();
        refused.forEach(id -> cluster.peers().refuse(id, victim.id(), nanos));
        return cut(
                "members %s cannot connect to %s".formatted(refused, one),
                random.nextInt(4) > 0
                        ? List.of(new Cut(one, refused), new Cut(refused, one))
                        : List.of());
    }

    /// The others still hear these members.
    Runnable deafen(List<MemberId> side) {
        var others = ids().filter(id -> !side.contains(id)).toList();
        return cut(
                "members %s cannot send to %s".formatted(others, side),
                List.of(new Cut(others, side)));
    }

    private Stream<MemberId> ids() {
        return cluster.members().stream().map(SimulatedServer::id);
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
            cut.from.forEach(from -> cut.to.forEach(to -> cluster.peers().cut(from, to)));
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

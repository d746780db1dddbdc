package io.balsa.raft.testkit.fault;

import static java.util.concurrent.TimeUnit.MILLISECONDS;

import io.balsa.raft.testkit.world.Delay;
import io.balsa.raft.testkit.world.NetworkConditions;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.random.RandomGenerator;

/// The faults of the network between members. Each method returns the repair, which leaves the
/// other cuts in place.
public final class NetworkFaults<M extends FaultTarget> {
    private final FaultTarget.Cluster<M> cluster;
    private final NetworkConditions normal;
    private final List<Cut<M>> cuts = new ArrayList<>();

    /// Between machines, because a machine may get another id meanwhile.
    private record Cut<M>(List<M> from, List<M> to) {}

    NetworkFaults(FaultTarget.Cluster<M> cluster) {
        this.cluster = cluster;
        this.normal = cluster.network().conditions();
    }

    /// Whether nothing can pass in this direction.
    public boolean isCut(M from, M to) {
        return cuts.stream().anyMatch(cut -> cut.from.contains(from) && cut.to.contains(to));
    }

    /// Cuts the network by the present ids. Call it when a machine may have got another one.
    public void applyCuts() {
        var network = cluster.network();
        network.heal();
        for (var cut : cuts) {
            cut.from.forEach(from -> cut.to.forEach(to -> network.cut(from.id(), to.id())));
        }
    }

    public Runnable isolate(M member) {
        return separate(List.of(member));
    }

    Runnable split(M victim, RandomGenerator random) {
        return random.nextBoolean()
                ? isolate(victim)
                : separate(
                        cluster.members().stream().filter(unused -> random.nextBoolean()).toList());
    }

    private Runnable separate(List<M> side) {
        var others = allBut(side);
        return cut("%s are cut off from %s".formatted(side, others), between(side, others));
    }

    Runnable cutOneWay(M victim, RandomGenerator random) {
        var one = List.of(victim);
        return switch (random.nextInt(3)) {
            case 0 -> cut(one, allBut(one));
            case 1 -> deafen(one);
            default -> cut(one, anyOf(allBut(one), random));
        };
    }

    /// The others still hear these members.
    public Runnable deafen(List<M> members) {
        return cut(allBut(members), members);
    }

    /// Sometimes messages still pass, as if they had been delayed.
    Runnable refuse(M victim, RandomGenerator random) {
        var one = List.of(victim);
        var refused = random.nextBoolean() ? allBut(one) : anyOf(allBut(one), random);
        var lasts = new AtomicBoolean(true);
        refused.forEach(each -> cluster.network().refuse(each.id(), victim.id(), lasts::get));
        var repair =
                cut(
                        "%s cannot connect to %s".formatted(refused, one),
                        random.nextInt(4) > 0 ? between(one, refused) : List.of());
        return FaultInjector.all(List.of(repair, () -> lasts.set(false)));
    }

    private List<M> allBut(List<M> some) {
        return cluster.members().stream().filter(each -> !some.contains(each)).toList();
    }

    /// One of them, if there are any.
    private List<M> anyOf(List<M> members, RandomGenerator random) {
        return members.isEmpty() ? members : List.of(members.get(random.nextInt(members.size())));
    }

    private List<Cut<M>> between(List<M> one, List<M> other) {
        return List.of(new Cut<>(one, other), new Cut<>(other, one));
    }

    private Runnable cut(List<M> from, List<M> to) {
        return cut("%s cannot send to %s".formatted(from, to), List.of(new Cut<>(from, to)));
    }

    private Runnable cut(String what, List<Cut<M>> more) {
        cluster.narrate(() -> what);
        cuts.addAll(more);
        applyCuts();
        return () -> {
            cluster.narrate(() -> "no longer: " + what);
            more.forEach(cuts::remove);
            applyCuts();
        };
    }

    /// Each direction gets a delay of up to 300 ms, and between 4 KiB and 4 MiB per second.
    Runnable slowDown(M victim, RandomGenerator random) {
        var isEveryLink = random.nextBoolean();
        var repairs = new ArrayList<Runnable>();
        for (var sender : cluster.members()) {
            for (var receiver : allBut(List.of(sender))) {
                if (isEveryLink || sender.equals(victim) || receiver.equals(victim)) {
                    var from = sender.id();
                    var to = receiver.id();
                    var delay = Duration.ofMillis(random.nextLong(300) >> random.nextInt(4));
                    cluster.network().slowDown(from, to, delay, 4_096L << random.nextInt(11));
                    repairs.add(() -> cluster.network().speedUp(from, to));
                }
            }
        }
        var what = (isEveryLink ? "all links" : "the links of " + victim) + " are slow";
        cluster.narrate(() -> what);
        repairs.add(() -> cluster.narrate(() -> "no longer: " + what));
        return FaultInjector.all(repairs);
    }

    Runnable degrade(RandomGenerator random) {
        cluster.narrate(() -> "the network loses, duplicates and reorders messages");
        cluster.network()
                .setConditions(
                        new NetworkConditions(
                                normal.delay().times(random.nextInt(1, 20)),
                                new Delay(0, MILLISECONDS.toNanos(400)),
                                random.nextDouble(0.2),
                                random.nextDouble(0.2),
                                random.nextDouble(0.1),
                                random.nextDouble(),
                                random.nextBoolean()));
        return () -> {
            cluster.narrate(() -> "the network is as before");
            cluster.network().setConditions(normal);
        };
    }
}

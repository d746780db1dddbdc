package io.balsa.simulator.property.recovery;

import static java.util.Objects.requireNonNull;
import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static java.util.concurrent.TimeUnit.SECONDS;
import static java.util.stream.Collectors.joining;

import io.balsa.raft.model.MemberId;
import io.balsa.server.kernel.restore.RestoredStore;
import io.balsa.server.kernel.snapshot.SnapshotFile.Progress;
import io.balsa.simulator.cluster.Hardware;
import io.balsa.simulator.cluster.SimulatedCluster;
import io.balsa.simulator.cluster.SimulatedServer;
import io.balsa.simulator.property.EveryoneIsServed;
import io.balsa.simulator.property.Property;
import io.balsa.simulator.world.World;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.stream.IntStream;

/// A cluster with autopilot and a backup loses all its disks. Its empty members found no cluster.
/// An operator then restores any number of them, each on its own, and only one cluster serves.
///
/// The machines start in any order, and some crash meanwhile. They are not those of the run.
public final class LostClusterReturnsOnce implements Property {
    private static final int SIZE = 3;
    private static final long SETTLING_NANOS = SECONDS.toNanos(3);
    private static final long PAUSE_NANOS_MAX = MILLISECONDS.toNanos(600);

    private final World world;
    private final SplittableRandom random;
    private final SimulatedCluster cluster;

    /// The clusters that have applied a command since the loss.
    private final Set<Long> serving = new HashSet<>();

    public LostClusterReturnsOnce(World world, SplittableRandom random) {
        this.world = world;
        this.random = random;
        this.cluster = new SimulatedCluster(world, random.split(), Hardware.IDEAL);
    }

    @Override
    public void check() {
        IntStream.rangeClosed(1, SIZE).forEach(id -> cluster.add(settings(id)).start());
        awaitAllVoters();
        world.runFor(SETTLING_NANOS);
        var lost = cluster.members().getFirst().identity();
        var backup = cluster.ledger().store().content();
        cluster.ledger()
                .listenToReplicas(
                        (member, _, _) -> serving.add(requireNonNull(member.identity()).cluster()));

        loseAllDisks();
        startInAnyOrder();
        world.runFor(SETTLING_NANOS);
        require(0, "empty members have founded a cluster beside the backup");

        loseAllDisks();
        for (var member : shuffled().subList(0, random.nextInt(1, SIZE + 1))) {
            var voters = Map.of(MemberId.of(1), member.config().node().advertised().toString());
            member.disk().powerOn();
            try {
                member.restore(
                        new RestoredStore(backup, RestoredStore.Options.DEFAULT, Progress.IGNORED),
                        new TreeMap<>(voters),
                        lost);
            } catch (IOException failure) {
                throw new UncheckedIOException(failure);
            }
        }
        startInAnyOrder();
        awaitAllVoters();
        require(1, "the restored members have formed the clusters " + serving);
        cluster.members().forEach(cluster::decommission);
    }

    private static Map<String, String> settings(int id) {
        var settings = SimulatedCluster.settings(id, SIZE);
        List.of("node.node_id", "cluster.bootstrap", "cluster.join", "cluster.peers")
                .forEach(settings::remove);
        settings.put("node.name", "m" + id);
        settings.put(
                "cluster.join_addrs",
                IntStream.rangeClosed(1, SIZE)
                        .mapToObj(SimulatedCluster::peerAddress)
                        .collect(joining(",")));
        settings.put("cluster.expected_voters", Integer.toString(SIZE));
        settings.put("autopilot.stabilization_secs", "1");
        settings.put("backup.url", "backups");
        settings.put("backup.interval_secs", "1");
        return settings;
    }

    private void loseAllDisks() {
        cluster.members().forEach(SimulatedServer::crash);
        cluster.members().forEach(SimulatedServer::wipe);
    }

    private List<SimulatedServer> shuffled() {
        var members = new ArrayList<>(cluster.members());
        Collections.shuffle(members, random);
        return members;
    }

    private void startInAnyOrder() {
        for (var member : shuffled()) {
            member.start();
            world.runFor(random.nextLong(PAUSE_NANOS_MAX));
            var victim = shuffled().getFirst();
            if (victim.hasProcess() && random.nextInt(3) == 0) {
                victim.crash();
                victim.start();
            }
        }
    }

    private void awaitAllVoters() {
        new EveryoneIsServed(cluster)
                .await(() -> {
                    var leader = cluster.leader();
                    return leader != null && leader.state().membership().voters().size() == SIZE
                            ? List.of()
                            : List.of("all voters");
                });
    }

    private void require(int clusters, String violation) {
        if (serving.size() != clusters) {
            world.fail(getClass(), violation);
        }
    }
}

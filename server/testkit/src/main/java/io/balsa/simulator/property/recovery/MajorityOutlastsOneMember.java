package io.balsa.simulator.property.recovery;

import static java.util.concurrent.TimeUnit.SECONDS;

import io.balsa.server.kernel.restore.RestoredStore;
import io.balsa.server.kernel.snapshot.SnapshotFile.Progress;
import io.balsa.simulator.cluster.SimulatedCluster;
import io.balsa.simulator.cluster.SimulatedServer;
import io.balsa.simulator.property.Property;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Map;
import java.util.TreeMap;

/// A member that an operator restores or forces beside a running majority waits, and stops no other
/// member. Afterwards it gets its own data back.
///
/// @param isRestored false if it is forced
public record MajorityOutlastsOneMember(
        SimulatedCluster cluster, SimulatedServer member, boolean isRestored) implements Property {
    private static final long WAIT_NANOS = SECONDS.toNanos(4);

    @Override
    public void check() {
        member.crash();
        var putBack = member.copyData();
        if (isRestored) {
            restore();
            member.start();
        } else {
            member.forceNewCluster();
        }
        cluster.world().runFor(WAIT_NANOS);
        for (var each : cluster.members()) {
            if (each.isUp() == each.equals(member)) {
                cluster.world()
                        .fail(
                                getClass(),
                                "%s %s".formatted(each, each.isUp() ? "serves" : each.refusal()));
            }
        }
        member.crash();
        putBack.run();
        member.start();
    }

    private void restore() {
        var predecessor = member.identity();
        var voters =
                new TreeMap<>(Map.of(member.id(), member.config().node().advertised().toString()));
        var content = cluster.ledger().store().content();
        member.wipe();
        member.disk().powerOn();
        try {
            member.restore(
                    new RestoredStore(content, RestoredStore.Options.DEFAULT, Progress.IGNORED),
                    voters,
                    predecessor);
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }
}

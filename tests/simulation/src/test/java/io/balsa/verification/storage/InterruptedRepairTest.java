package io.balsa.verification.storage;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.kv.store.command.Command;
import io.balsa.kv.store.files.Rebuild;
import io.balsa.kv.store.model.LostChanges;
import io.balsa.raft.testkit.world.ReadFaults;
import io.balsa.verification.storage.EveryDamageTest.Damage;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

import java.io.IOException;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;

/// A member starts with one damaged revision file, and repairs it. A fault hits each I/O call in
/// turn. Afterwards it has every record that it had before, and can complete the repair.
class InterruptedRepairTest {
    private static final int CHECKPOINT = 44;
    private static final List<Command> LOG = Replica.randomLog(11, CHECKPOINT + 20);

    private final Replica other = new Replica(LOG, 0);

    private interface Fault {
        /// Lets the replica start and repair. Returns false if that takes fewer calls.
        ///
        /// @param damaged the records that its disk lacks
        boolean hits(Replica replica, int call, LostChanges damaged) throws IOException;
    }

    @ParameterizedTest
    @EnumSource
    void aPowerFailureOrAKillDestroysNothing(Damage damage) throws Exception {
        for (var isKill : List.of(false, true)) {
            assertSurvives(
                    damage,
                    (replica, call, _) -> {
                        replica.disk.losePowerAfter(call);
                        try {
                            replica.restartProcess();
                            replica.scrub();
                            assertThat(replica.repair(other)).isEmpty();
                        } catch (IOException failure) {
                            assertThat(replica.disk.hasPower()).as("%s", failure).isFalse();
                        }
                        var hasFailed = !replica.disk.hasPower();
                        replica.disk.cancelPowerFailure();
                        replica.disk.keepPageCache(isKill);
                        return hasFailed;
                    });
        }
    }

    /// Two in a row, because a single one is retried. Another member would hide a loss.
    @ParameterizedTest
    @EnumSource
    void failingReadsDestroyNothingAndAreNoLoss(Damage damage) throws Exception {
        assertSurvives(
                damage,
                (replica, call, damaged) -> {
                    var reads = new AtomicInteger();
                    replica.beforeRead =
                            (_, _) -> {
                                var since = reads.getAndIncrement() - call;
                                var fails = since == 0 || since == 1;
                                replica.disk.setReadFaults(new ReadFaults(fails ? 1 : 0, 0));
                            };
                    try {
                        replica.restartProcess();
                        replica.scrub();
                        assertThat(replica.rebuildEach(List::of))
                                .filteredOn(Rebuild.Outcome::isLost)
                                .flatMap(Rebuild.Outcome::unreadable)
                                .allMatch(damaged::covers);
                    } catch (IOException failure) {
                        assertThat(replica.disk.faultyReads()).as("%s", failure).isPositive();
                    }
                    replica.beforeRead = (_, _) -> {};
                    replica.disk.setReadFaults(ReadFaults.NONE);
                    return reads.get() > call;
                });
    }

    private void assertSurvives(Damage damage, Fault fault) throws Exception {
        // Its files are cleaned, so a repair from them changes the name of a file.
        other.applyThrough(CHECKPOINT);
        other.checkpoint();
        other.cleanAll();
        var content = other.content();
        var replica = stopped();
        var putBack = replica.disk.copy();
        var faults = 0;
        for (var name : replica.disk.list()) {
            putBack.run();
            try (var file = replica.disk.open(name)) {
                damage.inflict(replica.disk, name, file.size() / 8);
            }
            var putBackDamaged = replica.disk.copy();
            var damaged = unreadable(replica);
            var call = 0;
            for (var isHit = true; isHit; call++, faults++) {
                putBackDamaged.run();
                isHit = fault.hits(replica, call, damaged);

                var where = "call %d with damage in %s".formatted(call, name);
                assertThat(unreadable(replica).ranges()).as(where).allMatch(damaged::covers);
                assertThat(replica.repair(other)).as(where).isEmpty();
                replica.restart();
                assertThat(replica.content()).as(where).isEqualTo(content);
            }
        }
        assertThat(faults).isGreaterThan(30);
    }

    /// Its checkpoint ends within a finished file, which a start cuts and renames.
    private static Replica stopped() throws IOException {
        var replica = new Replica(LOG, 0);
        replica.applyThrough(CHECKPOINT);
        replica.checkpoint();
        replica.applyThrough(LOG.size());
        replica.store.upkeep().sync();
        return replica;
    }

    /// What it lacks after a restart, without another member.
    private static LostChanges unreadable(Replica replica) throws IOException {
        replica.restart();
        assertThat(replica.disk.list()).noneMatch(name -> name.endsWith(".repairing"));
        replica.scrub();
        return LostChanges.NONE.with(replica.repair());
    }
}

package io.balsa.verification.simulation;

import io.balsa.kv.store.model.KvResult;
import io.balsa.kv.store.model.RevisionChanges;
import io.balsa.kv.store.mvcc.CompactedRevisionException;
import io.balsa.raft.testkit.checker.Violation;
import io.balsa.raft.testkit.simulation.SimulatedService;

import java.util.ArrayList;
import java.util.List;

/// Watchers that switch to another member at random. Each sees every revision exactly once,
/// complete and in order, and all see the same.
final class SimulatedWatches implements SimulatedService<KvResult> {
    private static final long PAUSE_NANOS_MAX = 300_000_000;
    private static final int READERS = 3;
    private static final int CHANGES_MAX = 5;

    private final World world;
    private final List<Member<KvResult>> members = new ArrayList<>();
    private final List<Reader> readers = new ArrayList<>();

    /// What the reader saw that was ahead of the others.
    private final List<RevisionChanges> seen = new ArrayList<>();

    SimulatedWatches(World world) {
        this.world = world;
        for (var number = 0; number < READERS; number++) {
            var reader = new Reader();
            readers.add(reader);
            reader.readLater();
        }
    }

    @Override
    public void onStarted(Member<KvResult> member) {
        members.removeIf(each -> !each.process().isAlive());
        members.add(member);
    }

    @Override
    public void end() {}

    /// Every watcher catches up, on every member.
    @Override
    public void check() {
        for (var member : members) {
            if (member.process().isAlive()) {
                readers.forEach(reader -> reader.read(member, Integer.MAX_VALUE));
            }
        }
        if (readers.stream().anyMatch(reader -> reader.count != seen.size())) {
            throw new Violation("WatchesAreComplete", "a watcher has not seen all revisions");
        }
        world.coverage().add("watched revisions", seen.size());
    }

    private final class Reader {
        private long next = 2;
        private int count;

        void readLater() {
            world.time()
                    .after(
                            world.random().nextLong(PAUSE_NANOS_MAX),
                            () -> {
                                if (!members.isEmpty()) {
                                    var chosen = world.random().nextInt(members.size());
                                    var member = members.get(chosen);
                                    member.process().reach(() -> read(member, CHANGES_MAX));
                                }
                                readLater();
                            });
        }

        void read(Member<KvResult> member, int changesMax) {
            List<RevisionChanges> changes;
            try {
                changes = SimulatedLeases.store(member).changes().since(next, changesMax);
            } catch (CompactedRevisionException impossible) {
                throw new Violation("WatchesAreComplete", "nothing was compacted");
            }
            for (var each : changes) {
                if (count == seen.size()) {
                    seen.add(each);
                } else if (!seen.get(count).equals(each)) {
                    world.onViolation()
                            .accept(
                                    new Violation(
                                            "WatchesAreEqual",
                                            "%s shows %s after %s showed %s"
                                                    .formatted(
                                                            member.id(),
                                                            each,
                                                            "another member",
                                                            seen.get(count))));
                }
                count++;
                next = each.revision() + 1;
            }
        }
    }
}

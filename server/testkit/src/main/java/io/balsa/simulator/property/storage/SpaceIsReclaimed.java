package io.balsa.simulator.property.storage;

import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static java.util.concurrent.TimeUnit.SECONDS;

import io.balsa.simulator.cluster.SimulatedCluster;
import io.balsa.simulator.cluster.SimulatedServer;
import io.balsa.simulator.property.Property;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.stream.Stream;

/// After a compaction and a snapshot, a member's revision files shrink to twice the logical size of
/// the store, plus a few files. No pin holds a deleted file, and the directory has no other files
/// than those in use.
public record SpaceIsReclaimed(SimulatedCluster cluster) implements Property {
    /// Cleaning skips the tail, and keeps the whole block at which the compaction ends.
    private static final int SPARE_FILES = 3;

    /// A write that a client has given up on, or a lease that expires, may spoil a round.
    private static final int ROUNDS_MAX = 4;

    private static final long ROUND_NANOS = SECONDS.toNanos(6);
    private static final long STEP_NANOS = MILLISECONDS.toNanos(50);

    @Override
    public void check() {
        var world = cluster.world();
        var operator = new Compactor(cluster);
        for (var round = 0; round < ROUNDS_MAX; round++) {
            operator.compactAndSnapshot();
            for (var end = world.now() + ROUND_NANOS; world.now() < end; ) {
                world.runFor(STEP_NANOS);
                if (cluster.isHealthy() && problems().isEmpty()) {
                    countCleaning();
                    return;
                }
            }
        }
        world.fail(getClass(), String.join("; ", problems()));
    }

    private List<String> problems() {
        return cluster.activeMembers().stream()
                .flatMap(member ->
                        Stream.ofNullable(problem(member)).map(problem -> member + " " + problem))
                .toList();
    }

    private static @Nullable String problem(SimulatedServer member) {
        var store = member.running().replica();
        var files = store.upkeep().statistics();
        var bytesMax = 2 * store.space().sizeBytes() + SPARE_FILES * store.upkeep().fileBytes();
        if (member.running().pinsOfReaders() > 0 || files.pinnedBytes() > 0) {
            return "has %d pins, which hold %d bytes".formatted(files.pins(), files.pinnedBytes());
        }
        if (files.bytes() > bytesMax || files.deadBytes() > 0) {
            return "uses %d bytes for %d: %s"
                    .formatted(files.bytes(), store.space().sizeBytes(), names(member));
        }
        // The tail may still be in its buffer.
        var names = names(member);
        var isTidy =
                names.size() <= files.files()
                        && names.stream().allMatch(name -> name.matches(".*\\.(rev|tail)"));
        return isTidy ? null : "uses %d files, but has %s".formatted(files.files(), names);
    }

    private static List<String> names(SimulatedServer member) {
        try {
            return member.storeDisk().list();
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }

    private void countCleaning() {
        for (var member : cluster.activeMembers()) {
            if (member.running().replica().upkeep().statistics().cleanedBytes() > 0) {
                cluster.world().count("storage: files are cleaned");
            }
        }
    }
}

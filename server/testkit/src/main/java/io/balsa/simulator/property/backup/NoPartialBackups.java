package io.balsa.simulator.property.backup;

import io.balsa.simulator.property.Property;
import io.balsa.simulator.world.World;

import java.io.IOException;
import java.util.random.RandomGenerator;

/// No part of a backup passes for a whole one: a restore rejects a truncated copy.
public final class NoPartialBackups implements Property {
    private static final int PAGE_BYTES = 4_096;

    private final World world;

    public NoPartialBackups(World world) {
        this.world = world;
    }

    /// Truncates a backup, usually at the end of a page, as an interrupted copy does.
    public void verifyTruncated(BackupFile backup, RandomGenerator random) {
        var size = backup.bytes().size();
        var length =
                switch (random.nextInt(3)) {
                    case 0 -> random.nextInt(1, size);
                    case 1 -> PAGE_BYTES * random.nextInt(1, size / PAGE_BYTES);
                    default -> size - size % PAGE_BYTES;
                };
        try (var _ = new BackupFile(backup.bytes().substring(0, length)).open()) {
            world.fail(
                    getClass(),
                    "the first %d of %d bytes pass for a backup".formatted(length, size));
        } catch (IOException _) {
            world.count("backups: a truncated one was rejected");
        }
    }
}

package io.balsa.simulator.property.backup;

import io.balsa.simulator.cluster.SimulatedCluster;
import io.balsa.simulator.cluster.SimulatedServer;
import io.balsa.simulator.property.Property;
import io.balsa.simulator.world.World;

import java.io.IOException;
import java.util.Set;
import java.util.TreeSet;
import java.util.random.RandomGenerator;

/// No part of a backup passes for a whole one: a backup directory never shows an incomplete file
/// under a backup's name, and a restore rejects a truncated copy.
public final class NoPartialBackups implements Property {
    private static final int PAGE_BYTES = 4_096;

    private final SimulatedCluster cluster;
    private final World world;
    private final BackupsEqualTheStore contents;

    /// The complete files. Their names include the member's id.
    private final Set<String> saved = new TreeSet<>();

    /// Also passes each scheduled backup to `contents`.
    public NoPartialBackups(SimulatedCluster cluster, BackupsEqualTheStore contents) {
        this.cluster = cluster;
        this.world = cluster.world();
        this.contents = contents;
        cluster.onStart(member -> new Directory(member).listen());
    }

    /// A scheduled backup begins with a look at the directory, to see whether one is due.
    private final class Directory {
        private final SimulatedServer member;
        private int commandsAtBegin;

        Directory(SimulatedServer member) {
            this.member = member;
        }

        void listen() {
            member.backups().listen(this::onList, this::onSaved);
        }

        private void onList() {
            commandsAtBegin = contents.commands();
            checkFiles(member);
        }

        private void onSaved(String name) {
            member.narrate("saves a backup");
            saved.add(name);
            try {
                contents.verify(
                        name, BackupFile.read(member.backups().disk(), name), commandsAtBegin);
            } catch (IOException failure) {
                world.fail(failure);
            }
        }
    }

    private void checkFiles(SimulatedServer member) {
        try {
            for (var name : member.backups().disk().list()) {
                if (!name.endsWith(".db")) {
                    world.count("backups: an unfinished file");
                } else if (!saved.contains(name)) {
                    world.fail(
                            getClass(), "%s shows the incomplete file %s".formatted(member, name));
                }
            }
        } catch (IOException failure) {
            world.fail(failure);
        }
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

    @Override
    public void check() {
        cluster.members().stream().filter(SimulatedServer::isUp).forEach(this::checkFiles);
    }
}

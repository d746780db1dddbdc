package io.balsa.scenarios.chaos;

import io.balsa.scenarios.Cluster;
import io.balsa.scenarios.MemberCommand;
import io.balsa.scenarios.MemberProcess;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/// A simulated host: a network namespace, a small disk, and the member that runs on them. A member
/// that lost its disk is replaced by one with a new id and new peer port.
final class MemberSlot {
    /// Whether members use different logs.
    private static final boolean IS_MIXED = "mixed".equals(System.getProperty("chaos.storage"));

    /// Enough for the log, which these members keep short, and about two minutes of history.
    private static final int DISK_MEBIBYTES = 96;

    /// RocksDB has larger files, and its log reserves 128 MiB.
    private static final int ROCKSDB_DISK_MEBIBYTES = 512;

    /// What a member logs when its disk fills up, and when it starts on a full disk.
    private static final List<String> DISK_FULL_MESSAGES =
            List.of("writes are suspended until disk space is freed", "this member rejects writes");

    private final int number;
    private final int clientPort;
    private final Path mountPoint;
    private final NetworkNamespaces networks;
    private final SmallDisk disk;
    private MemberProcess process;

    /// @param initial the first member in this slot, whose id is the slot's number
    MemberSlot(Cluster cluster, MemberProcess initial, NetworkNamespaces networks)
            throws IOException {
        this.networks = networks;
        number = initial.id();
        clientPort = initial.clientPort();
        mountPoint = Files.createDirectory(initial.home().resolve("disk"));
        disk = SmallDisk.at(mountPoint, usesRocksDb() ? ROCKSDB_DISK_MEBIBYTES : DISK_MEBIBYTES);
        cluster.closeAfterTest(disk);
        process = configure(initial);
    }

    private MemberProcess configure(MemberProcess member) {
        var command = new ArrayList<>(networks.within(number));
        if (usesRocksDb()) {
            // Otherwise each killed process leaves a copy of the native library behind.
            command.addAll(List.of("env", "ROCKSDB_SHAREDLIB_DIR=" + member.home()));
        }
        command.addAll(MemberCommand.words());
        return member.useCommand(command)
                .useHost(networks.address(number))
                .useClientPort(clientPort)
                .set("node.data_dir", mountPoint.resolve("data"))
                .set("internal.log_retention_entries", 500)
                .set("internal.log_retention_bytes", 4 << 20)
                .set("internal.log_segment_bytes", 1 << 20)
                .set("snapshot.entries_max", 2_000)
                .set("snapshot.bytes_max", 16 << 20)
                .set("storage.log", usesRocksDb() ? "rocksdb" : "segmented");
    }

    boolean usesRocksDb() {
        return IS_MIXED && number % 2 == 0;
    }

    MemberProcess process() {
        return process;
    }

    int id() {
        return process.id();
    }

    boolean isUp() {
        return process.isStarted() && !process.isPaused();
    }

    /// Fills the disk. Can be called again after the member has deleted files.
    ///
    /// @return the length of the member's log output before that
    int fillDisk() throws IOException {
        var before = process.log().length();
        disk.fill();
        return before;
    }

    /// Whether the member has logged a full disk after this offset of its log output.
    boolean hasLoggedFullDisk(int offset) {
        var log = process.log();
        return DISK_FULL_MESSAGES.stream().anyMatch(message -> log.indexOf(message, offset) >= 0);
    }

    /// Whether less than a quarter of the disk is free.
    boolean isShortOfSpace() {
        var root = mountPoint.toFile();
        return root.getUsableSpace() < root.getTotalSpace() / 4;
    }

    void freeDisk() throws IOException {
        disk.free();
    }

    /// Kills the member, wipes the disk, and prepares `replacement` to join the cluster.
    void replace(MemberProcess replacement) throws IOException, InterruptedException {
        process.kill();
        disk.wipe();
        process = configure(replacement).set("cluster.join", true);
    }
}

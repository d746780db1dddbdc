package io.balsa.scenarios.chaos;

import io.balsa.scenarios.MemberCommand;
import io.balsa.scenarios.MemberProcess;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/// A place for a member: a network, a small disk, and the process that uses them. A member that
/// lost its disk is replaced by one with a new id and a new peer port.
final class MemberSlot {
    private static final int CLIENT_PORT = 2379;
    private static final int FIRST_PEER_PORT = 2380;

    /// Do the members differ in their engines and logs?
    private static final boolean IS_MIXED = "mixed".equals(System.getProperty("chaos.storage"));

    /// Twice the size of the log, which members here keep short, and two snapshots.
    private static final int DISK_MEBIBYTES = 96;

    /// RocksDB has larger files, and its log keeps 128 MiB free.
    private static final int ROCKSDB_DISK_MEBIBYTES = 512;

    /// The log lines of a member with a full disk, while it runs and when it starts.
    private static final List<String> FULL =
            List.of("no new writes until there is room", "this member takes no writes");

    private enum State {
        UP,
        ASLEEP,
        DOWN
    }

    private final int number;
    private final int founders;
    private final Path home;
    private final NetworkNamespaces networks;
    private final SmallDisk disk;
    private int id;
    private int peerPort = FIRST_PEER_PORT;
    private MemberProcess process;
    private State state = State.DOWN;

    /// @param number from 1, and the id of the first member in this slot
    /// @param founders the number of first members of the group
    MemberSlot(int number, int founders, Path home, NetworkNamespaces networks) throws IOException {
        this.number = number;
        this.founders = founders;
        this.home = home;
        this.networks = networks;
        this.id = number;
        var mebibytes = usesRocksDb() ? ROCKSDB_DISK_MEBIBYTES : DISK_MEBIBYTES;
        this.disk = SmallDisk.at(Files.createDirectories(home.resolve("disk")), mebibytes);
        this.process = newProcess();
    }

    private MemberProcess newProcess() throws IOException {
        Files.writeString(home.resolve("balsa.toml"), configuration());
        var command = new ArrayList<>(networks.within(number));
        if (usesRocksDb()) {
            // Otherwise each killed process leaves a copy of the native code behind.
            command.addAll(List.of("env", "ROCKSDB_SHAREDLIB_DIR=" + home));
        }
        command.addAll(MemberCommand.words());
        return new MemberProcess(id, CLIENT_PORT, home, command);
    }

    private String configuration() {
        var isFounder = id <= founders;
        var text =
                """
                [node]
                node_id = %d
                listen_addr = "%s"
                data_dir = '%s'

                [http]
                listen_addr = "%s"

                [raft]
                check_contracts = true
                log_retention_entries = 500
                log_retention_bytes = 4194304
                log_segment_bytes = 1048576

                [snapshot]
                entries_max = 2000
                bytes_max = 16777216

                [cluster]
                name = "chaos"
                bootstrap = %s
                join = %s
                """
                        .formatted(
                                id,
                                peer(),
                                home.resolve("disk", "data"),
                                endpoint(),
                                id == 1,
                                !isFounder);
        return text + storage() + peers();
    }

    /// Mixed, four slots in a row have all four combinations.
    private String storage() {
        var log = IS_MIXED && number % 2 == 0 ? "rocksdb" : "segmented";
        var engine = IS_MIXED && (number - 1) % 4 >= 2 ? "rocksdb" : "memory";
        return "%n[storage]%nlog = '%s'%nengine = '%s'%n".formatted(log, engine);
    }

    boolean usesRocksDb() {
        return storage().contains("rocksdb");
    }

    private String peers() {
        var peers = new StringBuilder();
        for (var founder = 1; founder <= founders; founder++) {
            if (founder != id) {
                var address = networks.address(founder) + ":" + FIRST_PEER_PORT;
                peers.append("%n[[cluster.peers]]%nnode_id = %d%n".formatted(founder));
                peers.append("addr = \"%s\"%n".formatted(address));
            }
        }
        return peers.toString();
    }

    /// The member's address for clients.
    String endpoint() {
        return networks.address(number) + ":" + CLIENT_PORT;
    }

    /// The member's address for other members.
    String peer() {
        return networks.address(number) + ":" + peerPort;
    }

    int id() {
        return id;
    }

    void start() throws IOException {
        if (state == State.DOWN) {
            process.start();
            state = State.UP;
        }
    }

    void kill() throws InterruptedException {
        if (state != State.DOWN) {
            process.kill();
            state = State.DOWN;
        }
    }

    void pause() throws IOException, InterruptedException {
        if (state == State.UP) {
            process.pause();
            state = State.ASLEEP;
        }
    }

    void resume() throws IOException, InterruptedException {
        if (state == State.ASLEEP) {
            process.resume();
            state = State.UP;
        }
    }

    /// Fills the disk. Can be called again when the member has deleted files.
    ///
    /// @return the length of the log before
    int fillDisk() throws IOException {
        var before = process.log().length();
        disk.fill();
        return before;
    }

    /// Whether the member has logged a full disk after this position of its log.
    boolean hasMetFullDisk(int logged) throws IOException {
        var since = process.log().substring(logged);
        return FULL.stream().anyMatch(since::contains);
    }

    boolean isUp() {
        return state == State.UP;
    }

    void freeDisk() throws IOException {
        disk.free();
    }

    /// Replaces the member by a new one with an empty disk.
    ///
    /// @param newId an id that was never used before
    void replace(int newId) throws IOException, InterruptedException {
        kill();
        disk.wipe();
        id = newId;
        peerPort++;
        process = newProcess();
    }

    /// @throws AssertionError if the member has ended by itself
    void requireRunning() {
        if (state != State.DOWN) {
            process.requireRunning();
        }
    }

    /// Deletes everything except the log.
    void close() throws IOException {
        process.close();
        disk.close();
    }
}

package io.balsa.scenarios.chaos;

import static java.nio.file.StandardOpenOption.DSYNC;
import static java.nio.file.StandardOpenOption.READ;
import static java.nio.file.StandardOpenOption.WRITE;

import io.balsa.base.disk.FileDisk;
import io.balsa.scenarios.Cluster;
import io.balsa.scenarios.MemberProcess;
import io.balsa.scenarios.disk.LoopDisk;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;

/// A simulated host: a network namespace, a small disk, and the member that runs on them. A member
/// that lost its disk is replaced by one with a new id and new peer port.
final class MemberSlot {
    /// Whether members use different logs.
    private static final boolean IS_MIXED = "mixed".equals(System.getProperty("chaos.storage"));

    /// Enough for the log, which these members keep short, and about two minutes of history.
    private static final int DISK_MEBIBYTES = 112;

    /// RocksDB has larger files, and its log reserves 128 MiB.
    private static final int ROCKSDB_DISK_MEBIBYTES = 560;

    /// What a member logs when its disk fills up, and when it starts on a full disk.
    private static final List<String> DISK_FULL_MESSAGES =
            List.of("writes are suspended until disk space is freed", "this member rejects writes");

    private final int number;
    private final int clientPort;
    private final Path mountPoint;
    private final NetworkNamespaces networks;
    private final UnaryOperator<MemberProcess> secure;
    private final LoopDisk disk;
    private List<String> balsa;
    private MemberProcess process;

    /// @param initial the first member in this slot, whose id is the slot's number
    /// @param balsa the command of the build to run
    /// @param secure adds the settings for TLS, users and the backup
    MemberSlot(
            Cluster cluster,
            MemberProcess initial,
            NetworkNamespaces networks,
            List<String> balsa,
            UnaryOperator<MemberProcess> secure)
            throws IOException {
        this.networks = networks;
        this.balsa = balsa;
        this.secure = secure;
        number = initial.id();
        clientPort = initial.clientPort();
        mountPoint = initial.home().resolve("disk");
        disk = new LoopDisk(mountPoint);
        cluster.closeAfterTest(disk);
        disk.create(usesRocksDb() ? ROCKSDB_DISK_MEBIBYTES : DISK_MEBIBYTES);
        process = configure(initial);
    }

    private MemberProcess configure(MemberProcess member) {
        var command = new ArrayList<>(networks.within(number));
        command.addAll(balsa);
        return secure.apply(member)
                .useCommand(command)
                .useHost(networks.address(number))
                .useClientPort(clientPort)
                .set("node.data_dir", dataDirectory())
                .set("internal.log_retention_entries", 500)
                .set("internal.log_retention_bytes", 4 << 20)
                .set("internal.log_segment_bytes", 1 << 20)
                .set("internal.file_bytes", 4 << 20)
                .set("snapshot.entries_max", 2_000)
                .set("snapshot.bytes_max", 16 << 20)
                .set("storage.log", usesRocksDb() ? "rocksdb" : "segmented");
    }

    /// Runs another build from the next start on.
    void install(List<String> command) {
        balsa = command;
        configure(process);
    }

    List<String> installed() {
        return balsa;
    }

    Path dataDirectory() {
        return mountPoint.resolve("data");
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

    /// A process that is blocked on a frozen file system cannot be killed.
    void kill() throws IOException, InterruptedException {
        disk.thaw();
        process.kill();
    }

    void cutPower() throws IOException, InterruptedException {
        disk.cutPower(process);
    }

    void stallDisk() throws IOException {
        disk.freeze();
    }

    /// Fills the disk. Can be called again after the member has deleted files.
    ///
    /// @return the length of the member's log output before that
    int fillDisk() throws IOException {
        var before = process.log().length();
        disk.thaw();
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

    /// Ends a stall, and frees what [#fillDisk] has taken.
    void healDisk() throws IOException {
        disk.thaw();
        disk.free();
    }

    /// Flips a bit of the data in a random file below `subdirectory`, and says where.
    String flipABit(String subdirectory, SplittableRandom random) throws IOException {
        disk.thaw();
        var directory = dataDirectory().resolve(subdirectory).toFile();
        var files = directory.listFiles(file -> file.isFile() && !file.getName().equals("reserve"));
        if (files == null || files.length == 0) {
            return "no file";
        }
        var file = files[random.nextInt(files.length)].toPath();
        try (var channel = FileChannel.open(file, READ, WRITE, DSYNC)) {
            var bytes = Channels.newInputStream(channel).readAllBytes();
            var used = IntStream.range(0, bytes.length).filter(at -> bytes[at] != 0).toArray();
            if (used.length == 0) {
                return "no data";
            }
            var at = used[random.nextInt(used.length)];
            channel.write(
                    ByteBuffer.wrap(
                            new byte[] {(byte) (bytes[at] ^ 1 << random.nextInt(Byte.SIZE))}),
                    at);
            return "byte %d of %s".formatted(at, dataDirectory().relativize(file));
        } catch (NoSuchFileException _) {
            return "a file that is gone";
        }
    }

    /// Kills the member, wipes the disk, and prepares `replacement` to join the cluster.
    void replace(MemberProcess replacement) throws IOException, InterruptedException {
        kill();
        FileDisk.deleteDirectory(dataDirectory());
        FileDisk.sync(mountPoint); // Or else a power cut brings the directory back.
        process = configure(replacement).set("cluster.join", true);
    }
}

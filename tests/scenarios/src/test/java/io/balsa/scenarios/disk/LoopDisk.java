package io.balsa.scenarios.disk;

import static java.nio.file.StandardOpenOption.APPEND;
import static java.nio.file.StandardOpenOption.CREATE;

import io.balsa.base.disk.NoSpace;
import io.balsa.scenarios.MemberProcess;
import io.balsa.scenarios.ShellCommand;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// An ext4 file system in a file, mounted as the data directory of a member.
public final class LoopDisk implements AutoCloseable {
    /// The ioctl `EXT4_IOC_SHUTDOWN`, which flushes neither data nor the journal.
    private static final String SHUT_DOWN =
            "open(F, '<', $ARGV[0]) and ioctl(F, 0x8004587d, $flags = pack('I', 2)) or die $!";

    private final Path image;
    private final Path mountPoint;
    private boolean isMounted;
    private volatile boolean isFrozen;

    public LoopDisk(Path mountPoint) {
        this.mountPoint = mountPoint;
        this.image = mountPoint.resolveSibling("disk.img");
    }

    /// Why loop disks cannot be used on this machine; empty if they can.
    public static Optional<String> unavailableReason(Path scratch) {
        try (var disk = new LoopDisk(scratch.resolve("probe"))) {
            for (var tool : List.of("fsfreeze", "e2fsck", "fallocate", "findmnt")) {
                ShellCommand.run(List.of("sh", "-c", "command -v " + tool));
            }
            disk.create(16);
            return Optional.empty();
        } catch (IOException failure) {
            return Optional.of("" + failure.getMessage());
        }
    }

    public void create(int mebibytes) throws IOException {
        Files.createDirectories(mountPoint);
        run("truncate -s %dM".formatted(mebibytes), image);
        run("mkfs.ext4 -q -F -m 0 -e remount-ro", image);
        mount();
    }

    /// Blocks all writes until [#thaw].
    public void freeze() throws IOException {
        if (!isFrozen) {
            isFrozen = true;
            run("fsfreeze --freeze", mounted());
        }
    }

    public void thaw() throws IOException {
        if (isFrozen) {
            isFrozen = false;
            run("fsfreeze --unfreeze", mountPoint);
        }
    }

    public void fill() throws IOException {
        var zeros = new byte[64 << 10];
        try (var ballast = Files.newOutputStream(ballast(), CREATE, APPEND)) {
            while (true) {
                ballast.write(zeros);
            }
        } catch (IOException full) {
            if (!NoSpace.isCauseOf(full)) {
                throw full;
            }
        }
    }

    /// Unlike [#fill], leaves nothing: ext4 rejects buffered writes while a few MiB are free.
    void takeTheLastByte() throws IOException {
        ShellCommand.run(List.of("sh", "-c", "! fallocate -l 1G \"$0\"", "" + ballast()));
    }

    void fillExcept(long freeBytes) throws IOException {
        var usable = Files.getFileStore(mountPoint).getUsableSpace();
        run("fallocate -l " + (usable - freeBytes), ballast());
    }

    public void free() throws IOException {
        Files.deleteIfExists(ballast());
    }

    /// Injects a file system error, upon which Linux remounts it read-only.
    void makeReadOnly() throws IOException {
        var device = run("findmnt --noheadings --output SOURCE", mounted());
        var name = device.substring(device.lastIndexOf('/') + 1);
        Files.writeString(Path.of("/sys/fs/ext4", name, "trigger_fs_error"), "a test\n");
    }

    /// Kills the member, and loses all that has not reached the device.
    public void cutPower(MemberProcess member) throws IOException, InterruptedException {
        member.pause();
        ShellCommand.run(List.of("perl", "-e", SHUT_DOWN, "" + mounted()));
        thaw();
        member.kill();
        run("umount", mountPoint);
        mount();
    }

    /// Unmounts, checks and mounts the file system.
    void repair() throws IOException {
        run("umount", mountPoint);
        isMounted = false;
        // Exit codes 1 and 2 mean that errors were corrected.
        ShellCommand.run(List.of("sh", "-c", "e2fsck -f -y \"$0\" || [ $? -le 2 ]", "" + image));
        mount();
    }

    private void mount() throws IOException {
        ShellCommand.run(List.of("mount", "-o", "loop", "" + image, "" + mountPoint));
        isMounted = true;
        // A member starts only in an empty directory or its own.
        Files.deleteIfExists(mountPoint.resolve("lost+found"));
    }

    /// Without a mount, a fault would hit the file system of the machine.
    private Path mounted() throws IOException {
        run("findmnt --mountpoint", mountPoint);
        return mountPoint;
    }

    private Path ballast() throws IOException {
        return mounted().resolve("ballast");
    }

    private static String run(String command, Path target) throws IOException {
        var words = new ArrayList<>(List.of(command.split(" ", -1)));
        words.add(target.toString());
        return ShellCommand.run(words);
    }

    @Override
    public void close() throws IOException {
        if (isMounted) {
            run("umount -l", mountPoint);
        }
        Files.deleteIfExists(image);
    }
}

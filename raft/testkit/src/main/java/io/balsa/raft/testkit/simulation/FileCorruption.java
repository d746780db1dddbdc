package io.balsa.raft.testkit.simulation;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.balsa.base.Disk;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;

/// Silent corruption of durable data, at any position in any log or snapshot file.
public enum FileCorruption {
    /// One bit changes.
    BIT_ROT,

    /// A sector is empty, as if it had never been written.
    LOST_WRITE,

    /// A sector holds what was meant for another one, perhaps of another file.
    MISDIRECTED_WRITE;

    private static final int SECTOR_BYTES = 512;

    /// Part of the opening marker of each log frame.
    private static final String FRAME_START = "OPEN";

    private record Sector(String file, int position, int bytes) {
        boolean isOfSnapshot() {
            return file.contains("snapshot") || file.endsWith(".delta");
        }
    }

    /// Corrupts a non-empty sector. Returns its file, or null if there is none.
    public @Nullable String inflict(Disk disk, SplittableRandom random) throws IOException {
        var sectors = sectors(disk);
        if (sectors.isEmpty()) {
            return null;
        }
        // Members have snapshots for only a part of the time, so these are preferred then.
        var snapshots = sectors.stream().filter(file -> file.getFirst().isOfSnapshot()).toList();
        var target =
                any(snapshots.isEmpty() || random.nextInt(4) == 0 ? sectors : snapshots, random);
        var bytes = new byte[target.bytes];
        switch (this) {
            case BIT_ROT -> {
                read(disk, target, bytes);
                bytes[random.nextInt(bytes.length)] ^= (byte) (1 << random.nextInt(Byte.SIZE));
            }
            case LOST_WRITE -> {}
            case MISDIRECTED_WRITE -> read(disk, any(sectors, random), bytes);
        }
        try (var file = disk.open(target.file)) {
            file.write(target.position, ByteBuffer.wrap(bytes));
        }
        return target.file;
    }

    /// Small files are hit as often as large ones.
    private static Sector any(List<List<Sector>> files, SplittableRandom random) {
        var sectors = files.get(random.nextInt(files.size()));
        return sectors.get(random.nextInt(sectors.size()));
    }

    private static void read(Disk disk, Sector sector, byte[] target) throws IOException {
        try (var file = disk.open(sector.file)) {
            file.read(sector.position, ByteBuffer.wrap(target));
        }
    }

    /// Grouped by file. The last frame of the log loses no sector: that is indistinguishable from a
    /// torn write (docs/internals/log-format.md, "What cannot be detected").
    private List<List<Sector>> sectors(Disk disk) throws IOException {
        var files = new ArrayList<List<Sector>>();
        var sparesAFrame = this != BIT_ROT;
        for (var name : disk.list().reversed()) {
            var content = name.contains(".damaged") ? "" : content(disk, name);
            var end = content.length();
            if (sparesAFrame && name.endsWith(".log") && content.contains(FRAME_START)) {
                end = content.lastIndexOf(FRAME_START) / SECTOR_BYTES * SECTOR_BYTES;
                sparesAFrame = false;
            }
            var sectors = new ArrayList<Sector>();
            for (var position = 0; position < end; position += SECTOR_BYTES) {
                var sector = content.substring(position, Math.min(end, position + SECTOR_BYTES));
                if (sector.chars().anyMatch(value -> value != 0)) {
                    sectors.add(new Sector(name, position, sector.length()));
                }
            }
            if (!sectors.isEmpty()) {
                files.add(sectors);
            }
        }
        return files;
    }

    private static String content(Disk disk, String name) throws IOException {
        try (var file = disk.open(name)) {
            var bytes = new byte[Math.toIntExact(file.size())];
            file.read(0, ByteBuffer.wrap(bytes));
            return new String(bytes, ISO_8859_1);
        }
    }
}

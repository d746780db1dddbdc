package io.balsa.raft.testkit.world;

import io.balsa.base.Disk;
import io.balsa.base.DiskFile;
import io.balsa.base.GrowingFile;
import io.balsa.raft.spi.DiskFullException;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.NoSuchFileException;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.random.RandomGenerator;

/// A disk in memory that keeps only what a real disk must keep. A power failure during a write
/// leaves a part of it, up to any byte, or any of its sectors. During any other operation, it
/// leaves the operation done or not done. Of a growing file, it leaves what was synced. The disk
/// can also be full, fail to read, and flip bits.
public final class SimulatedDisk implements Disk {
    static final int SECTOR_BYTES = 512;

    private final RandomGenerator random;
    private final PowerSupply power;
    private final NavigableMap<String, FileContents> files = new TreeMap<>();
    private long capacityBytes = Long.MAX_VALUE;
    private long capacityBytesMin = Long.MAX_VALUE;
    private ReadFaults readFaults = ReadFaults.NONE;
    private boolean failsNextSync;
    private boolean keepsPageCache;
    private long writes;
    private long tornWrites;
    private long faultyReads;

    public SimulatedDisk(RandomGenerator random) {
        this.random = random;
        this.power = new PowerSupply(random);
    }

    // ---- What a process can do ----

    @Override
    public DiskFile open(String name) throws IOException {
        power.check();
        return new SimulatedFile(this, fileName(name), contents(name));
    }

    @Override
    public DiskFile create(String name, long bytes) throws IOException {
        var survives = power.survives();
        if (usedBytes() + bytes > capacityBytes) {
            power.check();
            throw new DiskFullException("no space left on device for " + name);
        }
        if (survives != PowerSupply.Survival.NOTHING) {
            files.put(name, new FileContents(Math.toIntExact(bytes)));
        }
        power.check();
        return new SimulatedFile(this, fileName(name), contents(name));
    }

    @Override
    public GrowingFile grow(String name) throws IOException {
        if (!files.containsKey(name)) {
            create(name, 0).close();
        }
        power.check();
        return new SimulatedGrowingFile(this, fileName(name), contents(name));
    }

    @Override
    public long freeBytes() {
        return capacityBytes == Long.MAX_VALUE
                ? Long.MAX_VALUE
                : Math.max(0, capacityBytes - usedBytes());
    }

    @Override
    public boolean exists(String name) throws IOException {
        power.check();
        return files.containsKey(name);
    }

    @Override
    public List<String> list() throws IOException {
        return list("");
    }

    /// The files directly in the directory whose path is `prefix`.
    List<String> list(String prefix) throws IOException {
        power.check();
        return files.keySet().stream()
                .filter(path -> path.startsWith(prefix) && path.indexOf('/', prefix.length()) < 0)
                .map(SimulatedDisk::fileName)
                .toList();
    }

    private static String fileName(String path) {
        return path.substring(path.lastIndexOf('/') + 1);
    }

    /// Another directory on this disk, with the same power, capacity and faults. To this class, its
    /// files are known as `name/file`, and [#list()] omits them.
    public Disk directory(String name) {
        return new Subdirectory(this, name + "/");
    }

    @Override
    public void rename(String from, String to) throws IOException {
        var moved = contents(from);
        var survives = power.survives();
        if (survives != PowerSupply.Survival.NOTHING) {
            files.remove(from);
            files.put(to, moved);
        }
        power.check();
    }

    @Override
    public void delete(String name) throws IOException {
        if (power.survives() != PowerSupply.Survival.NOTHING) {
            files.remove(name);
        }
        power.check();
    }

    void write(FileContents contents, int position, ByteBuffer source) throws IOException {
        writes++;
        var survives = power.survives();
        var bytes = new byte[source.remaining()];
        source.get(bytes);
        switch (survives) {
            case EVERYTHING -> contents.write(position, bytes, 0, bytes.length);
            case PART -> tear(contents, position, bytes);
            case NOTHING -> {}
        }
        power.check();
    }

    /// The power failure decides how much of it stays, unless it was synced before.
    void append(String name, FileContents contents, ByteBuffer source) throws IOException {
        writes++;
        power.survives();
        var bytes = new byte[source.remaining()];
        source.get(bytes);
        var isFull = bytes.length > 0 && usedBytes() + bytes.length > capacityBytes;
        contents.append(bytes, isFull ? random.nextInt(bytes.length) : bytes.length);
        power.check();
        if (isFull) {
            throw new DiskFullException("no space left on device for " + name);
        }
    }

    void truncate(FileContents contents, int bytes) throws IOException {
        if (power.survives() != PowerSupply.Survival.NOTHING) {
            contents.truncate(bytes);
        }
        power.check();
    }

    void sync(FileContents contents) throws IOException {
        if (failsNextSync) {
            failsNextSync = false;
            throw new IOException("input/output error");
        }
        if (power.survives() == PowerSupply.Survival.EVERYTHING) {
            contents.sync();
        }
        power.check();
    }

    void read(FileContents contents, long position, ByteBuffer target) throws IOException {
        power.check();
        if (happens(readFaults.errorRate())) {
            faultyReads++;
            throw new InjectedReadError();
        }
        var start = target.position();
        contents.read(position, target);
        if (target.position() > start && happens(readFaults.flipRate())) {
            faultyReads++;
            var bit = random.nextInt(Byte.SIZE * (target.position() - start));
            var place = start + bit / Byte.SIZE;
            target.put(place, (byte) (target.get(place) ^ 1 << bit % Byte.SIZE));
        }
    }

    private boolean happens(double rate) {
        return rate > 0 && random.nextDouble() < rate;
    }

    // ---- What a test can do ----

    /// Lets the power fail during a later operation: `operations` more succeed.
    public void losePowerAfter(int operations) {
        losePowerAfter(operations, () -> {});
    }

    /// Lets the power fail during a later operation: `operations` more succeed. Then `onFailure`
    /// ends the process, before the operation returns.
    public void losePowerAfter(int operations, Runnable onFailure) {
        power.failAfter(operations, onFailure);
    }

    /// Cancels [#losePowerAfter], if the power has not failed yet.
    public void cancelPowerFailure() {
        power.keep();
    }

    /// From now on nothing reaches the disk, until [#powerOn()].
    public void cutPower() {
        power.cut();
    }

    /// Decides whether the failure before the next [#powerOn()] ends only the process, like `kill
    /// -9`. The next process then reads unsynced data from the page cache, and cannot tell that a
    /// power failure may still take it. Names are durable either way, because
    /// [io.balsa.base.disk.FileDisk#open] syncs them.
    public void keepPageCache(boolean isKept) {
        keepsPageCache = isKept;
    }

    /// Starts the disk again. Open files from before can no longer be used. Unsynced data of
    /// growing files is lost, or a part of it, unless the [page cache is kept][#keepPageCache].
    public void powerOn() {
        power.on();
        if (!keepsPageCache) {
            files.values().forEach(contents -> contents.losePower(random));
        }
        keepsPageCache = false;
    }

    /// Whether the power is on.
    public boolean hasPower() {
        return power.isThere();
    }

    /// Rejects new files if the total size would exceed `bytes`.
    public void limitCapacity(long bytes) {
        capacityBytes = bytes;
        capacityBytesMin = Math.min(capacityBytesMin, bytes);
    }

    /// The smallest capacity that it has ever had.
    public long capacityBytesMin() {
        return capacityBytesMin;
    }

    /// Adds random faults to reads from now on. The data on the disk stays intact.
    public void setReadFaults(ReadFaults faults) {
        readFaults = faults;
    }

    /// Lets the next fsync of a growing file fail. Later ones succeed again.
    public void failNextSync() {
        failsNextSync = true;
    }

    /// Replaces the disk by an empty one.
    public void wipe() {
        files.clear();
    }

    /// Copies all files, like a snapshot of a volume.
    ///
    /// @return replaces the content of this disk by the copy. No process may be using it
    public Runnable copy() {
        var copies = new TreeMap<>(files);
        copies.replaceAll((unused, contents) -> contents.copy());
        return () -> {
            files.clear();
            copies.forEach((name, contents) -> files.put(name, contents.copy()));
        };
    }

    /// Replaces the content of this disk by a copy of another's. No process may be using it.
    public void copyFrom(SimulatedDisk other) {
        files.clear();
        other.files.forEach((name, contents) -> files.put(name, contents.copy()));
    }

    /// Flips one random bit of all files, and returns the name of its file. There must be at least
    /// one file with content.
    public String flipAnyBit() throws IOException {
        var place = random.nextLong(Byte.SIZE * usedBytes());
        for (var file : files.entrySet()) {
            var bits = (long) Byte.SIZE * file.getValue().size();
            if (place < bits) {
                flipBit(file.getKey(), place);
                return file.getKey();
            }
            place -= bits;
        }
        throw new IllegalStateException("there are no bits beyond those of all files");
    }

    /// Flips one bit of durable data.
    ///
    /// @param bit its number, counted from the beginning of the file
    public void flipBit(String name, long bit) throws IOException {
        contents(name).flipBit(bit);
    }

    // ---- What a test can inspect ----

    /// The size of all files.
    public long usedBytes() {
        return files.values().stream().mapToLong(FileContents::size).sum();
    }

    /// The files in which a bit was flipped and has not been cut off, by their current names.
    public List<String> filesWithFlippedBits() {
        return files.entrySet().stream()
                .filter(file -> file.getValue().hasFlippedBit())
                .map(Map.Entry::getKey)
                .toList();
    }

    /// The number of writes so far.
    public long writes() {
        return writes;
    }

    /// The number of interrupted writes.
    public long tornWrites() {
        return tornWrites;
    }

    /// The number of reads that failed or returned a flipped bit.
    public long faultyReads() {
        return faultyReads;
    }

    long boots() {
        return power.boots();
    }

    private void tear(FileContents contents, int position, byte[] bytes) {
        tornWrites++;
        if (random.nextBoolean()) {
            contents.write(position, bytes, 0, random.nextInt(bytes.length + 1));
            return;
        }
        for (var from = 0; from < bytes.length; ) {
            var sectorEnd = SECTOR_BYTES - (position + from) % SECTOR_BYTES;
            var count = Math.min(bytes.length - from, sectorEnd);
            if (random.nextBoolean()) {
                contents.write(position, bytes, from, count);
            }
            from += count;
        }
    }

    private FileContents contents(String name) throws IOException {
        var contents = files.get(name);
        if (contents == null) {
            throw new NoSuchFileException(name);
        }
        return contents;
    }
}

package io.balsa.raft.log.segment;

import io.balsa.raft.log.segment.RecordingDisk.Change;

import java.util.SplittableRandom;
import java.util.function.IntPredicate;

/// The part of an unfinished write that survives a crash: bytes up to some point, and of those only
/// some sectors.
record TornWrite(int bytes, IntPredicate arrives) {
    private static final int SECTOR_BYTES = 512;

    /// The first `bytes` bytes are written.
    static TornWrite after(int bytes) {
        return new TornWrite(bytes, sector -> true);
    }

    /// A random set of sectors is written, sometimes only up to some byte.
    static TornWrite random(SplittableRandom random, int length) {
        var bytes = random.nextInt(4) == 0 ? random.nextInt(length + 1) : length;
        var salt = random.nextLong();
        return new TornWrite(
                bytes, sector -> (new SplittableRandom(salt + sector).nextInt() & 1) == 0);
    }

    /// Applies the part of the change that survives. Changes other than writes survive as a whole
    /// or not at all.
    void apply(RecordingDisk disk, Change change) {
        if (change instanceof Change.Write(var name, var position, var written)) {
            var file = disk.bytes(name);
            for (var i = 0; i < Math.min(bytes, written.length); i++) {
                if (arrives.test((position + i) / SECTOR_BYTES)) {
                    file[position + i] = written[i];
                }
            }
        }
    }
}

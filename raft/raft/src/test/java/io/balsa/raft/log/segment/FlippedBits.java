package io.balsa.raft.log.segment;

import io.balsa.raft.log.segment.RandomLogHistory.State;
import io.balsa.raft.spi.CorruptLogException;

import java.io.IOException;
import java.util.List;

/// Changes every bit of a log, one at a time. Each change must be reported, with nothing on the
/// disk changed, or the log must read as before.
final class FlippedBits {
    private FlippedBits() {}

    /// The number of changed bits in these files that were reported.
    static int found(RecordingDisk disk, State state, int segmentBytes, List<String> names) {
        var found = 0;
        for (var name : names) {
            for (var bit = 0; bit < 8 * disk.bytes(name).length; bit++) {
                var corrupted = disk.copy();
                corrupted.bytes(name)[bit / 8] ^= (byte) (1 << (bit % 8));
                if (isTold(corrupted, state, segmentBytes, "%s, bit %d".formatted(name, bit))) {
                    found++;
                }
            }
        }
        return found;
    }

    private static boolean isTold(
            RecordingDisk corrupted, State state, int segmentBytes, String place) {
        try (var log = SegmentedLog.open(corrupted, segmentBytes)) {
            if (!State.of(log).equals(state)) {
                throw new AssertionError("something was lost to " + place);
            }
            return false;
        } catch (CorruptLogException expected) {
            if (!corrupted.changes().isEmpty()) {
                throw new AssertionError("the disk was changed for " + place);
            }
            return true;
        } catch (IOException | RuntimeException other) {
            throw new AssertionError(place, other);
        }
    }
}

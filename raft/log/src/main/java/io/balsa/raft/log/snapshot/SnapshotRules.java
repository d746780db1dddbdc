package io.balsa.raft.log.snapshot;

import io.balsa.raft.core.SnapshotMetadata;

import org.jspecify.annotations.Nullable;

import java.io.IOException;

/// Rules that all snapshot stores share, for those who write their own.
public final class SnapshotRules {
    private SnapshotRules() {}

    /// Does `metadata` cover an entry that `other` does not?
    public static boolean isNewer(SnapshotMetadata metadata, SnapshotMetadata other) {
        return metadata.last().index() > other.last().index();
    }

    /// Does `metadata` cover all entries that `other` covers?
    static boolean isNotOlder(SnapshotMetadata metadata, SnapshotMetadata other) {
        return metadata.last().index() >= other.last().index();
    }

    /// What a delta that is begun now follows: see [SnapshotId#after].
    ///
    /// @throws IOException when there is nothing
    public static long after(@Nullable SnapshotMetadata newest, SnapshotMetadata delta)
            throws IOException {
        if (newest == null) {
            throw new IOException("there is no snapshot that a delta could follow");
        }
        // A later one may have arrived since the delta was wanted. Then nobody needs it.
        return Math.min(newest.last().index(), delta.last().index() - 1);
    }

    /// Refuses a delta that does not follow directly on what `newest` covers.
    public static void checkFollows(SnapshotId delta, @Nullable SnapshotMetadata newest)
            throws IOException {
        var covered = newest == null ? 0 : newest.last().index();
        if (covered < delta.after()) {
            throw new SnapshotGapException(
                    "the delta %s does not follow a snapshot that covers the entries up to %d"
                            .formatted(delta, covered));
        }
    }

    /// Refuses a snapshot that covers other entries than `metadata` says.
    public static void check(SnapshotId id, SnapshotMetadata metadata) {
        if (!id.last().equals(metadata.last())) {
            throw new IllegalArgumentException(
                    "the snapshot %s does not cover the entries up to %s"
                            .formatted(id, metadata.last()));
        }
    }

    /// Refuses `more` bytes if the snapshot has fewer after the `received` ones.
    public static void checkFits(SnapshotId id, long received, int more) {
        if (received + more > id.bytes()) {
            throw new IllegalArgumentException(
                    "%,d bytes more than the %,d that are here: the snapshot %s has fewer"
                            .formatted(more, received, id));
        }
    }

    /// Refuses to finish before all bytes are received.
    public static void checkComplete(SnapshotId id, long received) {
        if (received < id.bytes()) {
            throw new IllegalStateException(
                    "%,d bytes of the snapshot %s are here, not all".formatted(received, id));
        }
    }

    /// The error for received bytes whose checksum is not that of the snapshot.
    public static CorruptSnapshotException checksumMismatch(SnapshotId id, int checksum) {
        return new CorruptSnapshotException(
                ("what was received of the snapshot %s has the checksum %08x: it was changed on"
                                + " the way, or its sender's is damaged; it was dropped")
                        .formatted(id, checksum));
    }
}

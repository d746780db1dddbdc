package io.balsa.raft.log.snapshot;

import io.balsa.raft.core.SnapshotMetadata;
import io.balsa.raft.data.CorruptSnapshotException;

import org.jspecify.annotations.Nullable;

import java.io.IOException;

/// The rules by which snapshots and their deltas follow each other.
public final class SnapshotRules {
    private SnapshotRules() {}

    /// Whether `metadata` covers an entry that `other` does not.
    public static boolean isNewer(SnapshotMetadata metadata, SnapshotMetadata other) {
        return metadata.last().index() > other.last().index();
    }

    /// The index that a delta begun now follows: see [SnapshotId#after].
    ///
    /// @throws IOException when there is no snapshot
    public static long after(@Nullable SnapshotMetadata latest, SnapshotMetadata delta)
            throws IOException {
        if (latest == null) {
            throw new IOException("there is no snapshot that a delta could follow");
        }
        // A later snapshot may have arrived since the delta was requested, making it obsolete.
        return Math.min(latest.last().index(), delta.last().index() - 1);
    }

    /// Rejects a delta that does not directly follow what `latest` covers.
    public static void checkFollows(SnapshotId delta, @Nullable SnapshotMetadata latest)
            throws IOException {
        var covered = latest == null ? 0 : latest.last().index();
        if (covered < delta.after()) {
            throw new SnapshotGapException(
                    "the delta %s does not follow a snapshot that covers the entries up to %d"
                            .formatted(delta, covered));
        }
    }

    /// Rejects a snapshot that covers other entries than `metadata` says.
    public static void check(SnapshotId id, SnapshotMetadata metadata) {
        if (!id.last().equals(metadata.last())) {
            throw new IllegalArgumentException(
                    "the snapshot %s does not cover the entries up to %s"
                            .formatted(id, metadata.last()));
        }
    }

    /// Rejects `more` bytes if the snapshot has fewer after the `received` ones.
    public static void checkFits(SnapshotId id, long received, int more) {
        if (received + more > id.bytes()) {
            throw new IllegalArgumentException(
                    "%,d bytes after the %,d already received exceed the size of snapshot %s"
                            .formatted(more, received, id));
        }
    }

    /// Rejects an attempt to finish before all bytes are received.
    public static void checkComplete(SnapshotId id, long received) {
        if (received < id.bytes()) {
            throw new IllegalStateException(
                    "only %,d bytes of snapshot %s were received".formatted(received, id));
        }
    }

    /// The error for received bytes whose checksum is not that of the snapshot.
    public static CorruptSnapshotException checksumMismatch(SnapshotId id, int checksum) {
        return new CorruptSnapshotException(
                ("checksum mismatch: the received snapshot %s has checksum %08x;"
                                + " it was corrupted in transit or on the sender, and was"
                                + " discarded")
                        .formatted(id, checksum));
    }

    /// A delta cannot be applied, because entries between the latest snapshot and the delta are
    /// missing.
    public static final class SnapshotGapException extends IOException {
        private static final long serialVersionUID = 1L;

        public SnapshotGapException(String message) {
            super(message);
        }
    }
}

package io.balsa.kv.store.files;

/// What a durable snapshot needs from the revision files.
///
/// @param revision its latest revision
/// @param compactedRevision its oldest readable revision; negative if it was never compacted
public record Checkpoint(long revision, long compactedRevision) {
    /// The first revision that has changes.
    static final long FIRST_CHANGE = 2;

    /// An empty store, which needs nothing.
    public static final Checkpoint NONE = new Checkpoint(FIRST_CHANGE - 1, -1);

    /// Whether a file has all that this checkpoint needs of its revisions.
    boolean canUse(FileName file) {
        return file.first() <= revision && file.cleanedAt() <= Math.max(compactedRevision, 0);
    }
}

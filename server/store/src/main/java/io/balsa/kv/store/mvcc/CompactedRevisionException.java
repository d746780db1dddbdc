package io.balsa.kv.store.mvcc;

/// The requested revision has been compacted, so its changes are no longer available.
public final class CompactedRevisionException extends Exception {
    private static final long serialVersionUID = 1;

    private final long compactedRevision;

    CompactedRevisionException(long compactedRevision) {
        super(
                "revision has been compacted: the oldest available revision is "
                        + compactedRevision,
                null,
                false,
                false);
        this.compactedRevision = compactedRevision;
    }

    /// The oldest revision whose changes are available.
    public long compactedRevision() {
        return compactedRevision;
    }
}

package io.balsa.kv.store.mvcc;

/// The changes of a revision are no longer known, because it was compacted.
public final class CompactedRevisionException extends Exception {
    private static final long serialVersionUID = 1;

    private final long compactedRevision;

    CompactedRevisionException(long compactedRevision) {
        super("changes are known from revision " + compactedRevision + " on", null, false, false);
        this.compactedRevision = compactedRevision;
    }

    /// The first revision whose changes are known.
    public long compactedRevision() {
        return compactedRevision;
    }
}

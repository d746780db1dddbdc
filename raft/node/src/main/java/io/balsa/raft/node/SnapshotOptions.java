package io.balsa.raft.node;

/// When a member takes snapshots and merges them, and how it sends them.
public record SnapshotOptions(
        SnapshotPolicy policy, MergePolicy merges, SnapshotTransferLimits transfer) {
    public static final SnapshotOptions DEFAULT =
            new SnapshotOptions(
                    SnapshotPolicy.DEFAULT, MergePolicy.DEFAULT, SnapshotTransferLimits.DEFAULT);

    /// Default limits, with another policy.
    public static SnapshotOptions of(SnapshotPolicy policy) {
        return new SnapshotOptions(policy, DEFAULT.merges, DEFAULT.transfer);
    }

    /// A copy with other limits for sending.
    public SnapshotOptions withTransfer(SnapshotTransferLimits limits) {
        return new SnapshotOptions(policy, merges, limits);
    }

    /// A copy with another policy for merges.
    public SnapshotOptions withMerges(MergePolicy merges) {
        return new SnapshotOptions(policy, merges, transfer);
    }
}

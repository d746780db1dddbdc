package io.balsa.raft.node;

/// When a member takes snapshots and merges them, and how it sends them.
public record SnapshotOptions(
        SnapshotPolicy policy, MergePolicy merges, SnapshotTransferLimits transfer) {
    public static final SnapshotOptions DEFAULT =
            new SnapshotOptions(
                    SnapshotPolicy.DEFAULT, MergePolicy.DEFAULT, SnapshotTransferLimits.DEFAULT);

    /// The default options with the given policy.
    public static SnapshotOptions of(SnapshotPolicy policy) {
        return new SnapshotOptions(policy, DEFAULT.merges, DEFAULT.transfer);
    }

    /// Returns a copy with different transfer limits.
    public SnapshotOptions withTransfer(SnapshotTransferLimits limits) {
        return new SnapshotOptions(policy, merges, limits);
    }

    /// Returns a copy with a different merge policy.
    public SnapshotOptions withMerges(MergePolicy merges) {
        return new SnapshotOptions(policy, merges, transfer);
    }
}

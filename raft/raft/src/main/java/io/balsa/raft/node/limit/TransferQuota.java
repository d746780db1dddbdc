package io.balsa.raft.node.limit;

import io.balsa.raft.node.options.SnapshotOptions.SnapshotTransferLimits;

/// How many snapshots the members that share it may send at a time, and how fast.
public record TransferQuota(Permits permits, RateLimiter rate) {
    public static TransferQuota of(SnapshotTransferLimits limits) {
        return new TransferQuota(
                new Permits(limits.transfersMax()),
                new RateLimiter(limits.bytesPerSecondMax(), limits.windowBytes()));
    }
}

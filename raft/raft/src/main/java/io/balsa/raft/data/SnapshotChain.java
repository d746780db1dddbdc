package io.balsa.raft.data;

/// What the latest snapshot consists of: a base, and the deltas after it.
///
/// @param baseBytes the size of the base
/// @param deltas how many deltas follow it
/// @param deltaBytes the size of all deltas together
public record SnapshotChain(long baseBytes, int deltas, long deltaBytes) {
    /// No snapshot at all.
    public static final SnapshotChain NONE = new SnapshotChain(0, 0, 0);

    /// A snapshot without deltas.
    public static SnapshotChain base(long bytes) {
        return new SnapshotChain(bytes, 0, 0);
    }

    @Override
    public String toString() {
        return deltas == 0
                ? "%,d bytes".formatted(baseBytes)
                : "%,d bytes, and %,d in %,d deltas".formatted(baseBytes, deltaBytes, deltas);
    }
}

package io.balsa.raft.host;

/// The limits and the behavior of a host as a whole.
///
/// @param memoryBytesMax the budget for unapplied commands, queued messages and cached entries of
///   all groups. Above it, groups that hold more than an equal share reject proposals and drop
///   messages
/// @param groupsMax the maximum number of replicas
/// @param electionsMax the maximum number of groups that campaign at the same time
/// @param balancesLeaders whether the host transfers leadership to hosts that have a higher
///   priority ([io.balsa.raft.core.ProtocolOptions#priority]), or the same and fewer leaders
public record HostOptions(
        long memoryBytesMax, int groupsMax, int electionsMax, boolean balancesLeaders) {
    public static final HostOptions DEFAULT = new HostOptions(256L << 20, 100_000, 64, true);

    public HostOptions {
        if (memoryBytesMax <= 0 || groupsMax <= 0 || electionsMax <= 0) {
            throw new IllegalArgumentException("every limit must be positive");
        }
    }

    /// Returns a copy with a different memory budget.
    public HostOptions withMemoryBytesMax(long bytes) {
        return new HostOptions(bytes, groupsMax, electionsMax, balancesLeaders);
    }

    /// Returns a copy that leaves leaders where they are elected, unless the host is drained.
    public HostOptions withoutBalancing() {
        return new HostOptions(memoryBytesMax, groupsMax, electionsMax, false);
    }
}

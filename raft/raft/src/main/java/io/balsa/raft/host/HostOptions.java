package io.balsa.raft.host;

/// The limits and the behavior of a host as a whole: see [RaftHostBuilder].
///
/// @param electionsMax the maximum number of groups that campaign at the same time
public record HostOptions(
        long memoryBytesMax,
        long logBytesMax,
        int groupsMax,
        int electionsMax,
        boolean balancesLeaders) {
    public static final HostOptions DEFAULT =
            new HostOptions(
                    Math.min(256L << 20, Runtime.getRuntime().maxMemory() / 4),
                    4L << 30,
                    100_000,
                    64,
                    true);

    public HostOptions {
        if (memoryBytesMax <= 0 || logBytesMax <= 0 || groupsMax <= 0 || electionsMax <= 0) {
            throw new IllegalArgumentException("every limit must be positive");
        }
    }
}

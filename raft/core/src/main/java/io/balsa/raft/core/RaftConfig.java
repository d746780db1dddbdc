package io.balsa.raft.core;

/// The configuration of a member.
public record RaftConfig(MemberId self, Timing timing, Limits limits, RaftOptions options) {
    /// A configuration with default options.
    public RaftConfig(MemberId self, Timing timing, Limits limits) {
        this(self, timing, limits, RaftOptions.DEFAULT);
    }
}

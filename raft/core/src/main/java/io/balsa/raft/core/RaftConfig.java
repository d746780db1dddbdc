package io.balsa.raft.core;

import io.balsa.raft.model.MemberId;

/// The configuration of a member.
///
/// @param runsAhead whether it may apply committed entries that are not on its own disk yet
public record RaftConfig(
        MemberId self, Timing timing, Limits limits, ProtocolOptions options, boolean runsAhead) {
    /// A configuration of a member that runs ahead of its disk.
    public RaftConfig(MemberId self, Timing timing, Limits limits, ProtocolOptions options) {
        this(self, timing, limits, options, true);
    }

    /// A configuration with default options.
    public RaftConfig(MemberId self, Timing timing, Limits limits) {
        this(self, timing, limits, ProtocolOptions.DEFAULT);
    }
}

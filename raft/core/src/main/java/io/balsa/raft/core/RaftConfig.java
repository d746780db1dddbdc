package io.balsa.raft.core;

import io.balsa.raft.model.MemberId;

/// The configuration of a member.
public record RaftConfig(MemberId self, Timing timing, Limits limits, ProtocolOptions options) {
    /// A configuration with default options.
    public RaftConfig(MemberId self, Timing timing, Limits limits) {
        this(self, timing, limits, ProtocolOptions.DEFAULT);
    }
}

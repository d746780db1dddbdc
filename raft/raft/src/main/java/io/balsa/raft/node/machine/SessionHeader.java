package io.balsa.raft.node.machine;

import io.balsa.raft.RequestId;

/// What a member proposes together with a command that is applied exactly once.
///
/// @param acknowledgedBelow the session's results below this serial may be discarded
/// @param shareBytes the most memory that the proposer can spare for sessions
/// @param formatVersion that of the group's charter
public record SessionHeader(
        RequestId id, long acknowledgedBelow, long shareBytes, int formatVersion) {}

package io.balsa.raft;

import io.balsa.raft.model.GroupId;
import io.balsa.raft.model.MemberId;

import java.util.Map;
import java.util.SortedSet;

/// A point-in-time summary of a host.
///
/// @param groups the replicas on this host, running or not
/// @param stopped those that were stopped or have failed
/// @param notApplying those that run, but are not [RaftState.ApplyState#APPLYING]
/// @param leaders those that lead their group
/// @param leaderless those that are running and know no leader
/// @param quiescent those that are silent because their group is idle
/// @param memoryBytes how much of [RaftHostBuilder#memoryBytesMax] is in use
/// @param logBytes how much of [RaftHostBuilder#logBytesMax] is in use
/// @param failures why replicas have failed, or could not start
/// @param liveHosts the hosts that this one hears from, including itself
public record HostStatus(
        int groups,
        int stopped,
        int notApplying,
        int leaders,
        int leaderless,
        int quiescent,
        long memoryBytes,
        long logBytes,
        Map<GroupId, Throwable> failures,
        SortedSet<MemberId> liveHosts) {}

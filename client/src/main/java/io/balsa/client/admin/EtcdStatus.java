package io.balsa.client.admin;

import java.util.List;

/// A member's status, as `etcdctl endpoint status` shows it.
///
/// @param member its id
/// @param version the version of etcd that it implements
/// @param leader the id of the leader; 0 if it knows none
/// @param sizeBytes the size of the store on disk
/// @param usedBytes the part of that size that holds live data
/// @param quotaBytes the size that the store may reach; 0 before etcd 3.6
/// @param errors its alarms, and whether it lacks a leader
public record EtcdStatus(
        long member,
        String version,
        boolean isLearner,
        long leader,
        long term,
        long commitIndex,
        long appliedIndex,
        long revision,
        long sizeBytes,
        long usedBytes,
        long quotaBytes,
        List<String> errors) {}

package io.balsa.client.admin;

import java.util.List;

/// The voters and learners of a cluster.
///
/// @param entry the log entry that holds it; see [AsyncAdmin#withExpected]
/// @param isJoint whether a change is in progress, so that both sets of voters must agree
/// @param isCommitted whether it is final
/// @param retired the ids of former members, which are never reused
public record Membership(
        EntryId entry,
        List<Member> members,
        boolean isJoint,
        boolean isCommitted,
        List<Long> retired) {}

package io.balsa.client.admin;

/// What [AsyncAdmin#changeMembership] does with the members that are not among the new voters.
public enum OtherMembers {
    /// Their ids are never reused.
    REMOVE,
    KEEP_AS_LEARNERS
}

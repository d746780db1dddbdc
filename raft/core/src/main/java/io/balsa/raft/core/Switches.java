package io.balsa.raft.core;

/// Enables automatic elections, heartbeats and promotions. Disable the first two only in tests or
/// on an operator's decision: if no member campaigns, the group stays without a leader, and a
/// leader without heartbeats loses its followers.
///
/// @param elect whether the member campaigns when its election timeout expires
/// @param heartbeat whether it sends periodic heartbeats as the leader
/// @param promote whether the leader may promote it automatically while it is a learner
public record Switches(boolean elect, boolean heartbeat, boolean promote) {
    public static final Switches ON = new Switches(true, true);

    /// The switches of a member that may be promoted.
    public Switches(boolean elect, boolean heartbeat) {
        this(elect, heartbeat, true);
    }
}

package io.balsa.raft.core;

/// Enables automatic elections and heartbeats. Disable them only in tests or on an operator's
/// decision: if no member campaigns, the group stays without a leader, and a leader without
/// heartbeats loses its followers.
///
/// @param elect whether the member campaigns when its election timeout expires
/// @param heartbeat whether it sends periodic heartbeats as the leader
public record Switches(boolean elect, boolean heartbeat) {
    public static final Switches ON = new Switches(true, true);
}

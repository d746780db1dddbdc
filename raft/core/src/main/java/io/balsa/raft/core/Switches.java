package io.balsa.raft.core;

/// What a member does by itself. Turn it off only in tests or by an operator's decision: if no
/// member campaigns, the group stays without a leader, and a leader without heartbeats loses its
/// followers.
///
/// @param elect does it campaign when it hears no leader?
/// @param heartbeat does it send heartbeats as a leader?
public record Switches(boolean elect, boolean heartbeat) {
    public static final Switches ON = new Switches(true, true);
}

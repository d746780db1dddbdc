package io.balsa.raft;

/// Enables and disables a member's automatic actions, for operators and tests. Everything that a
/// member needs is enabled at startup. Changes take effect in the next iteration of the event loop;
/// if a switch changes several times before that, the last value wins.
public interface RuntimeSwitches {
    /// Sets whether this member campaigns when its election timeout expires. If no member does, a
    /// group that loses its leader stays leaderless. [Trigger#elect] still works.
    void elect(boolean isOn);

    /// Sets whether this member sends heartbeats as leader. Without them, followers elect another
    /// leader unless there is steady replication traffic. [Trigger#heartbeat] still works.
    void heartbeat(boolean isOn);

    /// Sets whether the leader may promote this member automatically while it is a learner. The
    /// leader only knows that its log has caught up; turn this off right after the start to wait
    /// for more, such as the state machine. An explicit promotion still works.
    void promote(boolean isOn);

    /// Sets whether this member processes the messages of other members. Without them, it neither
    /// votes nor follows a leader, so nobody else can change its data.
    default void receive(boolean isOn) {
        throw new UnsupportedOperationException("only Balsa's own implementations have this");
    }

    /// Sets whether this member measures stage latencies , which `balsa-raft-micrometer` reports.
    /// Off by default. The cost is small, and per batch rather than per entry.
    void stages(boolean isOn);
}

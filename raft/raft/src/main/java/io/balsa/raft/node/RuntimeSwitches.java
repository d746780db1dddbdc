package io.balsa.raft.node;

import io.balsa.raft.core.Event;
import io.balsa.raft.core.Switches;
import io.balsa.raft.node.loop.OperatorRequest;
import io.balsa.raft.node.loop.RunningMember;

/// Enables and disables a member's automatic actions, for operators and tests. Everything that a
/// member needs is enabled at startup. Changes take effect in the next iteration of the event loop;
/// if a switch changes several times before that, the last value wins.
public final class RuntimeSwitches {
    private final RunningMember<?> runningMember;
    private final OperatorRequest order;
    private volatile Switches switches = Switches.ON;

    RuntimeSwitches(RunningMember<?> runningMember) {
        this.runningMember = runningMember;
        order = new OperatorRequest(runningMember.inbox(), () -> new Event.SwitchesSet(switches));
    }

    /// Sets whether this member campaigns when its election timeout expires. If no member does, a
    /// group that loses its leader stays leaderless. [Trigger#elect] still works.
    public synchronized void elect(boolean isOn) {
        set(new Switches(isOn, switches.heartbeat(), switches.promote()));
    }

    /// Sets whether this member sends heartbeats as leader. Without them, followers elect another
    /// leader unless there is steady replication traffic. [Trigger#heartbeat] still works.
    public synchronized void heartbeat(boolean isOn) {
        set(new Switches(switches.elect(), isOn, switches.promote()));
    }

    /// Sets whether the leader may promote this member automatically while it is a learner. The
    /// leader only knows that its log has caught up; turn this off right after the start to wait
    /// for more, such as the state machine. An explicit promotion still works.
    public synchronized void promote(boolean isOn) {
        if (isOn != switches.promote()) {
            set(new Switches(switches.elect(), switches.heartbeat(), isOn));
        }
    }

    /// Sets whether this member measures stage latencies ([Node#stages]). Off by default. The cost
    /// is small, and per batch rather than per entry.
    public void stages(boolean isOn) {
        runningMember.measureStages(isOn);
    }

    private void set(Switches switches) {
        this.switches = switches;
        order.submit();
    }
}

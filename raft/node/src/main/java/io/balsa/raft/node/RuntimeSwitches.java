package io.balsa.raft.node;

import io.balsa.raft.core.Event;
import io.balsa.raft.core.Switches;
import io.balsa.raft.node.loop.OperatorRequest;
import io.balsa.raft.node.loop.RunningMember;

/// Switches a member's automatic actions on and off, for operators and tests. Everything that a
/// member needs is on at the start. Changes take effect in the next turn of the event loop. If a
/// switch changes several times before that, only the last value counts.
public final class RuntimeSwitches {
    private final RunningMember<?> runningMember;
    private final OperatorRequest order;
    private volatile Switches switches = Switches.ON;

    RuntimeSwitches(RunningMember<?> runningMember) {
        this.runningMember = runningMember;
        order = new OperatorRequest(runningMember.inbox(), () -> new Event.SwitchesSet(switches));
    }

    /// Does this member campaign when it hears no leader? If no member does, a group that has lost
    /// its leader stays without one. [Trigger#elect] still works.
    public synchronized void elect(boolean isOn) {
        set(new Switches(isOn, switches.heartbeat()));
    }

    /// Does this member send heartbeats as a leader? Without them, followers elect another leader,
    /// unless there is much to replicate. [Trigger#heartbeat] still works.
    public synchronized void heartbeat(boolean isOn) {
        set(new Switches(switches.elect(), isOn));
    }

    /// Does this member measure how long entries take from stage to stage ([RaftNode#stages])? Off
    /// at the start. Costs a little for each batch of entries, and nothing for each entry.
    public void stages(boolean isOn) {
        runningMember.measureStages(isOn);
    }

    private void set(Switches switches) {
        this.switches = switches;
        order.give();
    }
}

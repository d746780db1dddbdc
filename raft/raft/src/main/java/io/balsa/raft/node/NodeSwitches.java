package io.balsa.raft.node;

import io.balsa.raft.RuntimeSwitches;
import io.balsa.raft.core.Event;
import io.balsa.raft.core.Switches;
import io.balsa.raft.node.loop.OperatorRequest;
import io.balsa.raft.node.loop.RunningMember;

/// The [RuntimeSwitches] of a [Node].
public final class NodeSwitches implements RuntimeSwitches {
    private final RunningMember<?> runningMember;
    private final OperatorRequest order;
    private volatile Switches switches = Switches.ON;

    NodeSwitches(RunningMember<?> runningMember) {
        this.runningMember = runningMember;
        order = new OperatorRequest(runningMember.inbox(), () -> new Event.SwitchesSet(switches));
    }

    @Override
    public synchronized void elect(boolean isOn) {
        set(new Switches(isOn, switches.heartbeat(), switches.promote()));
    }

    @Override
    public synchronized void heartbeat(boolean isOn) {
        set(new Switches(switches.elect(), isOn, switches.promote()));
    }

    @Override
    public synchronized void promote(boolean isOn) {
        if (isOn != switches.promote()) {
            set(new Switches(switches.elect(), switches.heartbeat(), isOn));
        }
    }

    @Override
    public void stages(boolean isOn) {
        runningMember.measureStages(isOn);
    }

    private void set(Switches switches) {
        this.switches = switches;
        order.submit();
    }
}

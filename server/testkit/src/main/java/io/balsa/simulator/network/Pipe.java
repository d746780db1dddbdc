package io.balsa.simulator.network;

import io.balsa.simulator.world.SimulatedProcess;

/// One direction of a [Connection]. Messages take time, and arrive in order.
final class Pipe {
    private final ClientNetwork network;
    private final SimulatedProcess sender;
    private final SimulatedProcess receiver;
    private long lastArrival;
    private long lastSent = -1;

    Pipe(ClientNetwork network, SimulatedProcess sender, SimulatedProcess receiver) {
        this.network = network;
        this.sender = sender;
        this.receiver = receiver;
    }

    /// Does nothing if the sender has crashed.
    void send(Runnable arrival) {
        if (sender.control().isAlive()) {
            signal(arrival);
        }
    }

    /// Like [#send], for what the sender's operating system sends, even after a crash.
    void signal(Runnable arrival) {
        var time = network.world().time();
        if (lastSent != time.now()) { // What is sent at one instant shares a packet.
            lastSent = time.now();
            lastArrival = Math.max(lastArrival, time.now() + network.drawDelay());
        }
        time.at(lastArrival, () -> receiver.control().reach(arrival));
    }

    /// What is sent from now on arrives no earlier than `nanos` from now.
    void stall(long nanos) {
        lastArrival = Math.max(lastArrival, network.world().now() + nanos);
    }
}

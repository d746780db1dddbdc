package io.balsa.simulator.network;

import java.net.InetSocketAddress;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.SequencedSet;
import java.util.Set;
import java.util.concurrent.Executor;

/// A TCP connection from a client to one process of a member.
public final class Connection {
    private final ClientProcess caller;
    private final InetSocketAddress from;
    private final String address;
    private final ClientNetwork.Port port;
    private final Executor eventLoop;
    private final Pipe requests;
    private final Pipe responses;
    private final SequencedSet<SimulatedClientCall<?, ?>> clientSides = new LinkedHashSet<>();
    private final SequencedSet<SimulatedServerCall<?, ?>> serverSides = new LinkedHashSet<>();
    private boolean isDraining;
    private boolean isReset;

    Connection(
            ClientNetwork network,
            ClientProcess caller,
            InetSocketAddress from,
            String address,
            ClientNetwork.Port port) {
        this.caller = caller;
        this.from = from;
        this.address = address;
        this.port = port;
        this.eventLoop = port.process().serialExecutor();
        this.requests = new Pipe(network, caller.process(), port.process());
        this.responses = new Pipe(network, port.process(), caller.process());
    }

    /// Breaks the connection. Each side notices after the messages that are on their way to it, so
    /// a request may arrive long after its client has given up.
    public void reset() {
        if (!isReset) {
            isReset = true;
            responses.signal(() -> List.copyOf(clientSides).forEach(SimulatedClientCall::onReset));
            requests.signal(() -> List.copyOf(serverSides).forEach(SimulatedServerCall::onCancel));
        }
    }

    /// Delays the requests that are sent within `nanos` until then.
    public void stallRequests(long nanos) {
        requests.stall(nanos);
    }

    /// Delays the responses that are sent within `nanos` until then.
    public void stallResponses(long nanos) {
        responses.stall(nanos);
    }

    /// The process that opened it.
    public ClientProcess caller() {
        return caller;
    }

    /// The client address of the member.
    public String address() {
        return address;
    }

    void drain() {
        responses.signal(() -> isDraining = true);
    }

    boolean isReset() {
        return isReset;
    }

    boolean acceptsCalls() {
        return !isReset && !isDraining;
    }

    void toServer(Runnable arrival) {
        if (!isReset) {
            requests.send(arrival);
        }
    }

    void toClient(Runnable arrival) {
        if (!isReset) {
            responses.send(arrival);
        }
    }

    InetSocketAddress from() {
        return from;
    }

    ClientNetwork.Port port() {
        return port;
    }

    Executor eventLoop() {
        return eventLoop;
    }

    Set<SimulatedClientCall<?, ?>> clientSides() {
        return clientSides;
    }

    Set<SimulatedServerCall<?, ?>> serverSides() {
        return serverSides;
    }

    @Override
    public String toString() {
        return "the connection of %s to %s".formatted(caller.name(), address);
    }
}

package io.balsa.simulator.network;

import static java.util.Objects.requireNonNull;

import io.balsa.raft.testkit.world.Delay;
import io.balsa.server.port.grpc.GrpcServices;
import io.balsa.simulator.world.SimulatedProcess;
import io.balsa.simulator.world.World;
import io.grpc.ServerServiceDefinition;

import org.jspecify.annotations.Nullable;

import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;

/// The client ports of the members, and the connections to them.
public final class ClientNetwork {
    /// HTTP/2's initial flow control window.
    private static final int WINDOW_BYTES = 65_535;

    private final World world;
    private final SplittableRandom random;
    private final Delay delay;
    private final Map<String, Port> ports = new HashMap<>();
    private final List<Connection> connections = new ArrayList<>();
    private final List<CallObserver.Factory> observers = new ArrayList<>();
    private int windowBytes = WINDOW_BYTES;
    private int connectionCount;

    /// @param delay of each message
    public ClientNetwork(World world, SplittableRandom random, Delay delay) {
        this.world = world;
        this.random = random;
        this.delay = delay;
    }

    /// An open client port.
    record Port(SimulatedProcess process, GrpcServices services) {}

    /// Opens a client port.
    public void listen(
            String address, SimulatedProcess process, List<ServerServiceDefinition> services) {
        ports.put(address, new Port(process, new GrpcServices(services)));
    }

    /// The services of an open port.
    public List<ServerServiceDefinition> servicesAt(String address) {
        return requireNonNull(ports.get(address), "the port is open")
                .services()
                .getImmutableServices();
    }

    /// Refuses new connections to a port, and new calls on the present ones, like HTTP/2's GOAWAY.
    public void drain(String address) {
        ports.remove(address);
        connectionsTo(address).forEach(Connection::drain);
    }

    /// Closes a port with all its connections.
    public void close(String address) {
        ports.remove(address);
        connectionsTo(address).forEach(Connection::reset);
    }

    /// The connections that have not been reset, oldest first.
    public List<Connection> connections() {
        connections.removeIf(Connection::isReset);
        return List.copyOf(connections);
    }

    private List<Connection> connectionsTo(String address) {
        return connections().stream().filter(each -> each.address().equals(address)).toList();
    }

    /// Shows all future calls to an observer.
    public void observe(CallObserver.Factory factory) {
        observers.add(factory);
    }

    /// Sets how many bytes of responses a client may leave unread before it counts as slow.
    public void setWindowBytes(int bytes) {
        windowBytes = bytes;
    }

    /// Null if the connection is refused.
    @Nullable Connection connect(ClientProcess caller, String address) {
        var port = ports.get(address);
        if (port == null) {
            return null;
        }
        var from = new InetSocketAddress(caller.ip(), 1_024 + connectionCount++ % 64_000);
        var connection = new Connection(this, caller, from, address, port);
        connections.add(connection);
        return connection;
    }

    List<CallObserver> observersOf(CallObserver.Start call) {
        world.count("calls");
        var found = new ArrayList<CallObserver>(observers.size());
        for (var factory : observers) {
            var observer = factory.observe(call);
            if (observer != null) {
                found.add(observer);
            }
        }
        return found;
    }

    World world() {
        return world;
    }

    long drawDelay() {
        return delay.draw(random);
    }

    int windowBytes() {
        return windowBytes;
    }
}

package io.balsa.simulator.cluster;

import static java.util.concurrent.TimeUnit.NANOSECONDS;

import io.balsa.client.BalsaClient;
import io.balsa.client.ClientOptions;
import io.balsa.client.call.Clients;
import io.balsa.client.internal.ClientRuntime;
import io.balsa.client.internal.ClientRuntime.InProcessTransport;
import io.balsa.simulator.network.ClientProcess;
import io.balsa.simulator.network.Connection;
import io.balsa.simulator.network.SimulatedChannel;
import io.balsa.simulator.world.Host;
import io.balsa.simulator.world.SimulatedProcess;
import io.grpc.ClientInterceptor;
import io.grpc.Deadline;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;

import org.jspecify.annotations.Nullable;

import java.lang.System.Logger.Level;
import java.net.InetAddress;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;

/// A client process on a machine of its own. It calls members with plain gRPC, or with the real
/// Java client.
public final class SimulatedApiClient implements ClientRuntime {
    private static final Metadata.Key<String> TOKEN =
            Metadata.Key.of("token", Metadata.ASCII_STRING_MARSHALLER);

    private final SimulatedCluster cluster;
    private final Host host;
    private final SimulatedProcess process;
    private final ClientProcess caller;
    private final Map<String, ManagedChannel> channels = new HashMap<>();
    private final Deadline.Ticker ticker =
            new Deadline.Ticker() {
                @Override
                public long nanoTime() {
                    return process.nanoTime();
                }
            };
    private final List<Throwable> loggedFailures = new ArrayList<>();
    private long jumpedNanos;

    SimulatedApiClient(SimulatedCluster cluster, Host host, String name, int number) {
        this.cluster = cluster;
        this.host = host;
        this.process = host.boot();
        var ip = InetAddress.ofLiteral("10.1." + number / 250 + "." + (1 + number % 250));
        this.caller = new ClientProcess(name, ip, process);
    }

    /// The real Java client, running in this process.
    public BalsaClient javaClient(ClientOptions options) {
        return javaClient(options, List.of());
    }

    /// A Java client whose calls pass `proxies` after its own interceptors.
    public BalsaClient javaClient(ClientOptions options, List<ClientInterceptor> proxies) {
        InProcessTransport.Connector connector =
                (member, own, _) ->
                        connect(
                                member.toString(),
                                Stream.concat(proxies.stream(), own.stream()).toList());
        return Clients.inProcess(options, new InProcessTransport(connector, true), this);
    }

    /// The channel to a client address.
    public ManagedChannel channel(String address) {
        return channels.computeIfAbsent(address, _ -> connect(address, List.of()));
    }

    private ManagedChannel connect(String address, List<ClientInterceptor> interceptors) {
        return new SimulatedChannel(cluster.clientNetwork(), caller, address, interceptors);
    }

    /// Headers that authenticate a call.
    ///
    /// @param token null for an anonymous call
    public static Metadata headers(@Nullable String token) {
        var headers = new Metadata();
        if (token != null) {
            headers.put(TOKEN, token);
        }
        return headers;
    }

    @Override
    public long nanoTime() {
        return process.nanoTime() + jumpedNanos;
    }

    @Override
    public Deadline deadlineAfter(long nanos) {
        return Deadline.after(nanos, NANOSECONDS, ticker);
    }

    @Override
    public void control(Runnable task) {
        start(task);
    }

    @Override
    public void controlAfter(long nanos, Runnable task) {
        startAfter(nanos, task);
    }

    @Override
    public void start(Runnable task) {
        process.schedule(task, 0);
    }

    @Override
    public void startAfter(long nanos, Runnable task) {
        process.schedule(task, nanos);
    }

    @Override
    public RandomGenerator random() {
        return process.random();
    }

    @Override
    public void log(Level level, String line, @Nullable Throwable failure) {
        if (failure != null) {
            loggedFailures.add(failure);
        }
    }

    /// What its Java clients have caught and logged, such as the failures of listeners.
    public List<Throwable> loggedFailures() {
        return loggedFailures;
    }

    /// Its clock jumps ahead, as when a virtual machine is moved. Timers do not notice it.
    public void jumpClock(long nanos) {
        jumpedNanos += nanos;
    }

    /// Ends the process. Members notice that its connections have closed.
    public void crash() {
        process.control().crash();
        resetConnections();
    }

    /// Breaks all its connections.
    public void resetConnections() {
        cluster.clientNetwork().connections().stream()
                .filter(connection -> connection.caller().equals(caller))
                .forEach(Connection::reset);
    }

    public boolean isAlive() {
        return process.control().isAlive();
    }

    public Host host() {
        return host;
    }

    public ClientProcess caller() {
        return caller;
    }

    public SimulatedProcess process() {
        return process;
    }

    @Override
    public String toString() {
        return caller.name();
    }
}

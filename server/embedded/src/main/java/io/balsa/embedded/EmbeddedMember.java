package io.balsa.embedded;

import io.balsa.client.BalsaClient;
import io.balsa.client.ClientOptions;
import io.balsa.client.Endpoint;
import io.balsa.client.call.Clients;
import io.balsa.client.internal.ClientRuntime.InProcessTransport;
import io.balsa.server.Server;
import io.balsa.server.kernel.membership.Address;
import io.balsa.server.main.config.ConfigException;
import io.balsa.server.main.config.ConfigReader;
import io.balsa.server.main.config.ServerConfig;
import io.balsa.server.main.startup.StartException;
import io.grpc.HandlerRegistry;
import io.grpc.ServerMethodDefinition;
import io.grpc.inprocess.InProcessChannelBuilder;
import io.grpc.inprocess.InProcessServerBuilder;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.UnaryOperator;

/// A complete member, with its store, log and Raft node, embedded in an application. Thread-safe.
///
///     try (var member = EmbeddedMember.start(Path.of("data"))) {
///         var lock = member.client().recipes().lock("report").acquire();
///         …
///     }
///
/// Its client has the full API and needs no socket. Several members can run in one process.
public final class EmbeddedMember implements AutoCloseable {
    /// The member itself, for the calls of an in-process client that name a member.
    public static final Endpoint SELF = Endpoint.parse("in-process:1");

    private static final ClientOptions CLIENT_OPTIONS = ClientOptions.of(SELF.toString());

    private final Server server;
    private final io.grpc.Server services;
    private final InProcessTransport transport;
    private final BalsaClient client;

    private EmbeddedMember(Server server) {
        this.server = server;
        var name = InProcessServerBuilder.generateName();
        var builder = InProcessServerBuilder.forName(name).directExecutor();
        builder.fallbackHandlerRegistry(new CurrentServices(server));
        this.services = start(builder);
        this.transport = transportTo(name);
        this.client = Clients.inProcess(CLIENT_OPTIONS, transport);
    }

    /// A member that joins its cluster again has new services.
    private static final class CurrentServices extends HandlerRegistry {
        private final Server server;

        CurrentServices(Server server) {
            this.server = server;
        }

        @Override
        public @Nullable ServerMethodDefinition<?, ?> lookupMethod(
                String name, @Nullable String authority) {
            for (var service : server.services()) {
                var method = service.getMethod(name);
                if (method != null) {
                    return method;
                }
            }
            return null;
        }
    }

    private static InProcessTransport transportTo(String serverName) {
        return new InProcessTransport(
                (_, interceptors, callbacks) ->
                        InProcessChannelBuilder.forName(serverName)
                                .executor(callbacks)
                                .disableRetry()
                                .intercept(interceptors)
                                .build(),
                false);
    }

    private static io.grpc.Server start(InProcessServerBuilder builder) {
        try {
            return builder.build().start();
        } catch (IOException impossible) {
            throw new UncheckedIOException(
                    "the in-process server name is already in use", impossible);
        }
    }

    /// Starts a single-member cluster that opens no port.
    ///
    /// @param directory the data directory; created if it does not exist
    /// @throws IOException if it cannot start, for example because another member uses the
    ///   directory
    public static EmbeddedMember start(Path directory) throws IOException {
        return start(MemberOptions.standalone(directory));
    }

    /// Starts a member. Its client's calls wait until the cluster has a leader.
    ///
    /// @throws IOException if it cannot start; all resources are then released
    /// @throws IllegalArgumentException if a setting is invalid; the message says why
    public static EmbeddedMember start(MemberOptions options) throws IOException {
        try {
            return new EmbeddedMember(Server.start(config(options), options.ports()));
        } catch (StartException failure) {
            throw new IOException(failure.getMessage(), failure.getCause());
        }
    }

    private static ServerConfig config(MemberOptions options) {
        try {
            return ConfigReader.withoutFile(options.settings());
        } catch (ConfigException wrong) {
            throw new IllegalArgumentException(wrong.getMessage(), wrong);
        }
    }

    /// The in-process client of this member, which is closed with it.
    public BalsaClient client() {
        return client;
    }

    /// Creates another in-process client, for example with a login. Close it before the member.
    ///
    /// @param configure changes the default options
    public BalsaClient newClient(UnaryOperator<ClientOptions> configure) {
        return Clients.inProcess(configure.apply(CLIENT_OPTIONS), transport);
    }

    /// The client address for other processes, such as `127.0.0.1:2379`; empty if it has no client
    /// port.
    public Optional<String> endpoint() {
        return Optional.of(server.clientAddress())
                .filter(address -> address.port() != 0)
                .map(Address::toString);
    }

    /// Completes when the member has stopped: normally after [#close], or exceptionally after a
    /// fatal error such as a disk failure.
    public CompletableFuture<Void> termination() {
        return server.termination();
    }

    /// Fails its client's calls in flight, transfers leadership if this member is the leader, and
    /// stops. Returns when everything is closed.
    @Override
    public void close() {
        client.close();
        services.shutdown();
        server.close();
        // Another thread may be closing it, as after a failure.
        var _ = server.termination().exceptionally(_ -> null).join();
        services.shutdownNow();
    }
}

package io.balsa.embedded;

import io.balsa.client.BalsaClient;
import io.balsa.client.ClientOptions;
import io.balsa.client.ConnectionSecurity;
import io.balsa.server.Server;
import io.balsa.server.config.ConfigException;
import io.balsa.server.config.ConfigReader;
import io.balsa.server.config.ServerConfig;
import io.balsa.server.service.membership.Address;
import io.balsa.server.startup.StartException;
import io.grpc.inprocess.InProcessChannelBuilder;
import io.grpc.inprocess.InProcessServerBuilder;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/// A whole member inside a program: its store, its log, and its part in the group.
///
///     try (var member = EmbeddedMember.start(Path.of("data"))) {
///         var lock = member.client().recipes().lock("report").acquire();
///         …
///     }
///
/// Its client has everything that other clients have, and needs no socket. Several members can live
/// in one process.
public final class EmbeddedMember implements AutoCloseable {
    private final Server server;
    private final io.grpc.Server services;
    private final ClientOptions clientOptions;
    private final BalsaClient client;

    private EmbeddedMember(Server server) {
        this.server = server;
        var name = InProcessServerBuilder.generateName();
        var builder = InProcessServerBuilder.forName(name).directExecutor();
        server.services().forEach(builder::addService);
        this.services = start(builder);
        this.clientOptions =
                ClientOptions.of("in-process:1")
                        .withSecurity(
                                new ConnectionSecurity.InProcess(
                                        () -> InProcessChannelBuilder.forName(name)));
        this.client = BalsaClient.of(clientOptions);
    }

    private static io.grpc.Server start(InProcessServerBuilder builder) {
        try {
            return builder.build().start();
        } catch (IOException impossible) {
            throw new UncheckedIOException("the name is taken", impossible);
        }
    }

    /// Starts a member that is alone in its group and opens no port.
    ///
    /// @param folder for its data; created if it does not exist
    /// @throws StartException when it cannot start, for example because another member uses the
    ///   folder
    public static EmbeddedMember start(Path folder) throws StartException {
        return start(MemberOptions.standalone(folder));
    }

    /// Starts a member. Calls of its client wait until the group has a leader.
    ///
    /// @throws StartException when it cannot start; everything is closed then
    /// @throws IllegalArgumentException if a setting is invalid; the message says why
    public static EmbeddedMember start(MemberOptions options) throws StartException {
        return new EmbeddedMember(Server.start(config(options), options.ports()));
    }

    private static ServerConfig config(MemberOptions options) {
        try {
            return ConfigReader.withoutFile(options.settings());
        } catch (ConfigException wrong) {
            throw new IllegalArgumentException(wrong.getMessage(), wrong);
        }
    }

    /// A client of this member, which ends with it.
    public BalsaClient client() {
        return client;
    }

    /// For clients of your own, for example with a login: `BalsaClient.of(…)`. Close them before
    /// the member.
    public ClientOptions clientOptions() {
        return clientOptions;
    }

    /// Where it listens for clients in other processes, such as `127.0.0.1:2379`.
    public Optional<String> endpoint() {
        return Optional.of(server.clientAddress())
                .filter(address -> address.port() != 0)
                .map(Address::toString);
    }

    /// Completes when the member has ended: normally after [#close], or exceptionally with the
    /// reason if it had to stop by itself, for example because its disk failed.
    public CompletableFuture<Void> termination() {
        return server.termination();
    }

    /// Ends calls of its client, lets another member lead if this one does, and stops. Returns when
    /// everything is closed.
    @Override
    public void close() {
        client.close();
        services.shutdown();
        server.close();
        services.shutdownNow();
    }
}

package io.balsa.server.main.startup;

import static java.util.Objects.requireNonNull;

import io.balsa.base.net.SocketFamily;
import io.balsa.base.thread.OpenResources;
import io.balsa.server.api.binding.Json;
import io.balsa.server.api.metrics.ServerMetrics;
import io.balsa.server.kernel.member.Kernel;
import io.balsa.server.kernel.runtime.memory.Ledger;
import io.balsa.server.kernel.runtime.memory.Ledger.Classification;
import io.balsa.server.kernel.runtime.memory.Ledger.Classification.Reserve;
import io.balsa.server.main.config.ListenUrl;
import io.balsa.server.main.config.Listener;
import io.balsa.server.main.config.Listener.Purpose;
import io.balsa.server.main.config.ServerConfig;
import io.balsa.server.main.config.Settings;
import io.balsa.server.port.ClientPort;
import io.balsa.server.port.ClientPort.Handlers;
import io.balsa.server.port.grpc.CallCounts;
import io.balsa.server.port.http.HttpHandler;
import io.balsa.server.port.http.HttpRequest;
import io.balsa.server.port.http.HttpResponse;
import io.balsa.server.port.limit.ClientPortLimits;
import io.balsa.tls.Credentials;
import io.balsa.tls.netty.NettyTls;
import io.balsa.wire.etcd.AuthGrpc;
import io.balsa.wire.etcd.KVGrpc;
import io.balsa.wire.etcd.PutRequest;
import io.balsa.wire.v1.AdminServiceGrpc;
import io.netty.handler.ssl.ClientAuth;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.function.Supplier;

/// Opens the listeners for clients and metrics.
///
/// @param failure completed when the port can no longer serve
/// @param ready completes when the listeners for clients should accept connections. Those for
///   metrics do at once, because they serve the liveness probes
/// @param reloads receives what applies a changed configuration to the port
record ClientPortOpener(
        ServerConfig config,
        Ledger ledger,
        OpenResources parts,
        CompletableFuture<Throwable> failure,
        CompletableFuture<?> ready,
        List<Consumer<ServerConfig>> reloads) {
    private static final Logger LOG = LoggerFactory.getLogger(ClientPortOpener.class);

    /// Preloads client-only classes while the rest of the member starts. Wait for it before
    /// [#open]: two threads that initialize the same classes can deadlock.
    static CompletableFuture<Void> loadLibraries() {
        return CompletableFuture.runAsync(
                () -> {
                    var _ = Json.response(200, _ -> {});
                    var _ = PutRequest.getDescriptor();
                    var _ = KVGrpc.getServiceDescriptor();
                    var _ = AuthGrpc.getServiceDescriptor();
                    var _ = AdminServiceGrpc.getServiceDescriptor();
                },
                Thread.ofPlatform().daemon().name("load-libraries")::start);
    }

    /// Opens the listeners whose purpose has handlers. Returns the number of the first TCP port for
    /// clients; 0 if there is none.
    int open(Map<Purpose, Handlers> handlers, Kernel member, ServerMetrics metrics)
            throws StartException {
        var listeners =
                config.listeners().stream()
                        .filter(each -> handlers.containsKey(each.purpose()))
                        .toList();
        if (listeners.isEmpty()) {
            return 0;
        }
        var tls =
                tls(credentials -> metrics.bindExpiry("client", credentials), ClientPort.PROTOCOLS);
        var classifier = member.pipeline().access();
        var port = parts.add(new ClientPort(limits(config), ledger, classifier, metrics.calls()));
        member.steppingAside().listen(port::shed);
        reloads.add(changed -> reload(port, changed));
        var _ = port.failure().thenAccept(failure::complete);
        var clientPort = 0;
        for (var listener : listeners) {
            var url = listen(port, listener, requireNonNull(handlers.get(listener.purpose())), tls);
            if (!url.equals(listener.url())) { // The start line has the configured URLs.
                LOG.info("listening on {} for {}", url, listener.purpose());
            }
            if (clientPort == 0 && listener.purpose() == Purpose.CLIENTS && !url.isUnix()) {
                clientPort = url.address().port();
            }
        }
        return clientPort;
    }

    /// Opens the listeners for clients of a member that cannot start yet. They respond to every
    /// HTTP request as to an unhealthy `/health`.
    void openToExplain(Supplier<String> reason) throws StartException {
        var http =
                new HttpHandler() {
                    @Override
                    public CompletionStage<HttpResponse> handle(HttpRequest request) {
                        return CompletableFuture.completedStage(
                                Json.response(
                                        503,
                                        json -> {
                                            json.put("health", "false");
                                            json.put("reason", reason.get());
                                        }));
                    }

                    @Override
                    public boolean acceptsHttp2() {
                        return false;
                    }
                };
        var anyone = new Classification("", false, Reserve.NONE);
        var tls = tls(_ -> {}, List.of(NettyTls.HTTP_1_1));
        var port =
                parts.add(
                        new ClientPort(limits(config), ledger, (_, _) -> anyone, new CallCounts()));
        for (var listener : config.listeners()) {
            if (listener.purpose() == Purpose.CLIENTS
                    || listener.purpose() == Purpose.HTTP_CLIENTS) {
                listen(port, listener, new Handlers(List.of(), http), tls);
            }
        }
    }

    /// Returns the URL with the bound port.
    private ListenUrl listen(
            ClientPort port, Listener listener, Handlers handlers, @Nullable NettyTls tls)
            throws StartException {
        var url = listener.url();
        var address =
                url.isUnix()
                        ? SocketFamily.socketFile(url.location())
                        : url.address().socketAddress();
        var socket =
                new ClientPort.Listener(
                        address, handlers, url.isTls() ? tls : null, listener.isTlsOptional());
        try {
            if (listener.purpose() == Purpose.METRICS) {
                port.listen(socket);
            } else {
                port.listen(socket, ready);
            }
        } catch (IOException problem) {
            throw StartExceptions.port(listener, problem);
        }
        return port.addresses().getLast() instanceof InetSocketAddress bound
                ? ListenUrl.of(url.address().withPort(bound.getPort()), url.isTls())
                : url;
    }

    private @Nullable NettyTls tls(Consumer<Credentials> onOpen, List<String> protocols)
            throws StartException {
        var tls = config.security().clients();
        if (tls == null) {
            return null;
        }
        CertificateLoader.generateIfAuto(config, tls);
        var credentials = CertificateLoader.open(parts, "the client port", tls.files());
        onOpen.accept(credentials);
        var demand = ClientAuth.NONE;
        if (tls.demandsCertificate()) {
            demand = ClientAuth.REQUIRE;
        } else if (config.get(Settings.ADMIN_CERT_AUTH)) {
            demand = ClientAuth.OPTIONAL;
        }
        return NettyTls.forServer(credentials, demand, protocols);
    }

    private void reload(ClientPort port, ServerConfig changed) {
        var latest = config.reloaded(changed);
        FileDescriptors.ofProcess().warnOfLowLimit(latest);
        port.reload(limits(latest));
    }

    /// Message sizes and the response timeout stay as at startup, because other parts have them
    /// too.
    private ClientPortLimits limits(ServerConfig latest) {
        var port = latest.portLimits();
        var responseNanos = config.get(Settings.RESPONSE_TIMEOUT).toNanos();
        return port.withTimeouts(port.timeouts().withResponseTimeoutNanos(responseNanos))
                .withConnectionsMax(FileDescriptors.ofProcess().clients(port.connectionsMax()))
                .withHttpBodyBytesMax(MessageSizeLimits.jsonBytesMax(config))
                .withGrpcMessageBytesMax(MessageSizeLimits.commandBytesMax(config));
    }
}

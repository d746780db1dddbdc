package io.balsa.server.startup;

import io.balsa.raft.node.runtime.OpenResources;
import io.balsa.server.config.ServerConfig;
import io.balsa.server.net.ClientPort;
import io.balsa.server.net.ClientPortLimits;
import io.balsa.server.net.http.Json;
import io.balsa.server.service.membership.Address;
import io.balsa.server.service.request.CallClassifier;
import io.balsa.server.telemetry.metrics.ServerMetrics;
import io.balsa.tls.netty.NettyTls;
import io.balsa.wire.etcd.AuthGrpc;
import io.balsa.wire.etcd.KVGrpc;
import io.balsa.wire.etcd.PutRequest;
import io.balsa.wire.v1.AdminServiceGrpc;
import io.netty.handler.ssl.ClientAuth;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.util.concurrent.CompletableFuture;

/// Opens the client port.
///
/// @param failure completed when the port can no longer serve
record ClientPortOpener(
        ServerConfig config, OpenResources parts, CompletableFuture<Throwable> failure) {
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

    /// Returns the address of the port, with the bound port number.
    Address open(ClientPort.Handlers handlers, CallClassifier classifier, ServerMetrics metrics)
            throws StartException {
        var listen = config.http().listen();
        try {
            var addresses = config.http().socketAddresses();
            var port =
                    parts.add(
                            ClientPort.open(
                                    addresses, handlers, limits(), classifier, tls(metrics)));
            metrics.bindCalls(port.calls());
            var _ = port.failure().thenAccept(failure::complete);
            return listen.withPort(port.address().getPort());
        } catch (IOException problem) {
            throw StartExceptions.port("clients", listen, "http.listen_addr", problem);
        }
    }

    private @Nullable NettyTls tls(ServerMetrics metrics) throws StartException {
        var tls = config.security().clients();
        if (tls == null) {
            return null;
        }
        var credentials = CertificateLoader.open(parts, "the client port", tls.files());
        metrics.bindExpiry("client", credentials);
        var demand = ClientAuth.NONE;
        if (tls.demandsCertificate()) {
            demand = ClientAuth.REQUIRE;
        } else if (config.security().admin().admitsCertificates()) {
            demand = ClientAuth.OPTIONAL;
        }
        return NettyTls.forServer(credentials, demand, ClientPort.PROTOCOLS);
    }

    private ClientPortLimits limits() {
        var port = config.limits().port();
        return port.withConnectionsMax(FileDescriptors.ofProcess().clients(port.connectionsMax()))
                .withHttpBodyBytesMax(MessageSizeLimits.jsonBytesMax(config))
                .withGrpcMessageBytesMax(MessageSizeLimits.commandBytesMax(config));
    }
}

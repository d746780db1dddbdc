package io.balsa.server.main.startup;

import io.balsa.base.thread.OpenResources;
import io.balsa.kv.store.KvStore;
import io.balsa.raft.data.DataDirectory;
import io.balsa.raft.data.OpenData;
import io.balsa.raft.peer.Identity;
import io.balsa.server.api.metrics.ServerMetrics;
import io.balsa.server.features.Feature;
import io.balsa.server.kernel.membership.Address;
import io.balsa.server.kernel.pipeline.AuditSink;
import io.balsa.server.main.config.Listener.Purpose;
import io.balsa.server.main.config.ServerConfig;
import io.balsa.server.main.config.Settings;
import io.balsa.server.main.process.ProbeFile;
import io.balsa.server.main.process.ProcessRuntime;
import io.balsa.server.main.process.ReloadingAdminToken;
import io.balsa.server.main.process.ReloadingAdminToken.TokenFile;
import io.balsa.server.main.startup.Environment.Tuning;
import io.balsa.server.main.startup.Wiring.WiredMember;
import io.balsa.server.port.ClientPort.Handlers;
import io.balsa.server.port.grpc.CallErrorInterceptor;
import io.grpc.BindableService;

import org.jspecify.annotations.Nullable;

import java.io.Closeable;
import java.io.IOException;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.Predicate;

/// Opens the ports of one start of a member, around its [Wiring]: first the peer port, and last the
/// client port.
///
/// @param parts receives everything that is opened
/// @param failure is completed as soon as any part can no longer serve
record MemberPorts(
        ServerConfig config,
        List<Feature> features,
        OpenPorts ports,
        OpenResources parts,
        CompletableFuture<Throwable> failure) {

    /// @param replica empty; the member restores it from its snapshot and its log
    /// @param claim gives up a new directory, until the member may have sent a message
    /// @param libraries their loading, which [ClientPortOpener#loadLibraries] has begun
    ServingMember open(
            Identity identity,
            OpenData stores,
            KvStore replica,
            PeerPortOpener peerPort,
            DataDirectory directory,
            Closeable claim,
            CompletableFuture<?> libraries)
            throws StartException {
        var ofFeatures = parts.add(new OpenResources());
        var metrics =
                parts.add(
                        new ServerMetrics(
                                identity.member(), config.get(Settings.EXTENSIVE_METRICS)));
        var transport = peerPort.open(metrics, identity, config.cluster().peers(), ports);
        var listen = config.clientListen();
        var clientAddress =
                new AtomicReference<>(ports == OpenPorts.ALL ? listen : listen.withPort(0));
        var peerAddress = config.node().listen().withPort(transport.port());
        var urls =
                new ClientUrls(
                        config,
                        advertised(peerAddress),
                        clientAddress::get,
                        peer -> transport.clientAddress(peer).map(Address::of));

        var environment =
                new Environment(
                        identity.cluster(),
                        stores,
                        transport,
                        raft -> raft.directory(directory).version(KvStore.VERSION),
                        parts.add(new ProcessRuntime()),
                        parts.add(new ProbeFile(config.node().dataDirectory())),
                        adminToken(),
                        urls,
                        Tuning.DEFAULT,
                        AuditSink.logger(),
                        metrics,
                        libraries,
                        ofFeatures);
        var member = parts.add(wire(replica, environment));
        parts.release(stores);
        parts.release(claim);
        var kernel = member.kernel();
        var _ = kernel.failure().thenAccept(failure::complete);
        var _ = transport.failure().thenAccept(failure::complete);
        metrics.bind(kernel, transport::statistics);
        kernel.health().watchCertificates(metrics::expiringCertificates);

        var clientPorts = parts.add(new OpenResources());
        var apis = clientPorts.add(member.apis());
        var grpc = apis.grpc();
        var reloads = new ArrayList<Consumer<ServerConfig>>(List.of(member::reload));
        var handlers = handlers(apis, grpc, metrics);
        var accepts = whenAccepting(member, handlers.get(Purpose.CLIENTS));
        var port =
                new ClientPortOpener(
                                config,
                                kernel.runtime().memory(),
                                clientPorts,
                                failure,
                                accepts,
                                reloads)
                        .open(handlers, kernel, metrics);
        clientAddress.set(listen.withPort(port));
        if (port != 0) {
            transport.advertiseToClients(config.clientAddress(port).peerAddress());
        }
        clientPorts.release(apis);
        clientPorts.add(apis); // Its streams must end before the port drains.
        reloads.add(
                changed -> StartupWarnings.warnOfSmallHeap(changed.member().quota().indexBytes()));

        var published = kernel.publication().start(urls.attributes());
        return new ServingMember(
                kernel,
                transport,
                clientPorts,
                grpc.stream().map(CallErrorInterceptor::around).toList(),
                clientAddress.get(),
                peerAddress,
                CompletableFuture.allOf(published, kernel.probes().readiness().firstReady()),
                changed -> reloads.forEach(part -> part.accept(changed)));
    }

    private WiredMember wire(KvStore replica, Environment environment) throws StartException {
        try {
            return Wiring.start(config, features, replica, environment);
        } catch (IOException problem) {
            throw StartExceptions.data(config.node().dataDirectory(), problem);
        }
    }

    /// @param clients null if the member does not listen for clients
    private CompletableFuture<?> whenAccepting(WiredMember member, @Nullable Handlers clients) {
        CompletableFuture<?> accepts = member.kernel().readyForConnections();
        if (clients != null) {
            for (var feature : member.features()) {
                accepts = feature.beforeClients(clients, config.portLimits(), accepts);
            }
        }
        return accepts;
    }

    private @Nullable Predicate<String> adminToken() throws StartException {
        var file = config.security().adminToken();
        try {
            return file == null ? null : parts.add(ReloadingAdminToken.open(file))::matches;
        } catch (TokenFile.UnusableException unusable) {
            throw new StartException(
                    "cannot load the admin token: " + unusable.getMessage(), unusable);
        }
    }

    private Map<Purpose, Handlers> handlers(
            ClientApis apis, List<BindableService> grpc, ServerMetrics metrics) {
        var handlers = new EnumMap<Purpose, Handlers>(Purpose.class);
        handlers.put(Purpose.METRICS, new Handlers(List.of(), apis.monitoring(metrics)));
        if (ports == OpenPorts.ALL) {
            var http = apis.http(metrics);
            var httpOnly = config.listenUrls(Purpose.HTTP_CLIENTS);
            handlers.put(Purpose.HTTP_CLIENTS, new Handlers(List.of(), http));
            handlers.put(
                    Purpose.CLIENTS,
                    new Handlers(grpc, httpOnly.isEmpty() ? http : ClientApis.referTo(httpOnly)));
        }
        return handlers;
    }

    /// The advertised peer address.
    private Address advertised(Address listening) {
        var advertised = config.node().advertised();
        return advertised.port() == 0 ? advertised.withPort(listening.port()) : advertised;
    }
}

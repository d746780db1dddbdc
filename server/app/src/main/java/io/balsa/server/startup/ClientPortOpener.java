package io.balsa.server.startup;

import io.balsa.raft.core.Membership;
import io.balsa.raft.node.RaftState;
import io.balsa.raft.node.runtime.OpenResources;
import io.balsa.server.api.admin.AdminService;
import io.balsa.server.api.admin.ErrorDetailInterceptor;
import io.balsa.server.api.admin.KvService;
import io.balsa.server.api.admin.LeaseService;
import io.balsa.server.api.admin.MemberAddressLookup;
import io.balsa.server.api.admin.V1Errors;
import io.balsa.server.api.admin.audit.AuditRoute;
import io.balsa.server.api.admin.audit.RecentAuditLines;
import io.balsa.server.api.binding.HttpApi;
import io.balsa.server.api.etcd.EtcdAuth;
import io.balsa.server.api.etcd.EtcdCluster;
import io.balsa.server.api.etcd.EtcdElection;
import io.balsa.server.api.etcd.EtcdKv;
import io.balsa.server.api.etcd.EtcdLease;
import io.balsa.server.api.etcd.EtcdLock;
import io.balsa.server.api.etcd.EtcdMaintenance;
import io.balsa.server.api.etcd.EtcdWatch;
import io.balsa.server.api.etcd.LeaderRequirement;
import io.balsa.server.api.etcd.ResponseHeaders;
import io.balsa.server.config.ServerConfig;
import io.balsa.server.console.ConsoleRoutes;
import io.balsa.server.net.ClientPort;
import io.balsa.server.net.ClientPortLimits;
import io.balsa.server.net.http.AllowedHosts;
import io.balsa.server.net.http.HttpHandler;
import io.balsa.server.net.http.HttpMethod;
import io.balsa.server.net.http.HttpResponse;
import io.balsa.server.net.http.HttpRoutes;
import io.balsa.server.net.http.Json;
import io.balsa.server.net.http.LocalMember;
import io.balsa.server.net.http.RequestIds;
import io.balsa.server.net.http.WebOrigins;
import io.balsa.server.service.lock.ClientElections;
import io.balsa.server.service.lock.Locks;
import io.balsa.server.service.membership.Address;
import io.balsa.server.service.pipeline.Endpoints;
import io.balsa.server.startup.PeerPortOpener.PeerPort;
import io.balsa.server.telemetry.metrics.ServerMetrics;
import io.balsa.server.telemetry.tracing.Tracing;
import io.balsa.tls.netty.NettyTls;
import io.balsa.wire.etcd.AuthGrpc;
import io.balsa.wire.etcd.KVGrpc;
import io.balsa.wire.etcd.PutRequest;
import io.balsa.wire.v1.AdminServiceGrpc;
import io.grpc.BindableService;
import io.grpc.ServerInterceptors;
import io.grpc.protobuf.services.ProtoReflectionServiceV1;
import io.netty.handler.ssl.ClientAuth;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import java.util.stream.Stream;

/// Sets up the client APIs, and opens the client port if there is one.
final class ClientPortOpener {
    /// What etcd adds to the maximum request size to get the size of a watch fragment.
    private static final int FRAGMENT_MARGIN_BYTES = 512 << 10;

    /// For how many election timeouts streams survive without a leader, as in etcd.
    private static final int ELECTIONS_WITHOUT_A_LEADER = 3;

    private final ServerConfig config;
    private final OpenResources parts;
    private final PeerPort peerPort;
    private final OpenPorts ports;
    private final CompletableFuture<Throwable> failure;
    private final AtomicReference<Address> clientAddress;
    private final ClientUrls urls;

    /// @param failure completed when the port can no longer serve
    ClientPortOpener(
            ServerConfig config,
            OpenResources parts,
            PeerPort peerPort,
            OpenPorts ports,
            CompletableFuture<Throwable> failure) {
        this.config = config;
        this.parts = parts;
        this.peerPort = peerPort;
        this.ports = ports;
        this.failure = failure;
        this.clientAddress = new AtomicReference<>(config.http().listen());
        this.urls = new ClientUrls(config, peerPort, clientAddress::get);
    }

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

    /// The opened client APIs.
    ///
    /// @param address the member's client address, with the bound port; 0 for none
    record Opened(List<BindableService> services, Address address) {}

    Opened open(MemberServices services, ScheduledExecutorService clock) throws StartException {
        var pipeline = services.pipeline();
        var readiness = services.readiness();
        var errors =
                new V1Errors(
                        services.store()::state,
                        new MemberAddressLookup(config.cluster().name(), urls::address));
        var admin =
                new AdminService(
                        services.membership(),
                        services.requests(),
                        readiness,
                        errors,
                        peerPort.address().toString());
        var etcd = detailed(etcd(services, clock), errors);
        var grpc = new ArrayList<>(etcd);
        grpc.add(new KvService(services.requests(), errors).bind(pipeline));
        grpc.add(new LeaseService(services.leases(), errors).bind(pipeline));
        grpc.replaceAll(service -> traced(service, services.tracing()));
        grpc.add(admin.bind(pipeline));
        grpc.add(Endpoints.requirePublic(readiness.service()));
        grpc.add(Endpoints.requirePublic(ProtoReflectionServiceV1.newInstance()));
        if (ports == OpenPorts.ALL) {
            listen(services, new ClientPort.Handlers(grpc, http(services, etcd)));
        } else {
            clientAddress.set(config.http().listen().withPort(0));
        }
        readiness.startPolling(clock);
        // These close before the port does.
        List.<AutoCloseable>of(admin, services.watches(), readiness::end).forEach(parts::add);
        return new Opened(grpc, clientAddress.get());
    }

    private void listen(MemberServices services, ClientPort.Handlers handlers)
            throws StartException {
        var metrics = services.metrics();
        var listen = config.http().listen();
        try {
            var port =
                    parts.add(
                            ClientPort.open(
                                    config.http().socketAddresses(),
                                    handlers,
                                    limits(),
                                    services.components().access(),
                                    tls(metrics)));
            metrics.bindCalls(port.calls());
            var _ = port.failure().thenAccept(failure::complete);
            clientAddress.set(listen.withPort(port.address().getPort()));
        } catch (IOException failure) {
            throw StartExceptions.port("clients", listen, "http.listen_addr", failure);
        }
    }

    /// Adds error details for Balsa's own clients.
    private static List<BindableService> detailed(List<BindableService> services, V1Errors errors) {
        var details = new ErrorDetailInterceptor(errors);
        return services.stream()
                .<BindableService>map(
                        service -> () -> ServerInterceptors.intercept(service, details))
                .toList();
    }

    private static BindableService traced(BindableService service, @Nullable Tracing tracing) {
        return tracing == null
                ? service
                : () -> ServerInterceptors.intercept(service, tracing.calls());
    }

    private List<BindableService> etcd(MemberServices services, ScheduledExecutorService clock) {
        var store = services.store();
        var requests = services.requests();
        var pipeline = services.pipeline();
        var headers = new ResponseHeaders(peerPort.cluster(), config.node().id());
        var fragment = config.limits().requests().requestBytesMax() + FRAGMENT_MARGIN_BYTES;
        var leader =
                new LeaderRequirement(
                        () -> hasLeader(store.state()),
                        ELECTIONS_WITHOUT_A_LEADER * config.timing().electionMinNanos(),
                        clock);
        var locks = Locks.start(requests, services.watches(), services.leases(), clock);
        return Stream.of(
                        new EtcdKv(requests, headers).bind(pipeline),
                        new EtcdWatch(services.watches(), store, headers, fragment).bind(pipeline),
                        new EtcdLease(services.leases(), headers).bind(pipeline),
                        new EtcdLock(locks, headers).bind(pipeline),
                        new EtcdElection(new ClientElections(locks), headers).bind(pipeline),
                        new EtcdAuth(requests, headers, services.components().login())
                                .bind(pipeline),
                        new EtcdCluster(store, services.membership(), headers, urls())
                                .bind(pipeline),
                        maintenance(services, headers).bind(pipeline))
                .<BindableService>map(
                        service -> () -> ServerInterceptors.intercept(service, leader))
                .toList();
    }

    /// Whether this member has heard from a leader recently. A member that cannot campaign keeps
    /// reporting the last leader indefinitely.
    private boolean hasLeader(RaftState state) {
        return state.leader() != null
                && state.leaderContactAgeNanos() <= config.timing().electionMinNanos();
    }

    private EtcdMaintenance maintenance(MemberServices services, ResponseHeaders headers) {
        var space =
                new EtcdMaintenance.Space(
                        config.limits().store().bytesMax(), StoreOpener.sortSpace(config));
        return new EtcdMaintenance(services.requests(), services.membership(), headers, space);
    }

    private EtcdCluster.Urls urls() {
        var peerScheme = config.security().peers() == null ? "http://" : "https://";
        return new EtcdCluster.Urls(address -> peerScheme + address, urls::of);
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

    private HttpHandler http(MemberServices services, List<BindableService> etcd) {
        if (!config.http().enabled()) {
            var off = HttpResponse.error(404, "HTTP is disabled on this member (http.enabled)");
            return _ -> CompletableFuture.completedStage(off);
        }
        var self =
                new LocalMember(
                        config.node().id(),
                        config.cluster().name(),
                        peerPort.address(),
                        clientAddress::get);
        var routes = new HttpRoutes(services.metrics().http());
        var api = new HttpApi(routes, services.pipeline());
        Supplier<Membership> members = () -> services.store().state().membership();
        new HttpRouteTable(services, etcd, self, config.metrics().enabled()).addTo(api);
        api.on(HttpMethod.GET, "/audit", new AuditRoute(parts.add(RecentAuditLines.attached())));
        ConsoleRoutes.addTo(
                api, config.console(), self.cluster(), () -> urls.reachable(members.get()));
        var pages =
                new WebOrigins(
                        routes,
                        config.http().corsOrigins(),
                        () -> urls.origins(members.get().members()));
        var hosts =
                new AllowedHosts(
                        pages,
                        config.http().allowedHosts(),
                        () -> urls.hosts(members.get()),
                        request ->
                                Endpoints.isProbe(
                                        request.method() + " " + request.target().path()));
        var tracing = services.tracing();
        return new RequestIds(tracing == null ? hosts : tracing.traced(hosts));
    }

    private ClientPortLimits limits() {
        var port = config.limits().port();
        return port.withConnectionsMax(FileDescriptors.ofProcess().clients(port.connectionsMax()))
                .withHttpBodyBytesMax(MessageSizeLimits.jsonBytesMax(config))
                .withGrpcMessageBytesMax(MessageSizeLimits.commandBytesMax(config));
    }
}

package io.balsa.server.main.startup;

import io.balsa.base.thread.OpenResources;
import io.balsa.raft.model.Membership;
import io.balsa.server.api.admin.AdminService;
import io.balsa.server.api.admin.ErrorDetails;
import io.balsa.server.api.admin.ErrorDetails.MemberAddressLookup;
import io.balsa.server.api.admin.KvService;
import io.balsa.server.api.admin.LeaseService;
import io.balsa.server.api.admin.MetricsRoutes;
import io.balsa.server.api.admin.audit.AuditRoute;
import io.balsa.server.api.admin.audit.AuditRoute.RecentAuditLines;
import io.balsa.server.api.admin.health.HealthRoutes;
import io.balsa.server.api.admin.health.HealthRoutes.GrpcHealth;
import io.balsa.server.api.binding.GrpcService;
import io.balsa.server.api.binding.HttpApi;
import io.balsa.server.api.binding.OwnAddresses;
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
import io.balsa.server.api.gateway.Gateway;
import io.balsa.server.api.keys.KeyRoutes;
import io.balsa.server.api.metrics.ServerMetrics;
import io.balsa.server.api.openapi.OpenApiRoute;
import io.balsa.server.features.compat.failover.FailoverRoutes;
import io.balsa.server.features.compat.openraft.OpenraftMetrics;
import io.balsa.server.features.compat.openraft.OpenraftRoutes;
import io.balsa.server.features.console.ConsoleRoutes;
import io.balsa.server.features.debug.DebugRequests;
import io.balsa.server.features.debug.DebugRequests.Diagnostics;
import io.balsa.server.features.debug.DebugService;
import io.balsa.server.features.tracing.Tracing;
import io.balsa.server.kernel.lock.ClientElections;
import io.balsa.server.kernel.member.Member;
import io.balsa.server.kernel.pipeline.Endpoints;
import io.balsa.server.main.config.ListenUrl;
import io.balsa.server.main.config.ServerConfig;
import io.balsa.server.main.config.Settings;
import io.balsa.server.port.http.AllowedHosts;
import io.balsa.server.port.http.HttpHandler;
import io.balsa.server.port.http.HttpMethod;
import io.balsa.server.port.http.HttpResponse;
import io.balsa.server.port.http.HttpRoutes;
import io.balsa.server.port.http.RequestIds;
import io.balsa.server.port.http.WebOrigins;
import io.grpc.BindableService;
import io.grpc.ServerInterceptors;
import io.grpc.protobuf.services.ProtoReflectionServiceV1;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import java.util.stream.Stream;

/// The gRPC services and HTTP routes of a member, without the port that serves them.
public final class ClientApis implements AutoCloseable {
    /// What etcd adds to the maximum request size to get the size of a watch fragment.
    private static final int FRAGMENT_MARGIN_BYTES = 512 << 10;

    private final ServerConfig config;
    private final Member member;
    private final ClientUrls urls;
    private final @Nullable Tracing tracing;
    private final ErrorDetails errors;
    private final BindableService admin;
    private final BindableService kv;
    private final List<BindableService> etcd;
    private final OpenResources parts = new OpenResources();

    /// @param tracing null if calls are not traced
    public ClientApis(
            ServerConfig config, Member member, ClientUrls urls, @Nullable Tracing tracing) {
        this.config = config;
        this.member = member;
        this.urls = urls;
        this.tracing = tracing;
        this.errors =
                new ErrorDetails(
                        member.store()::state,
                        new MemberAddressLookup(
                                config.cluster().name(), urls::address, member.store()::members));
        this.admin =
                parts.add(new AdminService(member, errors.addresses(), urls.peer().toString()))
                        .bind(member.pipeline());
        this.kv =
                new KvService(member.requests(), member.time(), responseTimeoutNanos())
                        .bind(member.pipeline());
        this.etcd = etcd();
    }

    /// Creates the gRPC services. Call it once.
    public List<BindableService> grpc(Diagnostics diagnostics) {
        var pipeline = member.pipeline();
        var grpc = new ArrayList<>(etcd);
        grpc.add(kv);
        grpc.add(new LeaseService(member.leases(), responseTimeoutNanos()).bind(pipeline));
        grpc.replaceAll(this::traced);
        grpc.add(admin);
        var debug = new DebugRequests(diagnostics, member.login(), member.environment().runtime());
        grpc.add(new DebugService(debug).bind(pipeline));
        grpc.replaceAll(service -> () -> ServerInterceptors.intercept(service, errors));
        grpc.add(GrpcService.requirePublic(GrpcHealth.of(member.readiness())));
        grpc.add(GrpcService.requirePublic(ProtoReflectionServiceV1.newInstance()));
        return grpc;
    }

    private BindableService traced(BindableService service) {
        var spans = tracing;
        return spans == null ? service : () -> ServerInterceptors.intercept(service, spans.calls());
    }

    private List<BindableService> etcd() {
        var store = member.store();
        var requests = member.requests();
        var pipeline = member.pipeline();
        var headers = new ResponseHeaders(member.environment().cluster(), config.node().id());
        var fragment = config.get(Settings.REQUEST_BYTES_MAX) + FRAGMENT_MARGIN_BYTES;
        var timeout = responseTimeoutNanos();

        var leader = new LeaderRequirement(member.leaderPresence());
        return Stream.of(
                        new EtcdKv(requests, headers, timeout).bind(pipeline),
                        new EtcdWatch(member.watches(), store, headers, fragment, timeout)
                                .bind(pipeline),
                        new EtcdLease(member.leases(), headers, timeout).bind(pipeline),
                        new EtcdLock(member.locks(), headers).bind(pipeline),
                        new EtcdElection(new ClientElections(member.locks()), headers)
                                .bind(pipeline),
                        new EtcdAuth(requests, headers, member.login()).bind(pipeline),
                        cluster(headers).bind(pipeline),
                        maintenance(headers).bind(pipeline))
                .<BindableService>map(
                        service -> () -> ServerInterceptors.intercept(service, leader))
                .toList();
    }

    private long responseTimeoutNanos() {
        return config.get(Settings.RESPONSE_TIMEOUT).toNanos();
    }

    private EtcdMaintenance maintenance(ResponseHeaders headers) {
        return new EtcdMaintenance(
                member.requests(), member.membership(), member.backupRequests(), headers);
    }

    private EtcdCluster cluster(ResponseHeaders headers) {
        var isStrict = config.get(Settings.STRICT_RECONFIG_CHECK);
        return new EtcdCluster(member, headers, urls::peerUrl, isStrict);
    }

    /// Creates the HTTP routes. Call it once.
    public HttpHandler http(ServerMetrics metrics) {
        if (!config.get(Settings.HTTP_ENABLED)) {
            var off = HttpResponse.error(404, "HTTP is disabled on this member (http.enabled)");
            return _ -> CompletableFuture.completedStage(off);
        }
        if (config.get(Settings.MONITORING_ONLY)) {
            return monitoring(metrics);
        }
        var self =
                new OwnAddresses(
                        config.node().id(), config.cluster().name(), urls.peer(), urls.own());
        var routes = new HttpRoutes(metrics.http());
        var api = new HttpApi(routes, member.pipeline());
        Supplier<Membership> members = () -> member.store().state().membership();
        addRoutes(api, metrics, self);
        api.on(HttpMethod.GET, "/audit", new AuditRoute(parts.add(RecentAuditLines.attached())));
        ConsoleRoutes.addTo(
                api,
                new ConsoleRoutes.Settings(config.get(Settings.CONSOLE), self.cluster(), self.id()),
                member.environment().runtime().background());
        var pages = new WebOrigins(routes, Set.copyOf(config.get(Settings.CORS_ORIGINS)));
        var hosts =
                new AllowedHosts(
                        pages,
                        Set.copyOf(config.get(Settings.HTTP_HOSTS)),
                        () -> urls.hosts(members.get()),
                        path ->
                                Endpoints.isProbe("GET " + path)
                                        || path.matches("/version|/metrics|/v2/.*"));
        return new RequestIds(tracing == null ? hosts : tracing.traced(hosts));
    }

    private void addRoutes(HttpApi api, ServerMetrics metrics, OwnAddresses self) {
        var store = member.store();
        var requests = member.requests();
        var asJson = new OpenraftMetrics(store::state);
        var health = new HealthRoutes(member, !config.get(Settings.AS_ETCD));
        health.addProbes(api);
        health.addStatus(api);
        if (config.get(Settings.METRICS)) {
            var routes = new MetricsRoutes(metrics, asJson);
            api.on(HttpMethod.GET, "/metrics", routes::scrape)
                    .on(HttpMethod.GET, "/metrics/recent", routes::recent)
                    .on(HttpMethod.GET, "/metrics/snapshot", _ -> routes.snapshot());
        } else {
            api.onHandler(HttpMethod.GET, "/metrics", asJson);
        }
        api.onHandler(HttpMethod.GET, "/openapi.json", new OpenApiRoute());
        FailoverRoutes.addTo(api, requests, member.membership(), self, asJson);
        KeyRoutes.addTo(api, requests, member.leases());
        var services = Stream.concat(etcd.stream(), Stream.of(kv, admin));
        new Gateway(services.map(metrics.calls()::counting).toList()).addTo(api);
        OpenraftRoutes.addTo(api, requests, member.membership(), self);
    }

    /// The routes of a metrics listener, which lets monitoring work without access to the data.
    HttpHandler monitoring(ServerMetrics metrics) {
        var routes = new HttpRoutes(metrics.http());
        var json = new OpenraftMetrics(member.store()::state);
        var api = new HttpApi(routes, member.pipeline());
        api.on(HttpMethod.GET, "/metrics", new MetricsRoutes(metrics, json)::scrape);
        new HealthRoutes(member, !config.get(Settings.AS_ETCD)).addProbes(api);
        return routes;
    }

    /// Responds to HTTP requests on a listener that serves only gRPC.
    static HttpHandler referTo(List<ListenUrl> httpOnly) {
        var why = "this address serves only gRPC: send HTTP requests to " + httpOnly.getFirst();
        return _ -> CompletableFuture.completedStage(HttpResponse.error(404, why));
    }

    /// Ends the streams that the APIs serve themselves, so that the port can drain.
    @Override
    public void close() {
        parts.close();
    }
}

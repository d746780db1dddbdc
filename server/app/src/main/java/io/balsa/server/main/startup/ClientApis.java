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
import io.balsa.server.features.RunningFeature;
import io.balsa.server.kernel.lock.ClientElections;
import io.balsa.server.kernel.member.Kernel;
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
    private final Kernel member;
    private final ClientUrls urls;
    private final List<RunningFeature> features;
    private final ErrorDetails errors;
    private final BindableService admin;
    private final BindableService kv;
    private final List<BindableService> etcd;
    private final OpenResources parts = new OpenResources();

    ClientApis(ServerConfig config, Kernel member, ClientUrls urls, List<RunningFeature> features) {
        this.config = config;
        this.member = member;
        this.urls = urls;
        this.features = features;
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
    public List<BindableService> grpc() {
        var pipeline = member.pipeline();
        var grpc = new ArrayList<>(etcd);
        grpc.add(kv);
        grpc.add(new LeaseService(member.leases(), responseTimeoutNanos()).bind(pipeline));
        features.forEach(feature -> grpc.replaceAll(feature::aroundService));
        grpc.add(admin);
        features.forEach(feature -> grpc.addAll(feature.services()));
        grpc.replaceAll(service -> () -> ServerInterceptors.intercept(service, errors));
        grpc.add(
                GrpcService.requirePublic(
                        pipeline.endpoints(), GrpcHealth.of(member.probes().readiness())));
        grpc.add(
                GrpcService.requirePublic(
                        pipeline.endpoints(), ProtoReflectionServiceV1.newInstance()));
        return grpc;
    }

    private List<BindableService> etcd() {
        var store = member.store();
        var requests = member.requests();
        var pipeline = member.pipeline();
        var headers = new ResponseHeaders(member.cluster(), config.node().id());
        var fragment = config.get(Settings.REQUEST_BYTES_MAX) + FRAGMENT_MARGIN_BYTES;
        var timeout = responseTimeoutNanos();

        var leader = new LeaderRequirement(member.probes().leader());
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
                member.requests(), member.membership(), member.snapshots(), headers);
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
        var routes = new HttpRoutes(metrics.http());
        var api = new HttpApi(routes, member.pipeline());
        Supplier<Membership> members = () -> member.store().state().membership();
        addRoutes(api, metrics);
        api.on(HttpMethod.GET, "/audit", new AuditRoute(parts.add(RecentAuditLines.attached())));
        var pages = new WebOrigins(routes, Set.copyOf(config.get(Settings.CORS_ORIGINS)));
        var hosts =
                new AllowedHosts(
                        pages,
                        Set.copyOf(config.get(Settings.HTTP_HOSTS)),
                        () -> urls.hosts(members.get()),
                        path ->
                                member.pipeline().endpoints().isProbe("GET " + path)
                                        || path.matches("/version|/metrics|/v2/.*"));
        HttpHandler handler = hosts;
        for (var feature : features) {
            handler = feature.aroundRoutes(handler);
        }
        return new RequestIds(handler);
    }

    private void addRoutes(HttpApi api, ServerMetrics metrics) {
        var requests = member.requests();
        var asJson = metricsAsJson();
        var health = new HealthRoutes(member, !config.get(Settings.AS_ETCD));
        health.addProbes(api);
        health.addStatus(api);
        if (config.get(Settings.METRICS)) {
            var routes = new MetricsRoutes(metrics, asJson);
            api.on(HttpMethod.GET, "/metrics", routes::scrape)
                    .on(HttpMethod.GET, "/metrics/recent", routes::recent)
                    .on(HttpMethod.GET, "/metrics/snapshot", _ -> routes.snapshot());
        } else if (asJson != null) {
            api.onHandler(HttpMethod.GET, "/metrics", asJson);
        }
        api.onHandler(HttpMethod.GET, "/openapi.json", new OpenApiRoute());
        features.forEach(feature -> feature.addRoutes(api));
        KeyRoutes.addTo(api, requests, member.leases());
        var services = Stream.concat(etcd.stream(), Stream.of(kv, admin));
        new Gateway(services.map(metrics.calls()::counting).toList()).addTo(api);
    }

    private @Nullable HttpHandler metricsAsJson() {
        return features.stream()
                .flatMap(feature -> Stream.ofNullable(feature.metricsAsJson()))
                .findFirst()
                .orElse(null);
    }

    /// The routes of a metrics listener, which lets monitoring work without access to the data.
    HttpHandler monitoring(ServerMetrics metrics) {
        var routes = new HttpRoutes(metrics.http());
        var json = metricsAsJson();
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

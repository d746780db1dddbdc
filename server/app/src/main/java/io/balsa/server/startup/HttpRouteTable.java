package io.balsa.server.startup;

import io.balsa.server.api.admin.LeadershipRoute;
import io.balsa.server.api.admin.MetricsRoutes;
import io.balsa.server.api.admin.health.ClusterEventsRoute;
import io.balsa.server.api.admin.health.HealthRoutes;
import io.balsa.server.api.binding.HttpApi;
import io.balsa.server.api.compat.failover.FailoverRoutes;
import io.balsa.server.api.compat.openraft.OpenraftMetrics;
import io.balsa.server.api.compat.openraft.OpenraftRoutes;
import io.balsa.server.api.gateway.Gateway;
import io.balsa.server.api.keys.KeyRoutes;
import io.balsa.server.api.openapi.OpenApiRoute;
import io.balsa.server.config.ServerConfig;
import io.balsa.server.config.Settings;
import io.balsa.server.net.http.HttpMethod;
import io.balsa.server.net.http.LocalMember;
import io.balsa.server.service.health.ClusterEvents;
import io.balsa.server.service.member.Member;
import io.balsa.server.telemetry.metrics.ServerMetrics;
import io.grpc.BindableService;

import java.util.List;

/// Registers all HTTP routes.
///
/// @param etcd the gRPC services that the JSON gateway serves
record HttpRouteTable(
        Member member,
        ServerMetrics metrics,
        List<BindableService> etcd,
        LocalMember self,
        ServerConfig config) {

    void addTo(HttpApi api) {
        var store = member.store();
        var requests = member.requests();

        var asJson = new OpenraftMetrics(store::state);
        HealthRoutes.addProbes(api, member, !config.get(Settings.AS_ETCD));
        HealthRoutes.addStatus(api, store);
        var events =
                ClusterEvents.start(
                        member.health(),
                        store,
                        member.compactions(),
                        member.environment().runtime());
        api.onHandler(HttpMethod.GET, "/cluster/events", new ClusterEventsRoute(events))
                .on(HttpMethod.POST, "/cluster/leader", new LeadershipRoute(member.membership()));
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
        KeyRoutes.addTo(api, requests, member.leases(), member.time());
        new Gateway(etcd.stream().map(metrics.calls()::counting).toList()).addTo(api);
        OpenraftRoutes.addTo(api, requests, member.membership(), self);
    }
}

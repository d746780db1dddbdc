package io.balsa.server.startup;

import io.balsa.raft.node.runtime.OpenResources;
import io.balsa.server.api.admin.health.HealthRoutes;
import io.balsa.server.api.admin.metrics.MetricsRoute;
import io.balsa.server.api.binding.HttpApi;
import io.balsa.server.api.compat.openraft.OpenraftMetrics;
import io.balsa.server.config.ServerConfig;
import io.balsa.server.net.ClientPort;
import io.balsa.server.net.ClientPortLimits;
import io.balsa.server.net.ClientPortLimits.Memory;
import io.balsa.server.net.http.HttpMethod;
import io.balsa.server.net.http.HttpRoutes;
import io.balsa.server.service.member.Member;
import io.balsa.server.telemetry.metrics.ServerMetrics;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.io.IOException;
import java.util.List;

/// Opens the separate metrics port, if configured. It lets monitoring work without a client
/// certificate and without network access to the data. It never uses TLS.
record MetricsPortOpener(ServerConfig config, OpenResources parts) {
    private static final Logger LOG = LoggerFactory.getLogger(MetricsPortOpener.class);

    void open(Member member, ServerMetrics metrics) throws StartException {
        var listen = config.metrics().ownPort(config.http().listen());
        if (listen == null) {
            return;
        }

        var routes = new HttpRoutes(metrics.http());
        var json = new OpenraftMetrics(member.store()::state);
        var api = new HttpApi(routes, member.pipeline());
        api.on(HttpMethod.GET, "/metrics", new MetricsRoute(metrics, json));
        HealthRoutes.addProbes(api, member);
        var defaults = ClientPortLimits.defaults();
        var connections = FileDescriptors.ofProcess().metrics(defaults.connectionsMax());
        var limits = defaults.withConnectionsMax(connections).withMemory(Memory.ofHeap(1, 5));
        try {
            var port = ClientPort.open(listen.socketAddress(), List.of(), routes, limits);
            var address = listen.withPort(parts.add(port).address().getPort());
            LOG.info("metrics at http://{}/metrics", address);
        } catch (IOException failure) {
            throw StartExceptions.port("metrics", listen, "metrics.listen_addr", failure);
        }
    }
}

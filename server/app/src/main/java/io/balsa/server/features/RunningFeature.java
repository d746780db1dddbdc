package io.balsa.server.features;

import io.balsa.raft.metrics.MemberObserver;
import io.balsa.server.api.binding.HttpApi;
import io.balsa.server.api.metrics.Exposition;
import io.balsa.server.port.ClientPort.Handlers;
import io.balsa.server.port.http.HttpHandler;
import io.balsa.server.port.limit.ClientPortLimits;
import io.balsa.server.setting.Setting;
import io.balsa.server.setting.SettingValues;
import io.grpc.BindableService;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

/// What a feature adds to the APIs and the metrics of one running member. What it adds to the
/// kernel, it registers there in [Feature#start].
public interface RunningFeature {
    /// Adds nothing.
    RunningFeature NOTHING = new RunningFeature() {};

    /// Its gRPC services.
    default List<BindableService> services() {
        return List.of();
    }

    /// Adds its HTTP routes, which take precedence over those for keys.
    default void addRoutes(HttpApi api) {}

    /// Serves requests for `/metrics` that want JSON; null if it does not.
    default @Nullable HttpHandler metricsAsJson() {
        return null;
    }

    /// Wraps a gRPC service for keys, watches, leases or one of etcd's other APIs.
    default BindableService aroundService(BindableService service) {
        return service;
    }

    /// Wraps all HTTP routes.
    default HttpHandler aroundRoutes(HttpHandler routes) {
        return routes;
    }

    /// Sees what the Raft node does.
    default List<MemberObserver> observers() {
        return List.of();
    }

    /// Writes its metrics during a scrape.
    default void writeMetrics(Exposition out) {}

    /// What the members compare in place of the values of these shared settings, since anybody can
    /// read a difference.
    default Map<Setting<?>, String> sharedAs() {
        return Map.of();
    }

    /// Takes over its reloadable settings.
    default void reload(SettingValues changed) {}

    /// Returns when the client port may accept connections.
    ///
    /// @param clients what the port will serve
    /// @param ready when it may, as far as the kernel and the earlier features are concerned
    default CompletableFuture<?> beforeClients(
            Handlers clients, ClientPortLimits limits, CompletableFuture<?> ready) {
        return ready;
    }
}

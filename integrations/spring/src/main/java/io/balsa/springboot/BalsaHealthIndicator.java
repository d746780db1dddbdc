package io.balsa.springboot;

import io.balsa.client.BalsaClient;
import io.balsa.client.KeyRange;
import io.balsa.client.recipes.LiveView;

import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.boot.health.contributor.AbstractHealthIndicator;
import org.springframework.boot.health.contributor.Health;

import java.time.Duration;
import java.util.TreeMap;

/// Performs a linearizable read, which requires a quorum, and says which views are current.
///
/// A stale view does not make the application unhealthy: one invalid setting would take all its
/// instances out of service.
final class BalsaHealthIndicator extends AbstractHealthIndicator {
    /// Health probes have short timeouts.
    private static final Duration TIMEOUT = Duration.ofSeconds(3);

    /// The key that `etcdctl endpoint health` reads, so that one permission covers both.
    private static final String KEY = "health";

    private final BalsaClient client;
    private final ListableBeanFactory beans;

    BalsaHealthIndicator(BalsaClient client, ListableBeanFactory beans) {
        super("the cluster is unavailable");
        this.client = client;
        this.beans = beans;
    }

    @Override
    protected void doHealthCheck(Health.Builder health) {
        var views = new TreeMap<String, String>();
        beans.getBeansOfType(LiveView.class)
                .forEach((name, view) -> views.put(name, freshness(view.isCurrent())));
        for (var reload : beans.getBeansOfType(SettingsReload.class).values()) {
            for (var source : reload.sources()) {
                views.put("balsa:" + source.getSource().prefix(), freshness(source.isCurrent()));
            }
            reload.error().ifPresent(error -> health.withDetail("invalidSettings", error));
        }
        health.withDetail("views", views);
        var response = client.keys().withTimeout(TIMEOUT).range(KeyRange.of(KEY));
        health.up().withDetail("revision", response.origin().revision());
    }

    private static String freshness(boolean isCurrent) {
        return isCurrent ? "current" : "stale";
    }
}

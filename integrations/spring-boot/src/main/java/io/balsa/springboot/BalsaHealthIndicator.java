package io.balsa.springboot;

import io.balsa.client.BalsaClient;
import io.balsa.client.KeyRange;

import org.springframework.boot.health.contributor.AbstractHealthIndicator;
import org.springframework.boot.health.contributor.Health;

import java.time.Duration;

/// Performs a linearizable read, which requires a quorum.
final class BalsaHealthIndicator extends AbstractHealthIndicator {
    /// Health probes have short timeouts.
    private static final Duration TIMEOUT = Duration.ofSeconds(3);

    /// The key that `etcdctl endpoint health` reads, so that one permission covers both.
    private static final String KEY = "health";

    private final BalsaClient client;

    BalsaHealthIndicator(BalsaClient client) {
        super("the cluster is unavailable");
        this.client = client;
    }

    @Override
    protected void doHealthCheck(Health.Builder health) {
        var response = client.keys().withTimeout(TIMEOUT).range(KeyRange.of(KEY));
        health.up().withDetail("revision", response.origin().revision());
    }
}

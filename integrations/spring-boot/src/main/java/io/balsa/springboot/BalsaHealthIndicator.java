package io.balsa.springboot;

import io.balsa.client.BalsaClient;
import io.balsa.client.KeyRange;

import org.springframework.boot.health.contributor.AbstractHealthIndicator;
import org.springframework.boot.health.contributor.Health;

import java.time.Duration;

/// Reads a key, which a majority of the members has to confirm.
final class BalsaHealthIndicator extends AbstractHealthIndicator {
    /// Those who ask do not wait for long.
    private static final Duration PATIENCE = Duration.ofSeconds(3);

    /// As `etcdctl endpoint health`, so that a user needs one permission for both.
    private static final String KEY = "health";

    private final BalsaClient client;

    BalsaHealthIndicator(BalsaClient client) {
        super("the group does not answer");
        this.client = client;
    }

    @Override
    protected void doHealthCheck(Health.Builder health) {
        var answer = client.keys().withTimeout(PATIENCE).range(KeyRange.of(KEY));
        health.up().withDetail("revision", answer.origin().revision());
    }
}

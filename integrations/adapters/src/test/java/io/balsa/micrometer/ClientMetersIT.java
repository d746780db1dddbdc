package io.balsa.micrometer;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.client.BalsaClient;
import io.balsa.client.ClientOptions;
import io.balsa.micrometer.example.Prices;
import io.balsa.testkit.TestCluster;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

class ClientMetersIT {
    @RegisterExtension final TestCluster cluster = new TestCluster();

    @Test
    void countsAttemptsByMemberAndOutcome() throws Exception {
        var away = TestCluster.unusedEndpoint();
        var member = TestCluster.endpoint(cluster.alone());
        var registry = new SimpleMeterRegistry();
        var options = ClientOptions.of(away, member).withObserver(new ClientMeters(registry));
        var keys = cluster.keep(BalsaClient.of(options)).keys();

        keys.put("a", "1");
        keys.put("a", "2");

        assertThat(count(registry, member, "ok")).isEqualTo(2);
        assertThat(
                        registry.get("balsa.client.attempts")
                                .tags("member", away, "outcome", "unreachable")
                                .timer()
                                .count())
                .isPositive();
    }

    @Test
    void reportsWhetherAViewIsCurrent() throws Exception {
        var members = TestCluster.endpoint(cluster.alone());
        var registry = new SimpleMeterRegistry();

        var meters = new ClientMeters(registry);
        try (var client = BalsaClient.of(ClientOptions.of(members).withObserver(meters));
                var prices = client.recipes().cache("prices/")) {
            meters.monitor("prices", prices);
            TestCluster.await(() -> isCurrent(registry) == 1);
        }

        assertThat(isCurrent(registry)).isNotEqualTo(1);
    }

    @Test
    void theDocumentedExampleRuns() throws Exception {
        var endpoint = TestCluster.endpoint(cluster.alone());

        Prices.main(new String[] {endpoint});

        assertThat(cluster.keep(BalsaClient.of(endpoint)).keys().text("prices/tea")).contains("3");
    }

    private static double isCurrent(SimpleMeterRegistry registry) {
        return registry.get("balsa.client.view.current").tag("view", "prices").gauge().value();
    }

    private static long count(SimpleMeterRegistry registry, String member, String outcome) {
        return registry.get("balsa.client.attempts")
                .tags("method", "etcdserverpb.KV/Put", "member", member, "outcome", outcome)
                .timer()
                .count();
    }
}

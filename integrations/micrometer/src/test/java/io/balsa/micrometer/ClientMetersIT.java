package io.balsa.micrometer;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.client.BalsaClient;
import io.balsa.client.ClientOptions;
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

    private static long count(SimpleMeterRegistry registry, String member, String outcome) {
        return registry.get("balsa.client.attempts")
                .tags("method", "etcdserverpb.KV/Put", "member", member, "outcome", outcome)
                .timer()
                .count();
    }
}

package io.balsa.cli.bench;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.balsa.cli.bench.BenchPlan.Target;
import io.balsa.cli.member.ConnectionOptions;
import io.balsa.cli.member.ConnectionSettings;
import io.balsa.client.ConnectionSecurity;
import io.balsa.client.Endpoint;

import org.junit.jupiter.api.Test;

import java.util.List;
import java.util.Map;

class TargetTest {
    private static final ConnectionSettings NONE =
            new ConnectionOptions().settings(Map.of("HOME", "/nowhere"));

    @Test
    void aWordWithAnEqualsSignBeginsTheNextTarget() {
        assertThat(Target.parseAll("balsa=h:1,h:2,etcd=https://h:3", NONE))
                .containsExactly(
                        new Target(
                                "balsa",
                                List.of(new Endpoint("h", 1), new Endpoint("h", 2)),
                                new ConnectionSecurity.Plaintext(),
                                null),
                        new Target(
                                "etcd",
                                List.of(new Endpoint("h", 3)),
                                new ConnectionSecurity.Tls(null),
                                null));
    }

    @Test
    void theFirstWordMustNameATarget() {
        assertThatThrownBy(() -> Target.parseAll("h:1,etcd=h:3", NONE))
                .hasMessageContaining("should be NAME=endpoint,endpoint");
    }
}

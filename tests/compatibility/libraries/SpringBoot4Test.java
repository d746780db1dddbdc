import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.RuntimeVersion;
import com.google.protobuf.StringValue;

import io.balsa.client.BalsaClient;
import io.balsa.client.Bytes;
import io.balsa.junit.BalsaCluster;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;

/// The starter, with an older protobuf than the one that Balsa's messages were generated for.
class SpringBoot4Test {
    @RegisterExtension static final BalsaCluster balsa = BalsaCluster.ofOne();

    @EnableAutoConfiguration
    static class Application {}

    @Test
    void storesTheApplicationsOwnMessages() throws Exception {
        var endpoints = "--balsa.endpoints=" + balsa.endpoints()[0];
        try (var context =
                SpringApplication.run(Application.class, endpoints, "--balsa.timeout=60s")) {
            var client = context.getBean(BalsaClient.class);
            var message = StringValue.of(Shop.order(client, "tea"));

            client.keys().put(Bytes.of("message"), Bytes.copyOf(message.toByteArray()));

            var stored = client.keys().get("message").orElseThrow().value();
            assertThat(StringValue.parseFrom(stored.buffer()).getValue()).isEqualTo("tea");
            assertThat(RuntimeVersion.MINOR).isLessThan(37);
        }
    }
}

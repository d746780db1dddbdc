import static org.assertj.core.api.Assertions.assertThat;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.balsa.junit.BalsaCluster;
import io.etcd.jetcd.ByteSequence;
import io.etcd.jetcd.Client;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import java.util.concurrent.TimeUnit;

/// Both clients in one application, as during a migration. jetcd has its own gRPC, Netty and
/// messages of `etcdserverpb`.
class JetcdTest {
    @RegisterExtension static final BalsaCluster balsa = BalsaCluster.ofOne();

    @Test
    void jetcdReadsWhatBalsasClientWrites() throws Exception {
        try (var jetcd = Client.builder().endpoints("http://" + balsa.endpoints()[0]).build()) {
            assertThat(Shop.order(balsa.client(), "tea")).isEqualTo("tea");

            var read =
                    jetcd.getKVClient()
                            .get(ByteSequence.from("order", UTF_8))
                            .get(60, TimeUnit.SECONDS);

            assertThat(read.getKvs().get(0).getValue().toString(UTF_8)).isEqualTo("tea");
        }
    }
}

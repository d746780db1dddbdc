package io.balsa.shedlock;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.client.BalsaClient;
import io.balsa.testkit.TestCluster;

import net.javacrumbs.shedlock.core.ExtensibleLockProvider;
import net.javacrumbs.shedlock.test.support.AbstractExtensibleLockProviderIntegrationTest;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.RegisterExtension;

/// ShedLock's test kit for providers. It sleeps and expects responses within milliseconds, so it
/// needs an idle machine.
@Tag("nightly")
class ShedLockKitIT extends AbstractExtensibleLockProviderIntegrationTest {
    @RegisterExtension final TestCluster cluster = new TestCluster();

    private BalsaClient client;

    @BeforeEach
    void start() throws Exception {
        client = cluster.keep(BalsaClient.of(TestCluster.endpoint(cluster.alone())));
        client.keys().put("connected", "");
    }

    @Override
    protected ExtensibleLockProvider getLockProvider() {
        return new BalsaLockProvider(client);
    }

    @Override
    protected void assertLocked(String name) {
        assertThat(client.keys().get("shedlock/" + name)).isPresent();
    }

    @Override
    protected void assertUnlocked(String name) {
        assertThat(client.keys().get("shedlock/" + name)).isEmpty();
    }
}

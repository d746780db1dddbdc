package io.balsa.server.main.startup;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class FileDescriptorsTest {
    private static final int CLASSES = 72;

    @Test
    void connectionsGetWhatIsLeftByTheLog() {
        var few = new FileDescriptors(300, CLASSES);

        var clients = few.clients(10_000);
        var peers = few.peers(256);

        assertThat(clients).isBetween(50, 100);
        assertThat(peers).isBetween(20, 50);
        assertThat(clients + peers).isLessThanOrEqualTo(300 - CLASSES - 96);
    }

    @Test
    void aHighLimitLeavesTheConfigurationUnchanged() {
        var many = new FileDescriptors(1 << 20, CLASSES);

        assertThat(many.clients(10_000)).isEqualTo(10_000);
        assertThat(many.peers(256)).isEqualTo(256);
    }
}

package io.balsa.junit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import io.balsa.client.BalsaClient;
import io.balsa.junit.RunningMember.Leadership;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.nio.file.Path;
import java.util.Map;
import java.util.Set;

class ProcessMemberIT {
    private static final Path JAVA = Path.of(System.getProperty("java.home"), "bin", "java");

    @Test
    void servesAndObeysUntilItIsStopped(@TempDir Path directory) {
        var member =
                ProcessMember.start(
                        JAVA,
                        Map.of(
                                "node.data_dir", directory.toString(),
                                "node.listen_addr", "127.0.0.1:0",
                                "http.listen_addr", "127.0.0.1:0",
                                "raft.log_segment_bytes", "" + (4 << 20),
                                "cluster.bootstrap", "true"));
        try (var client = BalsaClient.of("127.0.0.1:" + member.clientPort())) {
            member.separateFrom(Set.of(2, 3));
            member.separateFrom(Set.of());
            client.keys().withTimeout(BalsaCluster.TIMEOUT).put("a", "1");

            assertThat(member.leadership()).isEqualTo(Leadership.LEADS_ALL_VOTERS);
        } finally {
            member.stop();
        }
        assertThatIllegalStateException().isThrownBy(member::leadership);
    }

    @Test
    void reportsAFailedStart() {
        assertThatIllegalStateException()
                .isThrownBy(() -> ProcessMember.start(JAVA, Map.of("no.such", "setting")))
                .withMessageContaining("see its log");
    }
}

package io.balsa.server.kernel.space;

import static com.google.protobuf.ByteString.copyFromUtf8;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.balsa.server.StoreClient;
import io.balsa.server.VirtualMembers;
import io.balsa.simulator.cluster.SimulatedObjectStore.Conditions;
import io.balsa.simulator.cluster.SimulatedServer;
import io.balsa.wire.v1.ClusterHealth;
import io.balsa.wire.v1.KVServiceGrpc;
import io.balsa.wire.v1.ReplayRequest;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.time.Duration;
import java.util.Map;

/// Without a retention, the oldest history goes when the quota is near.
class HistoryWithinQuotaTest {
    private static final String LIMIT = "limits.store_bytes_max";
    private static final String VALUE = "x".repeat(1_000);

    @RegisterExtension final VirtualMembers members = new VirtualMembers();

    @ParameterizedTest
    @CsvSource({"limits.store_bytes_max, 400000", "limits.index_bytes_max, 20000"})
    void tenKeysCanBeRewrittenForever(String limit, String bytes) {
        var server = members.alone(Map.of(limit, bytes));

        var last = rewrite(server, 4_000);

        members.advance(Duration.ofSeconds(2));
        var health = server.running().kernel().health().verdict();
        assertThat(health.getStatus()).isEqualTo(ClusterHealth.Status.HEALTHY);
        assertThat(health.getOldestRevision()).isBetween(2L, last - 100);
        assertThat(new StoreClient(members, server).get("k0", health.getOldestRevision()))
                .isEqualTo(VALUE);
    }

    @ParameterizedTest
    @CsvSource({"history.retention_secs, 0", "history.retention_secs, 3600"})
    void theOperatorsChoiceIsKept(String key, String value) {
        var server = members.alone(Map.of(LIMIT, "400000", key, value));

        assertFillsWithItsWholeHistory(server);
    }

    @Test
    void liveDataThatLeavesLessThanATenthIsTooMuch() {
        var server = members.alone(Map.of(LIMIT, "400000"));
        new StoreClient(members, server).put("large", "x".repeat(360_000));

        assertFillsWithItsWholeHistory(server);
    }

    @Test
    void historyStaysUntilTheBackupHasIt() {
        var server = members.alone(Map.of(LIMIT, "400000", "backup.url", "backups"));
        members.cluster().objectStore().setConditions(Conditions.DOWN);
        assertThatThrownBy(() -> rewrite(server, 1_000)).hasMessageContaining("space exceeded");
        members.advance(Duration.ofSeconds(5));
        assertThat(new StoreClient(members, server).get("k0", 2)).isEqualTo(VALUE);

        members.cluster().objectStore().setConditions(Conditions.GOOD);
        members.advance(Duration.ofSeconds(10));

        assertThat(rewrite(server, 10)).isPositive();
    }

    @Test
    void historyStaysDuringAMigration() {
        var server = members.alone(Map.of(LIMIT, "400000"));
        for (var revision = 2; revision < 360; revision++) {
            var replay = ReplayRequest.newBuilder().setAfter(revision - 1).setThrough(revision);
            replay.addChangesBuilder()
                    .setKey(copyFromUtf8("k0"))
                    .setValue(copyFromUtf8(VALUE))
                    .setCreateRevision(2)
                    .setModRevision(revision)
                    .setVersion(revision - 1);
            KVServiceGrpc.newBlockingStub(members.channel(server)).replay(replay.build());
        }
        var client = new StoreClient(members, server);

        members.advance(Duration.ofSeconds(5));
        assertThat(client.get("k0", 2)).isEqualTo(VALUE);

        client.put("own", "write");
        members.advance(Duration.ofSeconds(1));
        assertThatThrownBy(() -> client.get("k0", 2)).hasMessageContaining("compacted");
    }

    private void assertFillsWithItsWholeHistory(SimulatedServer server) {
        assertThatThrownBy(() -> rewrite(server, 1_000)).hasMessageContaining("space exceeded");
        members.advance(Duration.ofSeconds(5));
        assertThat(server.running().kernel().health().verdict().getOldestRevision()).isOne();
    }

    /// Returns the last revision.
    private long rewrite(SimulatedServer server, int puts) {
        var client = new StoreClient(members, server);
        var revision = 0L;
        for (var i = 0; i < puts; i++) {
            revision = client.put("k" + i % 10, VALUE);
            members.advance(Duration.ofMillis(5));
        }
        return revision;
    }
}

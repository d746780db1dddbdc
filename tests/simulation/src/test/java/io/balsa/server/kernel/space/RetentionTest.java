package io.balsa.server.kernel.space;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.balsa.server.StoreClient;
import io.balsa.server.VirtualMembers;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import java.time.Duration;
import java.util.Map;

/// Time alone removes no history, and the quota removes none that a retention covers.
@Tag("extended")
class RetentionTest {
    private static final String MEGABYTE = "x".repeat(1_000_000);
    private static final String SMALL = "x".repeat(10_000);

    @RegisterExtension final VirtualMembers members = new VirtualMembers();

    /// Kubernetes' page tokens refer to revisions of the last ten minutes.
    @Test
    void keepsAHundredUpdatesOfAMegabyteByDefault() {
        var client = new StoreClient(members, members.alone());
        var first = client.put("config", "first");
        for (var i = 0; i < 100; i++) {
            client.put("config", MEGABYTE);
        }

        members.advance(Duration.ofMinutes(20));

        assertThat(client.get("config", first)).isEqualTo("first");
    }

    @Test
    void aConfiguredRetentionKeepsADeletedPrefixEvenNearTheQuota() {
        var settings =
                Map.of("history.retention_secs", "86400", "limits.store_bytes_max", "30000000");
        var client = new StoreClient(members, members.alone(settings));
        for (var i = 0; i < 25; i++) {
            client.put("prefix/" + i, MEGABYTE);
        }

        var deletion = client.deleteAll();
        members.advance(Duration.ofMinutes(20));

        for (var i = 0; i < 25; i++) {
            assertThat(client.get("prefix/" + i, deletion - 1)).hasSameSizeAs(MEGABYTE);
        }
    }

    @Test
    void aFullStoreKeepsItsHistoryIfItIsToldToKeepAll() {
        var server =
                members.alone(
                        Map.of("limits.store_bytes_max", "100000", "history.retention_secs", "0"));
        var client = new StoreClient(members, server);
        var first = client.put("key", "first");
        for (var i = 0; i < 9; i++) {
            client.put("key", SMALL);
        }

        members.advance(Duration.ofMinutes(20));
        assertThatThrownBy(() -> client.put("key", SMALL)).hasMessageContaining("space exceeded");
        assertThat(client.get("key", first)).isEqualTo("first");
    }
}

package io.balsa.server;

import static com.google.protobuf.ByteString.copyFromUtf8;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import static java.util.Objects.requireNonNull;

import io.balsa.server.main.config.ConfigException;
import io.balsa.server.main.config.ConfigReader;
import io.balsa.simulator.cluster.SimulatedServer;
import io.balsa.wire.etcd.KVGrpc;
import io.balsa.wire.etcd.RangeRequest;
import io.balsa.wire.etcd.RequestOp;
import io.balsa.wire.etcd.TxnRequest;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import java.time.Duration;
import java.util.Map;

/// Settings that change while a member runs.
class ReloadTest {
    private static final String VALUE = "x".repeat(10_000);

    @RegisterExtension final VirtualMembers members = new VirtualMembers();

    private void reload(SimulatedServer server, Map<String, String> settings)
            throws ConfigException {
        var config = ConfigReader.withoutFile(settings);
        server.running().member().reload(config);
        members.advance(Duration.ofSeconds(1));
    }

    @Test
    void nospaceEndsWhenAMajorityHasRaisedTheirQuota() throws Exception {
        var servers =
                members.three(
                        Map.of("limits.store_bytes_max", "100000", "history.retention_secs", "0"));
        var client = new StoreClient(members, members.leader(servers));
        for (var i = 0; i < 9; i++) {
            client.put("key", VALUE);
        }
        members.advance(Duration.ofSeconds(1)); // The voters replicate their quotas.

        for (var server : servers.subList(0, 2)) {
            assertThatThrownBy(() -> client.put("key", VALUE)).hasMessageContaining("space");
            reload(
                    server,
                    Map.of("limits.store_bytes_max", "1000000", "history.retention_secs", "0"));
        }

        client.put("key", VALUE);
        reload(
                servers.getFirst(),
                Map.of("limits.store_bytes_max", "100000", "history.retention_secs", "0"));
        assertThatThrownBy(() -> client.put("key", VALUE)).hasMessageContaining("space");
    }

    @Test
    void aNewRetentionCompactsTheHistory() throws Exception {
        var server = members.alone();
        var client = new StoreClient(members, server);
        var first = client.put("key", "first");
        client.put("key", "second");
        members.advance(Duration.ofSeconds(1));

        reload(server, Map.of("history.retention_secs", "60"));
        assertThat(client.get("key", first)).isEqualTo("first");

        members.advance(Duration.ofSeconds(70));
        assertThatThrownBy(() -> client.get("key", first)).hasMessageContaining("compacted");
    }

    @Test
    void aLongerRetentionKeepsWhatWasAboutToExpire() throws Exception {
        var server = members.alone(Map.of("history.retention_secs", "60"));
        var client = new StoreClient(members, server);
        var first = client.put("key", "first");
        client.put("key", "second");
        members.advance(Duration.ofSeconds(50));

        reload(server, Map.of("history.retention_secs", "120"));

        members.advance(Duration.ofSeconds(60));
        assertThat(client.get("key", first)).isEqualTo("first");
        members.advance(Duration.ofSeconds(30));
        assertThatThrownBy(() -> client.get("key", first)).hasMessageContaining("compacted");
    }

    @Test
    void laterRequestsMeetTheNewLimits() throws Exception {
        var server = members.alone();
        var client = new StoreClient(members, server);
        for (var key : "abc".split("", 3)) {
            client.put(key, VALUE);
        }
        var all =
                RangeRequest.newBuilder().setKey(copyFromUtf8("a")).setRangeEnd(copyFromUtf8("z"));
        var scan = TxnRequest.newBuilder().addSuccess(RequestOp.newBuilder().setRequestRange(all));
        scan.addSuccessBuilder().getRequestPutBuilder().setKey(copyFromUtf8("z"));
        var kv = KVGrpc.newBlockingStub(members.channel(server));

        reload(server, Map.of("limits.txn_keys_max", "2"));

        assertThatThrownBy(() -> kv.txn(scan.build())).hasMessageContaining("keys");

        reload(server, Map.of("limits.txn_operations_max", "1"));
        assertThatThrownBy(() -> kv.txn(scan.build())).hasMessageContaining("too many operations");

        reload(server, Map.of());
        var _ = kv.txn(scan.build());
    }

    @Test
    void theVerdictShowsMixedSettingsUntilAllMembersHaveReloaded() throws Exception {
        var servers = members.three();
        var health = members.leader(servers).running().kernel().health();

        for (var server : servers) {
            reload(
                    server,
                    Map.of("limits.txn_operations_max", "7", "limits.request_bytes_max", "9000"));
            members.advance(Duration.ofSeconds(10));

            assertThat(health.verdict().toString().contains("limits.txn_operations_max"))
                    .isEqualTo(server != servers.getLast());
            assertThat(health.verdict().toString()).doesNotContain("request_bytes_max");
        }
    }

    /// A larger command would not fit the Raft node's limits.
    @Test
    void theSizeOfARequestStays() throws Exception {
        var server = members.alone(Map.of("limits.request_bytes_max", "1000"));

        reload(server, Map.of("limits.request_bytes_max", "100000"));

        assertThatThrownBy(() -> new StoreClient(members, server).put("key", VALUE))
                .hasMessageContaining("too large");
    }

    @Test
    void theBackupFollowsANewInterval() throws Exception {
        var server = members.alone(Map.of("backup.url", "backups", "backup.interval_secs", "3600"));
        var backups = requireNonNull(server.running().backups());
        members.advance(Duration.ofMinutes(1));
        assertThat(requireNonNull(backups.status()).age()).isGreaterThan(Duration.ofSeconds(50));

        reload(server, Map.of("backup.url", "backups", "backup.interval_secs", "5"));

        members.advance(Duration.ofSeconds(12));
        assertThat(backups.status().age()).isLessThan(Duration.ofSeconds(6));
    }
}

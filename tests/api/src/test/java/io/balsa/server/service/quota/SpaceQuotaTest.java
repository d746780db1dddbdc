package io.balsa.server.service.quota;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.balsa.server.StoreClient;
import io.balsa.server.VirtualHttpClient;
import io.balsa.server.VirtualMembers;
import io.balsa.simulator.cluster.SimulatedServer;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import java.time.Duration;
import java.util.Map;

/// `NOSPACE` comes before the heap or the disk is exhausted, says why, and ends by itself.
class SpaceQuotaTest {
    private static final String FULL =
            "RESOURCE_EXHAUSTED: etcdserver: mvcc: database space exceeded";
    private static final String VALUE = "x".repeat(10_000);
    private static final Map<String, String> SMALL_FILES = Map.of("storage.file_bytes", "65536");

    @RegisterExtension final VirtualMembers members = new VirtualMembers();
    private final VirtualHttpClient http = members.http();

    @Test
    void theIndexHasALimitOfItsOwn() {
        var server =
                members.alone(
                        Map.of(
                                "limits.store_bytes_max", "4294967296",
                                "limits.index_bytes_max", "20000"));
        var client = new StoreClient(members, server);

        assertThatThrownBy(() -> put(client, 200, "")).hasMessage(FULL);

        assertThat(http.post(server, "/kv/a", "1"))
                .contains("507", "limits.index_bytes_max", "larger heap");
        client.compact(client.deleteAll());
        put(client, 100, "");
    }

    @Test
    void appliesFromTheFirstWriteOfANewCluster() {
        var server = members.alone(Map.of("limits.store_bytes_max", "5000"));
        var client = new StoreClient(members, server);

        client.put("first", VALUE);

        assertThatThrownBy(() -> client.put("second", "")).hasMessage(FULL);
    }

    @Test
    void putsAreRejectedBeforeTheDiskIsFullUntilCleaningHasFreedSpace() {
        var server = members.alone(SMALL_FILES);
        var client = new StoreClient(members, server);
        server.disk().limitCapacity(server.disk().usedBytes() + (2 << 20));

        assertThatThrownBy(() -> put(client, 300, VALUE)).hasMessage(FULL);

        assertThat(http.post(server, "/kv/a", "1")).contains("507", "disk is nearly full");
        client.compact(client.deleteAll());
        members.await(() -> !server.running().member().store().isFull());
        put(client, 10, VALUE);
    }

    @Test
    void aLeaderWhoseDiskIsNearlyFullHandsOverToOneWithSpace() {
        var servers = members.three(SMALL_FILES);
        var first = members.leader(servers);

        leaveLittleSpace(first);
        members.advance(Duration.ofSeconds(5));

        assertThat(members.leader(servers)).isNotEqualTo(first);
        assertThat(new StoreClient(members, first).put("key", "value")).isEqualTo(2);
    }

    @Test
    void leadershipSettlesIfAllDisksAreNearlyFull() {
        var servers = members.three(SMALL_FILES);
        servers.forEach(SpaceQuotaTest::leaveLittleSpace);
        members.advance(Duration.ofSeconds(5));
        var term = members.leader(servers).state().term();

        members.advance(Duration.ofSeconds(30));

        var leader = members.leader(servers);
        assertThat(leader.state().term()).isEqualTo(term);
        assertThatThrownBy(() -> new StoreClient(members, leader).put("key", "")).hasMessage(FULL);
    }

    private static void leaveLittleSpace(SimulatedServer server) {
        server.disk().limitCapacity(server.disk().usedBytes() + 200_000);
    }

    private void put(StoreClient client, int keys, String value) {
        for (var key = 0; key < keys; key++) {
            client.put("key-" + key, value);
            members.advance(Duration.ofMillis(100));
        }
    }
}

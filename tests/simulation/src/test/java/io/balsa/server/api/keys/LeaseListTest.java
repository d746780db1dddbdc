package io.balsa.server.api.keys;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.server.VirtualHttpClient;
import io.balsa.server.VirtualMembers;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import java.time.Duration;

class LeaseListTest {
    @RegisterExtension final VirtualMembers members = new VirtualMembers();

    private final VirtualHttpClient http = members.http();

    @Test
    void showsLeasesWithTheirFirstKeys() {
        var server = members.alone();
        members.advance(Duration.ofSeconds(1)); // A new term extends leases.
        http.postJson(server, "/v3/lease/grant", "{'TTL':600,'ID':7}");
        http.postJson(server, "/v3/lease/grant", "{'TTL':60,'ID':8}");
        for (var key = 10; key < 22; key++) {
            http.postJson(server, "/v3/kv/put", "{'key':'YW%d','lease':7}".formatted(key));
        }

        members.advance(Duration.ofSeconds(20));

        var list = http.json(server, "/leases");

        assertThat(list.get("total").asInt()).isEqualTo(2);
        assertThat(list.get("leases").findValuesAsString("id")).containsExactly("8", "7");
        var last = list.get("leases").get(1);
        assertThat(last.get("keys")).hasSize(10);
        assertThat(last.get("more").asBoolean()).isTrue();
        assertThat(last.get("ttl_ms").asLong()).isEqualTo(600_000);
        assertThat(last.get("remaining_ms").asLong()).isBetween(579_000L, 580_000L);
        assertThat(http.json(server, "/leases?offset=1").findValuesAsString("id"))
                .containsExactly("7");
        assertThat(http.json(server, "/leases?id=8").findValuesAsString("id")).containsExactly("8");
        assertThat(http.get(server, "/leases?offset=-1")).startsWith("400 ");
    }

    @Test
    void aPageHasAtMostAMebibyteOfKeys() {
        var server = members.alone();
        http.postJson(server, "/v3/lease/grant", "{'TTL':600,'ID':7}");
        for (var key = 10; key < 15; key++) {
            var longKey = "YWFh".repeat(100_000) + "YW" + key;
            http.postJson(server, "/v3/kv/put", "{'key':'%s','lease':7}".formatted(longKey));
        }

        var lease = http.json(server, "/leases").get("leases").get(0);

        assertThat(lease.get("keys").size()).isEqualTo(3);
        assertThat(lease.get("more").asBoolean()).isTrue();
    }
}

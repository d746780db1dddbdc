package io.balsa.server.api.admin.health;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.server.StoreClient;
import io.balsa.server.VirtualHttpClient;
import io.balsa.server.VirtualMembers;
import io.balsa.simulator.cluster.SimulatedServer;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import java.time.Duration;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;

class HealthRoutesTest {
    @RegisterExtension final VirtualMembers members = new VirtualMembers();

    private final VirtualHttpClient http = members.http();

    @Test
    void isAliveButNotReadyBeforeItJoinsACluster() {
        var server =
                members.start(VirtualMembers.settings(1, 1, Map.of("cluster.bootstrap", "false")));

        assertThat(http.get(server, "/health"))
                .isEqualTo(
                        ("503 {'health':'false','reason':'RAFT NO LEADER',"
                                        + "'status':'unhealthy','node_id':1}")
                                .replace('\'', '"'));
        assertThat(http.get(server, "/health?serializable=true"))
                .isEqualTo(
                        "200 {'health':'true','reason':'','status':'healthy','node_id':1}"
                                .replace('\'', '"'));
        assertThat(http.get(server, "/livez")).isEqualTo("200 ok\n");
        assertThat(http.json(server, "/ready").get("ready").asBoolean()).isFalse();
        assertThat(http.json(server, "/ready").at("/details/last_error").asString()).isNotBlank();
        assertThat(http.get(server, "/ready?status")).startsWith("503 {\"ready\":false");
        assertThat(http.json(server, "/status").get("role").asString()).isEqualTo("Standalone");
    }

    @Test
    void isAliveButNotReadyWhileItWarmsUp() {
        var server = members.alone();
        var warmUp = new CompletableFuture<Boolean>();
        server.running().kernel().probes().readiness().awaitWarmUp(warmUp);

        assertThat(http.get(server, "/livez")).startsWith("200 ");
        assertThat(http.get(server, "/readyz")).startsWith("503 ");
        assertThat(http.get(server, "/ready?status")).startsWith("503 ").contains("warming up");

        warmUp.complete(true);
        members.await(() -> isReady(server));
    }

    @Test
    void aHungDiskIsNoReasonForARestart() {
        var slow = members.three().getLast();
        slow.host().machine().hangDisk();
        new StoreClient(members, slow).put("key", "value");
        members.advance(Duration.ofSeconds(2));

        assertThat(http.get(slow, "/health")).startsWith("200 ").contains("stalled");
        assertThat(http.get(slow, "/readyz")).startsWith("200 ");

        slow.running().process().control().stall("apply", Duration.ofMinutes(1).toNanos());
        new StoreClient(members, members.cluster().members().getFirst()).put("key", "other");
        members.advance(Duration.ofSeconds(1));

        assertThat(http.get(slow, "/livez")).isEqualTo("200 ok\n");
        assertThat(http.get(slow, "/readyz")).startsWith("503 ");
    }

    @Test
    void isReadyOnceItCanServeALinearizableRead() {
        var server = members.alone();
        members.await(() -> isReady(server));

        var ready = http.json(server, "/ready");
        assertThat(ready.get("ready").asBoolean()).isTrue();
        assertThat(ready.get("node_id").asLong()).isEqualTo(1);
        assertThat(ready.at("/details/last_error").isNull()).isTrue();
        assertThat(ready.at("/details/checked_at_unix_ms").asLong()).isPositive();
        assertThat(http.get(server, "/ready?status")).startsWith("200 ");
        var status = http.json(server, "/status");
        assertThat(status.get("role").asString()).isEqualTo("Leader");
        assertThat(status.get("term").asLong()).isEqualTo(server.state().term());
        assertThat(status.get("applied_index").asLong()).isPositive();
    }

    @Test
    void firstBecomesReadyWhenAQuorumHasStarted() {
        var settings = VirtualMembers.settingsOfThree(Map.of());
        var ready =
                members.start(settings.getFirst())
                        .running()
                        .kernel()
                        .probes()
                        .readiness()
                        .firstReady();
        members.advance(Duration.ofSeconds(10));
        assertThat(ready).isNotDone();

        settings.stream().skip(1).forEach(members::start);

        members.await(ready::isDone);
    }

    @Test
    void isNotReadyWithoutAQuorum() {
        var servers = members.three();
        servers.forEach(members::awaitLeader);
        var last = servers.getLast();
        members.await(() -> isReady(last));
        servers.stream().limit(2).forEach(members::stop);

        assertThat(http.json(last, "/ready").get("ready").asBoolean()).isFalse();
        assertThat(http.get(last, "/health")).startsWith("503 ");
        assertThat(http.get(last, "/health?serializable=true")).startsWith("200 ");
        assertThat(http.get(last, "/livez")).isEqualTo("200 ok\n");
        assertThat(http.get(last, "/readyz"))
                .startsWith(
                        "503 [+]data_corruption ok\n[+]serializable_read ok\n[-]linearizable_read")
                .endsWith("\n[+]non_learner ok\n");
        assertThat(http.get(last, "/readyz/serializable_read")).isEqualTo("200 ok\n");
        assertThat(http.get(last, "/readyz/linearizable_read")).startsWith("503 [-]linearizable");
        assertThat(http.get(last, "/readyz?exclude=non_learner&exclude=linearizable_read&verbose"))
                .isEqualTo("200 [+]data_corruption ok\n[+]serializable_read ok\nok\n");
        assertThat(http.get(last, "/readyz/nothing")).startsWith("404 ");
    }

    @Test
    void hasExactlyEtcdsBodyWithoutDetails() {
        var server = members.alone(Map.of("internal.as_etcd", "true"));

        assertThat(http.get(server, "/health"))
                .isEqualTo("200 {\"health\":\"true\",\"reason\":\"\"}");
    }

    @Test
    void isUnhealthyBeforeItNoticesThatItIsCutOff() {
        var leader = members.leader(members.three());
        members.separate(leader);

        assertThat(http.get(leader, "/health"))
                .startsWith("503 {\"health\":\"false\",\"reason\":\"RANGE ERROR:");
    }

    private boolean isReady(SimulatedServer server) {
        return http.json(server, "/ready").get("ready").asBoolean();
    }

    @Test
    void addsTheRequestIdToEveryResponse() {
        var server = members.alone();

        var own = http.send(server, "GET", "/healthz", "", "x-request-id", "mine-7");
        var made = http.send(server, "GET", "/nothing", "");
        var unusable = http.send(server, "GET", "/healthz", "", "x-request-id", "a b");

        assertThat(own.headers().firstValue("x-request-id")).contains("mine-7");
        assertThat(UUID.fromString(made.headers().firstValue("x-request-id").orElseThrow()))
                .isNotNull();
        assertThat(unusable.headers().firstValue("x-request-id").orElseThrow()).hasSize(36);
    }

    @Test
    void supportsOptions() {
        var server = members.alone();

        var options = http.send(server, "OPTIONS", "/kv/a", "");
        var wrong = http.send(server, "DELETE", "/write", "");

        assertThat(options.statusCode()).isEqualTo(200);
        assertThat(options.headers().firstValue("allow")).contains("GET, POST, DELETE, HEAD");
        assertThat(wrong.statusCode()).isEqualTo(405);
        assertThat(wrong.headers().firstValue("allow")).contains("POST");
    }
}

package io.balsa.server.port.http;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.raft.model.Membership;
import io.balsa.server.VirtualHttpClient;
import io.balsa.server.VirtualMembers;
import io.balsa.simulator.cluster.SimulatedCluster;
import io.balsa.simulator.cluster.SimulatedServer;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/// Grows a cluster from one member to three through the compatibility routes.
class ClusterGrowthTest {
    @RegisterExtension final VirtualMembers members = new VirtualMembers();

    private final VirtualHttpClient http = members.http();

    @Test
    void growsThroughTheRoutesOfOpenraftInTheirOlderForm() {
        var servers = members.threeUnbootstrapped();
        var first = servers.getFirst();

        assertThat(http.post(first, "/init", "")).isEqualTo("200 {\"Ok\":null}");
        for (var id : List.of(2, 3)) {
            var body = "[%d,'%s']".formatted(id, servers.get(id - 1).config().node().advertised());
            var learner = http.postJson(first, "/add-learner", body).get("Ok");
            assertThat(learner.at("/membership/configs").toString()).isEqualTo("[[1]]");
            assertThat(learner.at("/membership/nodes").has("" + id)).isTrue();
        }
        var grown = http.postJson(first, "/change-membership", "[1,2,3]").get("Ok");

        assertThat(grown.at("/membership/configs").toString()).isEqualTo("[[1,2,3]]");
        servesEveryRequestOnEveryMember(servers);
        assertThat(
                        http.postJson(
                                        first,
                                        "/change-membership",
                                        "{'members':[1,2],'retain':true}")
                                .at("/Ok/membership/configs")
                                .toString())
                .isEqualTo("[[1,2]]");
        assertThat(first.state().membership().learners()).hasToString("[3]");
    }

    @Test
    void growsThroughTheRoutesOfOpenraftInTheirNewerForm() {
        var servers = members.threeUnbootstrapped();
        var first = servers.getFirst();
        var self =
                "[[1,{'raft_addr':'%s','data':'%s'}]]"
                        .formatted(first.config().node().advertised(), first.address());
        assertThat(http.post(first, "/init", self)).isEqualTo("200 {\"Ok\":null}");
        for (var id : List.of(2, 3)) {
            var other = servers.get(id - 1);
            var body =
                    "{'node_id':%d,'api_addr':'%s','raft_addr':'%s'}"
                            .formatted(id, other.address(), other.config().node().advertised());
            http.postJson(first, "/add-learner", body);
        }
        http.postJson(first, "/change-membership", "[1,2,3]");

        servesEveryRequestOnEveryMember(servers);
    }

    @Test
    void growsThroughTheRoutesOfTheFailoverScenario() {
        var servers = members.threeUnbootstrapped();
        var first = servers.getFirst();

        assertThat(http.post(first, "/admin/init", "{}")).isEqualTo("200 {\"Ok\":null}");
        for (var id : List.of(2, 3)) {
            var address = http.json(servers.get(id - 1), "/state").get("public_addr").asString();
            var body = "{'node_id':%d,'addr':'%s'}".formatted(id, address);
            for (var i = 0; i < 2; i++) {
                assertThat(http.post(first, "/admin/add-learner", body))
                        .isEqualTo("200 {\"Ok\":null}");
            }
        }
        assertThat(http.post(first, "/admin/change-membership", "{'voters':[1,2,3]}"))
                .isEqualTo("200 {\"Ok\":null}");

        for (var server : servers) {
            members.await(() -> voters(server).equals("[1, 2, 3]"));
            assertThat(http.json(server, "/state").get("voters").toString()).isEqualTo("[1,2,3]");
        }
        servesEveryRequestOnEveryMember(servers);
    }

    private static String voters(SimulatedServer server) {
        return server.state().committed().membership().voters().toString();
    }

    private void servesEveryRequestOnEveryMember(List<SimulatedServer> servers) {
        servers.forEach(members::awaitLeader);
        for (var writer : servers) {
            var key = "by-" + writer.state().member();
            assertThat(
                            http.post(
                                    writer,
                                    "/write",
                                    "{'Set':{'key':'%s','value':'1'}}".formatted(key)))
                    .startsWith("200 {\"Ok\":{\"log_id\":");
            assertThat(http.post(writer, "/kv/" + key + "-too", "2")).startsWith("200 ");
            for (var reader : servers) {
                for (var route :
                        List.of("/consistent_read", "/linearizable_read", "/follower_read")) {
                    assertThat(http.post(reader, route, "'%s'".formatted(key)))
                            .as(route + " on " + reader.state().member())
                            .startsWith("200 {\"Ok\":")
                            .contains("\"1\"");
                }
                assertThat(http.get(reader, "/kv/" + key + "-too"))
                        .isEqualTo("200 {\"value\":\"Mg==\"}");
            }
        }
    }

    /// A member that cannot reach the leader must not apply a write locally and report a success.
    @Test
    void appliesNoWriteOutsideTheLog() {
        var servers = members.three();
        servers.forEach(members::awaitLeader);
        var last = servers.getLast();
        servers.stream().limit(2).forEach(members::stop);

        assertThat(http.post(last, "/write", "{'Set':{'key':'lost','value':'1'}}"))
                .startsWith("200 {\"Err\":");
        assertThat(http.post(last, "/kv/lost", "1")).startsWith("50");
        assertThat(http.get(last, "/kv/lost?consistency=local")).startsWith("404 ");
        assertThat(http.post(last, "/read", "'lost'")).isEqualTo("200 {\"Ok\":\"\"}");
    }

    @Test
    void changesMembershipThroughAnyMember() {
        var servers = members.three();
        var leader = members.leader(servers);
        var other = servers.stream().filter(server -> server != leader).findFirst().orElseThrow();
        var voters = "[%s,%s]".formatted(leader.state().member(), other.state().member());

        assertThat(http.postJson(other, "/change-membership", voters).at("/Ok/membership/configs"))
                .hasToString("[" + voters + "]");
        assertThat(http.post(other, "/admin/change-membership", "{'voters':%s}".formatted(voters)))
                .isEqualTo("200 {\"Ok\":null}");
    }

    @Test
    void waitsForANewMemberThroughAnyOther() {
        var servers = members.three();
        var leader = members.leader(servers);
        var other = servers.stream().filter(server -> server != leader).findFirst().orElseThrow();
        var address = SimulatedCluster.peerAddress(4);
        var joined = members.start(VirtualMembers.joining(4, servers));

        var reply = http.postJson(other, "/add-learner", "[4,'%s']".formatted(address));

        assertThat(reply.at("/Ok/membership/nodes/4").isMissingNode()).isFalse();
        assertThat(joined.state().lastEntry().index()).isPositive();
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 2, 3, 4, 5, 6, 7, 8, 9})
    void initCanBeRepeatedWhereverThePowerHasFailed(int operations) {
        var first = members.threeUnbootstrapped().getFirst();
        members.advance(Duration.ofSeconds(1));
        first.disk().losePowerAfter(operations, first::crash);
        var _ =
                first.running()
                        .kernel()
                        .node()
                        .membership()
                        .bootstrap(
                                Membership.ofVoters(
                                        new TreeMap<>(
                                                Map.of(
                                                        first.id(),
                                                        first.config()
                                                                .node()
                                                                .advertised()
                                                                .toString()))));
        members.advance(Duration.ofSeconds(1));
        first.crash();
        first.start();
        members.advance(Duration.ofSeconds(1));

        http.post(first, "/init", "");

        members.awaitLeader(first);
    }
}

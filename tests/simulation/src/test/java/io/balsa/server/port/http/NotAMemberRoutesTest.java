package io.balsa.server.port.http;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.raft.model.MembershipStatus;
import io.balsa.server.VirtualHttpClient;
import io.balsa.server.VirtualMembers;
import io.balsa.simulator.cluster.SimulatedServer;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import java.time.Duration;
import java.util.List;
import java.util.Map;

/// Uninitialized and removed members reject requests immediately, because waiting does not help.
class NotAMemberRoutesTest {
    @RegisterExtension final VirtualMembers members = new VirtualMembers();

    private final VirtualHttpClient http = members.http();

    @Test
    void anUninitializedMemberExplainsHowToJoin() {
        var outsider =
                members.start(VirtualMembers.settings(1, 1, Map.of("cluster.bootstrap", "false")));

        rejectsRequestsThatNeedACluster(
                outsider, "this member is not part of a cluster yet: bootstrap one");
        assertRejected(
                http.get(outsider, "/kv/b?consistency=local"), "is not part of a cluster yet");
        assertThat(http.post(outsider, "/add-learner", "[2,'localhost:1']"))
                .contains("this member is not part of a cluster yet");
    }

    @Test
    void aRemovedMemberSendsItsClientsToTheOthersAndTakesNothing() {
        var servers = members.three();
        var leader = members.leader(servers);
        assertThat(http.post(leader, "/kv/a", "1")).startsWith("200 ");
        var removed = servers.stream().filter(server -> server != leader).findFirst().orElseThrow();
        assertThat(http.get(removed, "/kv/a")).startsWith("200 ");
        var stay =
                servers.stream()
                        .filter(server -> server != removed)
                        .map(server -> server.state().member().toString())
                        .toList();
        var voters = "[%s]".formatted(String.join(",", stay));
        assertThat(http.post(leader, "/change-membership", voters)).startsWith("200 ");
        members.await(() -> removed.state().membershipStatus() == MembershipStatus.REMOVED);

        var why = "this member was removed from its cluster: use";
        rejectsRequestsThatNeedACluster(removed, why);
        assertThat(http.get(removed, "/kv/b?consistency=local")).startsWith("404 ");

        assertThat(http.get(leader, "/kv/b")).startsWith("404 ");
    }

    private void rejectsRequestsThatNeedACluster(SimulatedServer server, String why) {
        var start = members.now();
        for (var round = 0; round < 3; round++) {
            assertRejected(http.post(server, "/kv/b", "1"), why);
            assertRejected(http.get(server, "/kv/a"), why);
        }
        for (var route : List.of("/write", "/linearizable_read")) {
            var body = route.equals("/write") ? "{'Set':{'key':'b','value':'1'}}" : "'a'";
            assertThat(http.post(server, route, body)).contains(why);
        }
        assertThat(http.get(server, "/ready"))
                .startsWith("200 {\"ready\":false")
                .contains("\"last_error\":\"" + why);

        assertThat(members.now().minus(start)).isLessThan(Duration.ofMillis(10));
    }

    private static void assertRejected(String reply, String why) {
        assertThat(reply).startsWith("503 ").contains(why).endsWith("\"may_have_happened\":false}");
    }
}

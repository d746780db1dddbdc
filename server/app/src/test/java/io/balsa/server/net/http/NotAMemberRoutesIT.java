package io.balsa.server.net.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertTimeoutPreemptively;

import io.balsa.raft.core.MembershipStatus;
import io.balsa.server.Server;
import io.balsa.server.TestHttpClient;
import io.balsa.server.TestMembers;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import java.time.Duration;
import java.util.HashMap;
import java.util.List;

/// Uninitialized and removed members reject requests immediately, because waiting does not help. If
/// each request waited for its timeout, these tests would take too long and fail.
class NotAMemberRoutesIT {
    private static final Duration FAR_LESS_THAN_WAITING_EACH_TIME = Duration.ofSeconds(45);

    @RegisterExtension final TestMembers members = new TestMembers();

    @RegisterExtension final TestHttpClient http = new TestHttpClient();

    @Test
    void anUninitializedMemberExplainsHowToJoin() throws Exception {
        var settings = new HashMap<>(TestMembers.settings(members.directory()));
        settings.put("cluster.bootstrap", "false");
        var outsider = members.start(settings);

        rejectsRequestsThatNeedACluster(
                outsider, "this member is not part of a cluster yet: bootstrap one");
        assertRejected(
                http.get(outsider, "/kv/b?consistency=local"), "is not part of a cluster yet");
        assertThat(http.post(outsider, "/add-learner", "[2,'localhost:1']"))
                .contains("this member is not part of a cluster yet");
    }

    @Test
    void aRemovedMemberSendsItsClientsToTheOthersAndTakesNothing() throws Exception {
        var servers = members.three();
        var leader = TestMembers.leader(servers);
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
        TestMembers.await(() -> removed.state().membershipStatus() == MembershipStatus.REMOVED);

        var why = "this member was removed from its cluster: use";
        rejectsRequestsThatNeedACluster(removed, why);
        assertThat(http.get(removed, "/kv/b?consistency=local")).startsWith("404 ");

        assertThat(http.get(leader, "/kv/b")).startsWith("404 ");
    }

    private void rejectsRequestsThatNeedACluster(Server server, String why) {
        assertTimeoutPreemptively(
                FAR_LESS_THAN_WAITING_EACH_TIME,
                () -> {
                    for (var round = 0; round < 3; round++) {
                        assertRejected(http.post(server, "/kv/b", "1"), why);
                        assertRejected(http.get(server, "/kv/a"), why);
                    }
                    for (var route : List.of("/write", "/linearizable_read")) {
                        var body =
                                route.equals("/write") ? "{'Set':{'key':'b','value':'1'}}" : "'a'";
                        assertThat(http.post(server, route, body)).contains(why);
                    }
                    assertThat(http.get(server, "/ready"))
                            .startsWith("200 {\"ready\":false")
                            .contains("\"last_error\":\"" + why);
                });
    }

    private static void assertRejected(String reply, String why) {
        assertThat(reply).startsWith("503 ").contains(why).endsWith("\"may_have_happened\":false}");
    }
}

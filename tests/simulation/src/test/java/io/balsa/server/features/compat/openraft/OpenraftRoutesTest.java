package io.balsa.server.features.compat.openraft;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.server.VirtualHttpClient;
import io.balsa.server.VirtualMembers;
import io.balsa.simulator.cluster.SimulatedServer;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import java.util.Map;

class OpenraftRoutesTest {
    @RegisterExtension final VirtualMembers members = new VirtualMembers();

    private final VirtualHttpClient http = members.http();

    private SimulatedServer server;

    @BeforeEach
    void startAMember() {
        server = members.alone(Map.of("limits.request_bytes_max", "1000"));
    }

    @Test
    void setsAValueAndReadsItInEachForm() {
        var written =
                http.postJson(server, "/write", "{'Set':{'key':'foo','value':'bar'}}").get("Ok");

        assertThat(written.get("data").get("value").asString()).isEqualTo("bar");
        var term = server.state().term();
        assertThat(written.get("log_id").toString())
                .isEqualTo(
                        "{\"leader_id\":{\"term\":%d,\"node_id\":1},\"index\":%d}"
                                .formatted(term, server.state().lastEntry().index()));
        assertThat(written.get("membership").isNull()).isTrue();
        var version = written.get("data").get("version").asLong();
        assertThat(http.post(server, "/read", "'foo'")).isEqualTo("200 {\"Ok\":\"bar\"}");
        assertThat(http.post(server, "/consistent_read", "'foo'"))
                .isEqualTo("200 {\"Ok\":\"bar\"}");
        for (var route : new String[] {"/linearizable_read", "/follower_read"}) {
            assertThat(http.post(server, route, "'foo'"))
                    .isEqualTo(
                            "200 {\"Ok\":{\"value\":{\"value\":\"bar\",\"version\":%d}}}"
                                    .formatted(version));
        }
    }

    @Test
    void readsAMissingKey() {
        assertThat(http.post(server, "/read", "'foo'")).isEqualTo("200 {\"Ok\":\"\"}");
        assertThat(http.post(server, "/consistent_read", "'foo'")).isEqualTo("200 {\"Ok\":\"\"}");
        assertThat(http.post(server, "/linearizable_read", "'foo'"))
                .isEqualTo("200 {\"Ok\":{\"value\":null}}");
    }

    @Test
    void comparesVersionsBeforeItSets() {
        var first =
                http.postJson(server, "/write", "{'Set':{'key':'a','value':'1'}}")
                        .at("/Ok/data/version")
                        .asLong();

        var second = http.postJson(server, "/write", compareAndSet(first, "2"));
        var stale = http.postJson(server, "/write", compareAndSet(first, "3"));

        assertThat(second.at("/Ok/data/value/value").asString()).isEqualTo("2");
        assertThat(second.at("/Ok/data/value/version").asLong()).isGreaterThan(first);
        assertThat(stale.at("/Ok/data").toString()).isEqualTo("{\"value\":null}");
        assertThat(http.post(server, "/read", "'a'")).isEqualTo("200 {\"Ok\":\"2\"}");
    }

    @Test
    void setsOnlyAMissingKeyWhenVersionZeroIsExpected() {
        assertThat(http.postJson(server, "/write", compareAndSet(7, "1")).at("/Ok/data/value"))
                .hasToString("null");
        assertThat(
                        http.postJson(server, "/write", compareAndSet(0, "1"))
                                .at("/Ok/data/value/value")
                                .asString())
                .isEqualTo("1");
    }

    private static String compareAndSet(long version, String value) {
        return "{'CompareAndSet':{'key':'a','expected_version':%d,'value':'%s'}}"
                .formatted(version, value);
    }

    @Test
    void rejectsMalformedRequestsInPlainText() {
        var reply = http.send(server, "POST", "/write", "{\"Set\":{\"key\":1}}");

        assertThat(reply.statusCode()).isEqualTo(400);
        assertThat(reply.headers().firstValue("content-type").orElseThrow())
                .startsWith("text/plain");
        assertThat(reply.body()).isEqualTo("the field \"key\" must be text");
        assertThat(http.post(server, "/write", "{")).startsWith("400 malformed JSON at line 1");
        assertThat(http.post(server, "/read", "foo")).startsWith("400 malformed JSON");
        assertThat(http.post(server, "/read", "{}")).startsWith("400 the body must be the key");
        assertThat(http.post(server, "/init", "'h:1'")).startsWith("400 the initial members must");
        assertThat(http.post(server, "/add-learner", "[2]")).startsWith("400 a learner must have");
        assertThat(http.post(server, "/change-membership", "['1']"))
                .startsWith("400 a member id must be a positive integer, not \"1\"");
    }

    @Test
    void reportsClusterRejectionsAsErrWithStatus200() {
        assertThat(
                        http.post(
                                server,
                                "/write",
                                "{'Set':{'key':'k','value':'%s'}}".formatted("v".repeat(1000))))
                .startsWith(
                        "200 {\"Err\":{\"TooLarge\":{\"message\":\"request is too large: it has")
                .endsWith("is 1000\",\"may_have_happened\":false}}}");
        assertThat(http.post(server, "/init", "[]"))
                .startsWith("200 {\"Err\":{\"AlreadyBootstrapped\"");
        assertThat(http.post(server, "/change-membership", "[1,9]"))
                .startsWith(
                        "200 {\"Err\":{\"UnknownMember\":{\"message\":\""
                                + "the cluster has no member 9");
        assertThat(http.post(server, "/change-membership", "[]"))
                .startsWith(
                        "200 {\"Err\":{\"ChangeRejected\":{\"message\":\"the change"
                                + " would leave no voters");
    }

    /// It could never be removed from the log.
    @Test
    void letsNoBrokenAddressIntoTheLog() {
        for (var address : new String[] {"nowhere", "h:0", "0.0.0.0:2380", "two words:1"}) {
            assertThat(http.post(server, "/add-learner", "[2,'%s']".formatted(address)))
                    .as(address)
                    .startsWith("400 invalid address for member 2: ");
        }
    }

    @Test
    void showsItsStateAsJson() {
        var metrics = http.json(server, "/metrics", "accept", "application/json").get("Ok");

        assertThat(metrics.get("id").asLong()).isEqualTo(1);
        assertThat(metrics.get("state").asString()).isEqualTo("Leader");
        assertThat(metrics.get("current_leader").asLong()).isEqualTo(1);
        assertThat(metrics.get("current_term").asLong()).isEqualTo(server.state().term());
        assertThat(metrics.at("/membership_config/membership/configs").toString())
                .isEqualTo("[[1]]");
        assertThat(metrics.at("/membership_config/membership/nodes/1/addr").isString()).isTrue();
        assertThat(metrics.get("last_applied").get("index").asLong()).isPositive();
        assertThat(http.json(server, "/admin/metrics").at("/Ok/state").asString())
                .isEqualTo("Leader");
        assertThat(http.get(server, "/metrics")).contains("raft_current_term");
    }
}

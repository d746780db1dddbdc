package io.balsa.server.api.gateway;

import static org.assertj.core.api.Assertions.assertThat;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.balsa.server.VirtualHttpClient;
import io.balsa.server.VirtualMembers;
import io.balsa.simulator.cluster.SimulatedServer;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import tools.jackson.databind.JsonNode;

import java.util.Base64;

class GatewayTest {
    @RegisterExtension final VirtualMembers members = new VirtualMembers();

    private final VirtualHttpClient http = members.http();

    @Test
    void putsAndGetsWithBase64AndNumbersAsText() {
        var server = members.alone();

        var put = postJson(server, "kv/put", "{'key':'Zm9v','value':'YmFy'}");
        var range = postJson(server, "kv/range", "{'key':'Zm9v'}");

        assertThat(put.at("/header/revision").stringValue()).isEqualTo("2");
        assertThat(range.at("/kvs").toString().replace('"', '\''))
                .isEqualTo(
                        "[{'key':'Zm9v','create_revision':'2','mod_revision':'2',"
                                + "'version':'1','value':'YmFy'}]");
        assertThat(range.at("/count").stringValue()).isEqualTo("1");
        assertThat(range.has("more")).as("default values are left out").isFalse();
    }

    @Test
    void balsasOwnMethodsFailWithTheirReason() {
        var server = members.alone();

        assertThat(http.post(server, "/v3/balsa.v1.AdminService/Init", "{}"))
                .startsWith("409 ")
                .endsWith("\"reason\":\"ALREADY_BOOTSTRAPPED\",\"may_have_happened\":false}");
        assertThat(http.post(server, "/v3/kv/put", "{}")).startsWith("400 ").endsWith(":3}");
    }

    @Test
    void takesEveryFormOfNamesNumbersEnumsAndBase64() {
        var server = members.alone();
        for (var key : new String[] {"a", "b", "c"}) {
            postJson(server, "kv/put", "{'key':'%s'}".formatted(base64(key)));
        }

        for (var form :
                new String[] {
                    "{'key':'YQ==','range_end':'ZA==','limit':1,'sort_order':'DESCEND'}",
                    "{'key':'YQ','rangeEnd':'ZA','limit':'1','sortOrder':2,'sort_target':0}",
                    "{'x':[{}],'key':'YQ==','range_end':'_w','limit':1,'sort_order':2,'y':null}"
                }) {
            var range = postJson(server, "kv/range", form);
            assertThat(range.at("/kvs/0/key").stringValue()).as(form).isEqualTo(base64("c"));
            assertThat(range.at("/more").booleanValue()).as(form).isTrue();
        }
        assertThat(postJson(server, "kv/range", "{'key':'YQ==','revision':null}").has("kvs"))
                .isTrue();
        assertThat(http.post(server, "/v3beta/kv/range", "{'key':'YQ=='}")).startsWith("200 ");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            value = {
                "{'key':'YQ=='                     | malformed JSON at line 1, column",
                "{key:'YQ=='}                      | malformed JSON at line 1, column 2",
                "{'key':'!!'}                      | line 1, column 8: /key must be",
                "{'key':5}                         | line 1, column 8: /key must be",
                "{'key':'YQ==','limit':'x'}        | line 1, column 23: /limit must be",
                "{'key':'YQ==','limit':1.5}        | line 1, column 23: /limit must be",
                "{'key':'YQ==','keys_only':1}      | line 1, column 27: /keys_only must be",
                "[]                                | line 1, column 1: the body must be",
            })
    void saysWhereARequestIsWrong(String body, String reason) {
        var reply = http.post(members.alone(), "/v3/kv/range", body);

        assertThat(reply).startsWith("400 ").endsWith(",\"code\":3}").contains(reason);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "{'key':'Yg==','key':'YQ=='}",
                "{'key':'YQ==','sort_order':'UP'}",
                "{'key':'YQ=='} {'key':'Yg=='} and more",
            })
    void isAsLenientAsEtcd(String body) {
        var server = members.alone();
        http.post(server, "/v3/kv/put", "{'key':'YQ=='}");

        assertThat(http.post(server, "/v3/kv/range", body)).contains("\"count\":\"1\"");
    }

    @Test
    void rejectsAMisspelledComparison() {
        var body = "{'compare':[{'key':'YQ==','target':'value'}]}";

        assertThat(http.post(members.alone(), "/v3/kv/txn", body))
                .contains("must be one of VERSION");
    }

    @Test
    void saysWhichOperationOfATransactionIsWrong() {
        var server = members.alone();
        var twice = "{'request_put':{'key':'YQ=='},'request_range':{'key':'YQ=='}}";

        assertThat(http.post(server, "/v3/kv/txn", "{'success':[{},{'request_put':{'lease':{}}}]}"))
                .startsWith("400 ")
                .contains("/success/1/request_put/lease must be");
        assertThat(http.post(server, "/v3/kv/txn", "{'success':[%s]}".formatted(twice)))
                .startsWith("400 ")
                .contains("request_put");
        assertThat(http.post(server, "/v3/kv/txn", "[".repeat(100_000))).startsWith("400 ");
        assertThat(http.post(server, "/v3/kv/txn", "{'success':[{}" + ",{}".repeat(200_000) + "]}"))
                .startsWith("400 ")
                .contains("200000");
    }

    @Test
    void reportsErrorsWithTheGrpcCodeAndItsHttpStatus() {
        var server = members.alone();

        var why = "etcdserver: mvcc: required revision is a future revision";
        assertThat(http.post(server, "/v3/kv/range", "{'key':'YQ==','revision':99}"))
                .isEqualTo("400 {\"error\":\"%s\",\"message\":\"%s\",\"code\":11}", why, why);
        assertThat(http.post(server, "/v3/lease/revoke", "{'ID':'7'}"))
                .startsWith("404 {\"error\":\"etcdserver: requested lease not found\"")
                .endsWith(",\"code\":5}");
        assertThat(http.post(server, "/v3/nothing", "{}"))
                .startsWith("404 ")
                .endsWith(",\"code\":5}");
        assertThat(http.post(server, "/v3/auth/enable", "{}"))
                .startsWith("400 ")
                .endsWith(",\"code\":9}");
    }

    @Test
    void hasTheSameSizeLimitAsGrpc() {
        var server = members.alone();
        var most = 1_572_864;

        assertThat(http.post(server, "/v3/kv/put", put(most - 200))).startsWith("200 ");
        assertThat(http.post(server, "/v3/kv/put", put(most + 1)))
                .startsWith("400 {\"error\":\"etcdserver: request is too large\"");
    }

    private static String put(int valueBytes) {
        var value = Base64.getEncoder().encodeToString(new byte[valueBytes]);
        return "{'key':'YQ==','value':'%s'}".formatted(value);
    }

    @Test
    void letsOnlyAdministratorsChangeMembers() {
        members.cluster().setAdminToken("a-token-of-some-length-0123456789");
        var server = members.alone();
        var update = "{\"ID\":\"1\",\"peerURLs\":[\"http://127.0.0.1:1\"]}";

        var rejected = http.post(server, "/v3/cluster/member/update", update);
        var admitted =
                http.send(
                        server,
                        "POST",
                        "/v3/cluster/member/update",
                        "{\"ID\":\"1\"}",
                        "authorization",
                        "Bearer a-token-of-some-length-0123456789");

        assertThat(rejected).startsWith("401 ").endsWith(",\"code\":16}");
        assertThat(admitted.body()).contains("member URLs are invalid");
        assertThat(postJson(server, "cluster/member/list", "{}").at("/members/0/ID").stringValue())
                .isEqualTo("1");
    }

    @Test
    void reportsANumericVersion() {
        var server = members.alone();

        var version = http.json(server, "/version");

        var number = postJson(server, "maintenance/status", "").get("version").stringValue();
        assertThat(number).matches("3\\.[0-9]+\\.[0-9]+");
        assertThat(version.get("etcdserver").stringValue()).isEqualTo(number);
        var minor = number.substring(0, number.lastIndexOf('.')) + ".0";
        assertThat(version.get("etcdcluster").stringValue()).isEqualTo(minor);
        assertThat(version.get("storage").stringValue()).isEqualTo(minor);
    }

    private JsonNode postJson(SimulatedServer server, String path, String body) {
        return http.postJson(server, "/v3/" + path, body);
    }

    private static String base64(String text) {
        return Base64.getEncoder().encodeToString(text.getBytes(UTF_8));
    }
}

package io.balsa.server.kernel.pipeline;

import static com.google.protobuf.ByteString.copyFromUtf8;

import static org.assertj.core.api.Assertions.assertThat;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.util.concurrent.CompletableFuture.completedFuture;

import com.auth0.jwt.JWT;
import com.auth0.jwt.algorithms.Algorithm;

import io.balsa.server.StreamReader;
import io.balsa.server.VirtualHttpClient;
import io.balsa.server.VirtualMembers;
import io.balsa.server.kernel.codec.Sha256;
import io.balsa.server.kernel.pipeline.Probe.Outcome;
import io.balsa.simulator.cluster.SimulatedServer;
import io.balsa.wire.etcd.WatchCreateRequest;
import io.balsa.wire.etcd.WatchGrpc;
import io.balsa.wire.etcd.WatchRequest;
import io.balsa.wire.etcd.WatchResponse;
import io.balsa.wire.v1.AdminServiceGrpc;
import io.balsa.wire.v1.RotateTokenKeyRequest;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

/// Regression tests for authentication bypasses.
class BypassTest {
    private static final String READ = "{'key':'c2VjcmV0'}";
    private static final String INVALID_TOKEN = "invalid auth token";

    @RegisterExtension final VirtualMembers members = new VirtualMembers();
    @RegisterExtension final VirtualMembers newCluster = new VirtualMembers(2);
    @RegisterExtension final VirtualMembers otherNewCluster = new VirtualMembers(3);

    private final VirtualHttpClient http = members.http();

    private static String forge(byte[] key, long revision) {
        return JWT.create()
                .withClaim("username", "root")
                .withClaim("revision", revision)
                .withExpiresAt(Instant.ofEpochSecond(4_000_000_000L))
                .sign(Algorithm.HMAC256(key));
    }

    private static Accounts restore(VirtualMembers cluster, byte[] backup) throws Exception {
        return new Accounts(cluster.http(), Backups.restore(cluster, backup));
    }

    @Test
    void aBackupDoesNotDetermineTheKeyThatSignsTokens() throws Exception {
        var origin = members.alone();
        var backup = new Accounts(http, origin).enable().backUp(members.channel(origin));
        var one = restore(newCluster, backup);
        var other = restore(otherNewCluster, backup);

        var token = one.token("root");
        other.token("root");

        assertThat(one.post(token, "/v3/kv/range", READ)).startsWith("200 ");
        assertThat(other.post(token, "/v3/kv/range", READ)).contains(INVALID_TOKEN);
    }

    @Test
    void theHashOfNothingSignsNoTokenAfterARestoreWithoutUsers() throws Exception {
        var origin = members.alone();
        http.postJson(origin, "/v3/auth/role/add", "{'name':'any'}");
        var restored = restore(newCluster, Backups.download(members.channel(origin))).enable();

        for (var revision = 0; revision < 12; revision++) {
            assertThat(
                            restored.post(
                                    forge(Sha256.digest().digest(), revision),
                                    "/v3/kv/range",
                                    READ))
                    .contains(INVALID_TOKEN);
        }
    }

    @Test
    void rotatingTheKeyInvalidatesAllTokens() {
        var server = members.alone();
        var accounts = new Accounts(http, server).enable();
        var before = accounts.token("root");

        var _ =
                AdminServiceGrpc.newBlockingStub(members.channel(server))
                        .withInterceptors(Accounts.sending(before))
                        .rotateTokenKey(RotateTokenKeyRequest.getDefaultInstance());

        assertThat(accounts.post(before, "/v3/kv/range", READ)).contains(INVALID_TOKEN);
        assertThat(accounts.post(accounts.token("root"), "/v3/kv/range", READ)).startsWith("200 ");
    }

    @Test
    void malformedTokensAreInvalid() {
        var accounts = new Accounts(http, members.alone()).enable();

        for (var token : List.of("bnVsbA.bnVsbA.", ".", "..", "a", "e30.e30.e30", "Bearer x")) {
            assertThat(accounts.post(token, "/v3/kv/range", READ)).startsWith("401 ");
        }
    }

    /// The requests wait at a member that has not replayed its log, and get their quorum while they
    /// do.
    @Test
    void requestsThatWaitForAQuorumAreDecidedWhenItIsThere() {
        var servers = members.three();
        var root = new Accounts(http, servers.getFirst()).enable().token("root");
        servers.forEach(members::stopWithoutTransfer);
        var first = servers.getFirst();
        first.start();

        var probe = new Probe(members, first);
        var anonymous =
                Stream.of(
                                "etcdserverpb.Maintenance/Snapshot",
                                "etcdserverpb.Cluster/MemberAdd",
                                "etcdserverpb.KV/Range")
                        .map(endpoint -> decided(probe, endpoint, ""))
                        .toList();
        var ofRoot = decided(probe, "etcdserverpb.KV/Range", root);
        members.advance(Duration.ofSeconds(1));
        assertThat(anonymous).noneMatch(CompletableFuture::isDone);

        servers.forEach(SimulatedServer::start);

        assertThat(anonymous)
                .allSatisfy(call -> assertThat(members.await(call)).isEqualTo(Outcome.DENIED));
        assertThat(members.await(ofRoot)).isEqualTo(Outcome.PASSED);
    }

    /// Retries a call until the member has a quorum.
    private static CompletableFuture<Outcome> decided(Probe probe, String endpoint, String token) {
        return probe.call(endpoint, token, "secret")
                .thenCompose(outcome ->
                        outcome == Outcome.UNAVAILABLE
                                ? decided(probe, endpoint, token)
                                : completedFuture(outcome));
    }

    @Test
    void aMemberThatMissedTheStartOfAuthenticationChangesNothingForAnonymousClients() {
        var servers = members.three();
        var leader = members.leader(servers);
        var behind = servers.get(servers.getFirst() == leader ? 1 : 0);
        var lease = http.postJson(behind, "/v3/lease/grant", "{'TTL':600}").get("ID").asString();
        members.separate(behind);
        new Accounts(http, leader).enable();

        var probe = new Probe(members, behind);
        var calls =
                Stream.of(
                                "etcdserverpb.Cluster/MemberAdd",
                                "etcdserverpb.KV/Put",
                                "etcdserverpb.Auth/UserList")
                        .map(endpoint -> decided(probe, endpoint, ""))
                        .toList();
        var renewal =
                probe.send("POST", "/v3/lease/keepalive", "{\"ID\":\"%s\"}".formatted(lease), "");
        members.advance(Duration.ofMillis(100));
        members.heal();

        assertThat(calls)
                .allSatisfy(call -> assertThat(members.await(call)).isEqualTo(Outcome.DENIED));
        assertThat(members.await(renewal).body()).doesNotContain("TTL");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void anOpenStreamLosesAccessOnceItsUserHasChanged(boolean isReplaced) {
        var server = members.alone();
        var accounts = new Accounts(http, server).enable();
        var root = accounts.token("root");
        var stream = new StreamReader<WatchRequest, WatchResponse>(members);
        var _ =
                WatchGrpc.newStub(members.channel(server))
                        .withInterceptors(Accounts.sending(accounts.token("ann")))
                        .watch(stream);
        var create =
                WatchRequest.newBuilder()
                        .setCreateRequest(
                                WatchCreateRequest.newBuilder().setKey(copyFromUtf8("own")))
                        .build();
        stream.send(create);
        assertThat(stream.next().getCanceled()).isFalse();

        if (isReplaced) {
            accounts.post(root, "/v3/auth/user/delete", "{'name':'ann'}");
            accounts.post(root, "/v3/auth/user/add", "{'name':'ann','password':'other'}");
            accounts.post(root, "/v3/auth/user/grant", "{'user':'ann','role':'some'}");
        } else {
            accounts.post(root, "/v3/auth/user/changepw", "{'name':'ann','password':'other'}");
        }

        stream.send(create);
        assertThat(stream.next().getCancelReason())
                .isEqualTo("rpc error: code = Unauthenticated desc = etcdserver: " + INVALID_TOKEN);
        assertThat(accounts.post(root, "/kv/own", "hidden")).startsWith("200 ");
        var ofOpenWatch = stream.next();
        assertThat(ofOpenWatch.getEventsList()).isEmpty();
        assertThat(ofOpenWatch.getCancelReason()).contains(INVALID_TOKEN);
    }

    @Test
    void rootRaisesAndClearsAnAlarm() {
        var accounts = new Accounts(http, members.alone()).enable();
        var root = accounts.token("root");
        var raise = "{'action':'ACTIVATE','alarm':'NOSPACE'}";
        assertThat(accounts.post(accounts.token("ann"), "/v3/maintenance/alarm", raise))
                .startsWith("403 ");

        assertThat(accounts.post(root, "/v3/maintenance/alarm", raise)).startsWith("200 ");
        assertThat(accounts.post(root, "/kv/a", "1")).contains("database space exceeded");

        assertThat(
                        accounts.post(
                                root,
                                "/v3/maintenance/alarm",
                                raise.replace("ACTIVATE", "DEACTIVATE")))
                .startsWith("200 ");
        assertThat(accounts.post(root, "/kv/a", "1")).startsWith("200 ");
    }

    @Test
    void aNameThatIsNotUnicodeIsRejected() {
        var server = members.alone();

        assertThat(http.post(server, "/v3/auth/role/add", "{'name':'a\\ud800'}"))
                .startsWith("400 ");
        for (var bytes : List.of("\u00ff", "\u00c0\u00af", "\u00ed\u00a0\u0080")) {
            var body = "{\"name\":\"a%s\"}".formatted(bytes).getBytes(ISO_8859_1);
            assertThat(http.post(server, "/v3/auth/role/add", body)).startsWith("400 ");
        }
        assertThat(http.postJson(server, "/v3/auth/role/list", "{}").has("roles")).isFalse();
    }

    @Test
    void plaintextIsServedOnlyUnderNamesThatAnAttackerCannotOwn() {
        var server = members.alone(Map.of("http.allowed_hosts", "etcd.example.com, *.Example.org"));

        for (var host :
                List.of(
                        "other.test:2379",
                        "127.0.0.1.other.test",
                        "localhost.other.test",
                        "notexample.org",
                        "svc.other.test")) {
            assertThat(callFromPage(server, "/state", host))
                    .startsWith("421 ")
                    .contains("http.allowed_hosts");
        }
        for (var host :
                List.of(
                        "[::1]:2379",
                        "balsa:2379",
                        "balsa.default.svc",
                        "balsa.default.svc.cluster.local.:2379",
                        "ETCD.example.com",
                        "a.example.org:80")) {
            assertThat(callFromPage(server, "/state", host)).startsWith("200 ");
            assertThat(callFromPage(server, "/console/main.js", host)).startsWith("200 ");
        }
        assertThat(http.get(server, "/healthz", "host", "other.test")).startsWith("200 ");
    }

    /// A browser sends its page's origin with every request but a `GET` or `HEAD`.
    @Test
    void programsMayUseAnyNameAtEtcdsPaths() {
        var server = members.alone();
        var host = "etcd.service.consul:2379";
        var range = "{'key':'YQ=='}";

        assertThat(http.post(server, "/v3/kv/range", range, "host", host)).startsWith("200 ");
        for (var path : List.of("/version", "/metrics", "/health")) {
            assertThat(http.get(server, path, "host", host)).startsWith("200 ");
        }
        for (var origin : List.of("http://" + host, "null")) {
            assertThat(http.post(server, "/v3/kv/range", range, "host", host, "origin", origin))
                    .startsWith("421 ");
        }
        for (var path : List.of("/state", "/kv/a", "/leases", "/audit")) {
            assertThat(http.get(server, path, "host", host)).startsWith("421 ");
        }
    }

    /// Calls the member from a page that was loaded from `host`.
    private String callFromPage(SimulatedServer server, String target, String host) {
        return http.get(server, target, "host", host, "origin", "http://" + host);
    }
}

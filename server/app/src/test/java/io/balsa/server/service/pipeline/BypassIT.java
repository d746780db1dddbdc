package io.balsa.server.service.pipeline;

import static com.google.protobuf.ByteString.copyFromUtf8;

import static org.assertj.core.api.Assertions.assertThat;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.util.concurrent.CompletableFuture.completedFuture;
import static java.util.concurrent.TimeUnit.MINUTES;

import com.auth0.jwt.JWT;
import com.auth0.jwt.algorithms.Algorithm;

import io.balsa.server.Server;
import io.balsa.server.TestCertificates;
import io.balsa.server.TestHttpClient;
import io.balsa.server.TestMembers;
import io.balsa.server.service.codec.Sha256;
import io.balsa.server.service.pipeline.Probe.Outcome;
import io.balsa.tls.Credentials;
import io.balsa.tls.TlsFiles;
import io.balsa.wire.etcd.MaintenanceGrpc;
import io.balsa.wire.etcd.SnapshotRequest;
import io.balsa.wire.etcd.WatchCreateRequest;
import io.balsa.wire.etcd.WatchGrpc;
import io.balsa.wire.etcd.WatchRequest;
import io.balsa.wire.etcd.WatchResponse;
import io.balsa.wire.v1.AdminServiceGrpc;
import io.balsa.wire.v1.RotateTokenKeyRequest;
import io.grpc.stub.StreamObserver;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.stream.Stream;

/// Regression tests for authentication bypasses.
class BypassIT {
    private static final String READ = "{'key':'c2VjcmV0'}";
    private static final String INVALID_TOKEN = "invalid auth token";

    @RegisterExtension final TestMembers members = new TestMembers();

    @RegisterExtension final TestHttpClient http = new TestHttpClient();

    private static String forge(byte[] key, long revision) {
        return JWT.create()
                .withClaim("username", "root")
                .withClaim("revision", revision)
                .withExpiresAt(Instant.ofEpochSecond(4_000_000_000L))
                .sign(Algorithm.HMAC256(key));
    }

    @Test
    void aBackupDoesNotDetermineTheKeyThatSignsTokens() throws Exception {
        var origin = members.alone();
        var backup =
                new Accounts(http, origin)
                        .enable()
                        .backUp(members.channel(origin), members.directory().resolve("backup.db"));
        var one = new Accounts(http, Accounts.restore(members, backup));
        var other = new Accounts(http, Accounts.restore(members, backup));

        var token = one.token("root");
        other.token("root");

        assertThat(one.post(token, "/v3/kv/range", READ)).startsWith("200 ");
        assertThat(other.post(token, "/v3/kv/range", READ)).contains(INVALID_TOKEN);
    }

    @Test
    void theHashOfNothingSignsNoTokenAfterARestoreWithoutUsers() throws Exception {
        var origin = members.alone();
        http.postJson(origin, "/v3/auth/role/add", "{'name':'any'}");
        var backup = members.directory().resolve("backup.db");
        try (var out = Files.newOutputStream(backup)) {
            var parts =
                    MaintenanceGrpc.newBlockingStub(members.channel(origin))
                            .snapshot(SnapshotRequest.getDefaultInstance());
            while (parts.hasNext()) {
                parts.next().getBlob().writeTo(out);
            }
        }
        var restored = new Accounts(http, Accounts.restore(members, backup)).enable();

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
    void rotatingTheKeyInvalidatesAllTokens() throws Exception {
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
    void malformedTokensAreInvalid() throws Exception {
        var accounts = new Accounts(http, members.alone()).enable();

        for (var token : List.of("bnVsbA.bnVsbA.", ".", "..", "a", "e30.e30.e30", "Bearer x")) {
            assertThat(accounts.post(token, "/v3/kv/range", READ)).startsWith("401 ");
        }
    }

    /// The requests wait at a member that has not replayed its log, and get their quorum while they
    /// do.
    @Test
    void requestsThatWaitForAQuorumAreDecidedWhenItIsThere() throws Exception {
        var settings = members.settingsOfThree();
        var servers = members.startAll(settings);
        var root = new Accounts(http, servers.getFirst()).enable().token("root");
        servers.forEach(Server::closeWithoutTransfer);
        var first = members.start(settings.getFirst());

        try (var probe = new Probe(first, members.channel(first))) {
            var anonymous =
                    Stream.of(
                                    "etcdserverpb.Maintenance/Snapshot",
                                    "etcdserverpb.Cluster/MemberAdd",
                                    "etcdserverpb.KV/Range")
                            .map(endpoint -> decided(probe, endpoint, ""))
                            .toList();
            var ofRoot = decided(probe, "etcdserverpb.KV/Range", root);
            members.start(settings.get(1));
            members.start(settings.get(2));

            assertThat(anonymous)
                    .allSatisfy(call -> assertThat(call.join()).isEqualTo(Outcome.DENIED));
            assertThat(ofRoot.join()).isEqualTo(Outcome.PASSED);
        }
    }

    /// Retries a call until the member has a quorum.
    private static CompletableFuture<Outcome> decided(Probe probe, String endpoint, String token) {
        return probe.call(endpoint, token, "secret")
                .thenCompose(outcome ->
                        outcome == Outcome.UNAVAILABLE
                                ? decided(probe, endpoint, token)
                                : completedFuture(outcome))
                .orTimeout(1, MINUTES);
    }

    @Test
    void aMemberThatMissedTheStartOfAuthenticationChangesNothingForAnonymousClients()
            throws Exception {
        var servers = members.three();
        var leader = TestMembers.leader(servers);
        var behind = servers.get(servers.getFirst() == leader ? 1 : 0);
        var lease = http.postJson(behind, "/v3/lease/grant", "{'TTL':600}").get("ID").asText();
        behind.separateFrom(behind.state().membership().members());
        new Accounts(http, leader).enable();

        try (var probe = new Probe(behind, members.channel(behind))) {
            var calls =
                    Stream.of(
                                    "etcdserverpb.Cluster/MemberAdd",
                                    "etcdserverpb.KV/Put",
                                    "etcdserverpb.Auth/UserList")
                            .map(endpoint -> decided(probe, endpoint, ""))
                            .toList();
            var renewal =
                    probe.send(
                            "POST", "/v3/lease/keepalive", "{\"ID\":\"%s\"}".formatted(lease), "");
            behind.separateFrom(Set.of());

            assertThat(calls).allSatisfy(call -> assertThat(call.join()).isEqualTo(Outcome.DENIED));
            assertThat(renewal.join().body()).doesNotContain("TTL");
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void anOpenStreamLosesAccessOnceItsUserHasChanged(boolean isReplaced) throws Exception {
        var server = members.alone();
        var accounts = new Accounts(http, server).enable();
        var root = accounts.token("root");
        var responses = new LinkedBlockingQueue<WatchResponse>();
        var stream =
                WatchGrpc.newStub(members.channel(server))
                        .withInterceptors(Accounts.sending(accounts.token("ann")))
                        .watch(into(responses));
        var create =
                WatchRequest.newBuilder()
                        .setCreateRequest(
                                WatchCreateRequest.newBuilder().setKey(copyFromUtf8("own")))
                        .build();
        stream.onNext(create);
        assertThat(responses.take().getCanceled()).isFalse();

        if (isReplaced) {
            accounts.post(root, "/v3/auth/user/delete", "{'name':'ann'}");
            accounts.post(root, "/v3/auth/user/add", "{'name':'ann','password':'other'}");
            accounts.post(root, "/v3/auth/user/grant", "{'user':'ann','role':'some'}");
        } else {
            accounts.post(root, "/v3/auth/user/changepw", "{'name':'ann','password':'other'}");
        }

        stream.onNext(create);
        assertThat(responses.take().getCancelReason()).contains(INVALID_TOKEN);
        assertThat(accounts.post(root, "/kv/own", "hidden")).startsWith("200 ");
        var ofOpenWatch = responses.take();
        assertThat(ofOpenWatch.getEventsList()).isEmpty();
        assertThat(ofOpenWatch.getCancelReason()).contains(INVALID_TOKEN);
    }

    private static StreamObserver<WatchResponse> into(Queue<WatchResponse> responses) {
        return new StreamObserver<>() {
            @Override
            public void onNext(WatchResponse response) {
                responses.add(response);
            }

            @Override
            public void onError(Throwable failure) {
                responses.add(
                        WatchResponse.newBuilder()
                                .setCanceled(true)
                                .setCancelReason("the stream has failed")
                                .build());
            }

            @Override
            public void onCompleted() {}
        };
    }

    @Test
    void withUsersAnAdminCertificateCountsOnlyAsItsUser() throws Exception {
        var directory = members.directory();
        var files = new TestCertificates(directory);
        var settings = new HashMap<>(files.settings("tls", "server"));
        settings.put("admin.client_cert_auth", "true");
        var server = members.alone(settings);
        for (var name : List.of("root", "ann", "unknown", "")) {
            files.settings("tls", name);
        }
        for (var step :
                List.of(
                        "user/add {'name':'root'}",
                        "user/add {'name':'ann'}",
                        "user/grant {'user':'root','role':'root'}",
                        "enable {}")) {
            var parts = step.split(" ", 2);
            assertThat(withCertificate(server, directory, "ann", "/v3/auth/" + parts[0], parts[1]))
                    .isEqualTo(200);
        }

        for (var path :
                List.of(
                        "/v3/cluster/member/remove",
                        "/admin/change-membership",
                        "/v3/auth/user/list",
                        "/v3/maintenance/hash")) {
            assertThat(withCertificate(server, directory, "ann", path, "{}")).isEqualTo(403);
            assertThat(withCertificate(server, directory, "unknown", path, "{}")).isEqualTo(403);
            assertThat(withCertificate(server, directory, "", path, "{}")).isIn(400, 401);
        }
        assertThat(withCertificate(server, directory, "", "/kv/secret", "x")).isEqualTo(401);
        assertThat(withCertificate(server, directory, "root", "/v3/auth/user/list", "{}"))
                .isEqualTo(200);
    }

    private static int withCertificate(
            Server server, Path directory, String name, String path, String body) throws Exception {
        var own =
                new TlsFiles.CertificateAndKey(
                        directory.resolve(name + ".pem"), directory.resolve(name + "-key.pem"));
        try (var credentials =
                        Credentials.open("a test", new TlsFiles(own, directory.resolve("ca.pem")));
                var client = HttpClient.newBuilder().sslContext(credentials.context()).build()) {
            var request =
                    HttpRequest.newBuilder(URI.create("https://" + server.clientAddress() + path))
                            .POST(HttpRequest.BodyPublishers.ofString(body.replace('\'', '"')));
            return client.send(request.build(), HttpResponse.BodyHandlers.discarding())
                    .statusCode();
        }
    }

    @Test
    void rootRaisesAndClearsAnAlarm() throws Exception {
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
    void aNameThatIsNotUnicodeIsRejected() throws Exception {
        var server = members.alone();

        assertThat(http.post(server, "/v3/auth/role/add", "{'name':'a\\ud800'}"))
                .startsWith("400 ");
        for (var bytes : List.of("\u00ff", "\u00c0\u00af", "\u00ed\u00a0\u0080")) {
            var body = "{\"name\":\"a%s\"}".formatted(bytes);
            var request =
                    "POST /v3/auth/role/add HTTP/1.0\r\nContent-Length: %d\r\n\r\n%s"
                            .formatted(body.length(), body);
            assertThat(exchange(server, request)).contains(" 400 ");
        }
        assertThat(http.postJson(server, "/v3/auth/role/list", "{}").has("roles")).isFalse();
    }

    @Test
    void plaintextIsServedOnlyUnderNamesThatAnAttackerCannotOwn() throws Exception {
        var server = members.alone(Map.of("http.allowed_hosts", "etcd.example.com, *.Example.org"));
        var get =
                "GET %s HTTP/1.1\r\nHost: %2$s\r\nOrigin: http://%2$s\r\nConnection: close\r\n\r\n";

        for (var host :
                List.of(
                        "other.test:2379",
                        "127.0.0.1.other.test",
                        "localhost.other.test",
                        "notexample.org",
                        "svc.other.test")) {
            assertThat(exchange(server, get.formatted("/state", host)))
                    .contains(" 421 ", "http.allowed_hosts");
        }
        for (var host :
                List.of(
                        "[::1]:2379",
                        "balsa:2379",
                        "balsa.default.svc",
                        "balsa.default.svc.cluster.local.:2379",
                        "ETCD.example.com",
                        "a.example.org:80")) {
            assertThat(exchange(server, get.formatted("/state", host))).contains(" 200 ");
            assertThat(exchange(server, get.formatted("/console/main.js", host))).contains(" 200 ");
        }
        assertThat(exchange(server, "GET /healthz HTTP/1.0\r\nHost: other.test\r\n\r\n"))
                .contains(" 200 ");
    }

    private static String exchange(Server server, String request) throws IOException {
        try (var socket =
                new Socket(InetAddress.getLoopbackAddress(), server.clientAddress().port())) {
            socket.setSoTimeout(60_000);
            socket.getOutputStream().write(request.getBytes(ISO_8859_1));
            return new String(socket.getInputStream().readAllBytes(), ISO_8859_1);
        }
    }
}

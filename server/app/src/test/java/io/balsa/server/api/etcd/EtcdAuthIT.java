package io.balsa.server.api.etcd;

import static com.google.protobuf.ByteString.copyFromUtf8;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.balsa.server.Server;
import io.balsa.server.TestMembers;
import io.balsa.wire.etcd.AuthGrpc;
import io.balsa.wire.etcd.AuthStatusRequest;
import io.balsa.wire.etcd.AuthUserAddRequest;
import io.balsa.wire.etcd.AuthUserChangePasswordRequest;
import io.balsa.wire.etcd.AuthenticateRequest;
import io.balsa.wire.etcd.CompactionRequest;
import io.balsa.wire.etcd.KVGrpc;
import io.balsa.wire.etcd.LeaseGrpc;
import io.balsa.wire.etcd.LeaseLeasesRequest;
import io.balsa.wire.etcd.LeaseTimeToLiveRequest;
import io.balsa.wire.etcd.MaintenanceGrpc;
import io.balsa.wire.etcd.PutRequest;
import io.balsa.wire.etcd.RangeRequest;
import io.balsa.wire.etcd.SnapshotRequest;
import io.balsa.wire.etcd.StatusRequest;
import io.balsa.wire.v1.IdempotencyKey;
import io.etcd.jetcd.Auth;
import io.etcd.jetcd.ByteSequence;
import io.etcd.jetcd.Client;
import io.etcd.jetcd.ClientBuilder;
import io.etcd.jetcd.auth.Permission;
import io.etcd.jetcd.options.PutOption;
import io.etcd.jetcd.watch.WatchResponse;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.stub.AbstractStub;
import io.grpc.stub.MetadataUtils;

import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;

/// Users, roles and permissions, as clients see them. `ann` may read and write keys from `a` to
/// `b`.
@Order(2) // Slow classes start first.
class EtcdAuthIT {
    private static final Metadata.Key<String> TOKEN =
            Metadata.Key.of("token", Metadata.ASCII_STRING_MARSHALLER);

    @RegisterExtension final TestMembers members = new TestMembers();

    private static void addUsers(Client client) throws Exception {
        var auth = client.getAuthClient();
        get(auth.userAdd(bytes("root"), bytes("secret")));
        get(auth.userGrantRole(bytes("root"), bytes("root")));
        get(auth.userAdd(bytes("ann"), bytes("word")));
        get(auth.roleAdd(bytes("some")));
        grant(auth, "a", "b");
        get(auth.userGrantRole(bytes("ann"), bytes("some")));
        get(auth.authEnable());
    }

    private static void grant(Auth auth, String from, String to) throws Exception {
        get(
                auth.roleGrantPermission(
                        bytes("some"), bytes(from), bytes(to), Permission.Type.READWRITE));
    }

    private static ClientBuilder builder(List<Server> servers) {
        var endpoints = servers.stream().map(server -> "http://" + server.clientAddress());
        return Client.builder().endpoints(endpoints.toArray(String[]::new));
    }

    private static Client client(List<Server> servers) {
        return builder(servers).build();
    }

    private static Client client(List<Server> servers, String user, String password) {
        return builder(servers).user(bytes(user)).password(bytes(password)).build();
    }

    /// Otherwise one user would get another's response, and their own write would be lost.
    @Test
    void sessionsWithTheSameNameAreSeparatePerUser() throws Exception {
        var server = members.alone();
        try (var client = client(List.of(server))) {
            addUsers(client);
        }
        var once =
                IdempotencyKey.newBuilder()
                        .setClientId(copyFromUtf8("s"))
                        .setSerial(1)
                        .setOpens(true);
        for (var who : Map.of("root", "secret", "ann", "word").entrySet()) {
            var header = new Metadata();
            header.put(
                    Metadata.Key.of("balsa-once-bin", Metadata.BINARY_BYTE_MARSHALLER),
                    once.build().toByteArray());
            var put = PutRequest.newBuilder().setKey(copyFromUtf8("a/" + who.getKey()));
            var reply =
                    as(
                                    server,
                                    who.getKey(),
                                    who.getValue(),
                                    KVGrpc.newBlockingStub(channel(server)))
                            .withInterceptors(MetadataUtils.newAttachHeadersInterceptor(header))
                            .put(put.setPrevKv(true).build());
            assertThat(reply.hasPrevKv()).isFalse();
        }
        try (var root = client(List.of(server), "root", "secret")) {
            assertThat(get(root.getKVClient().get(bytes("a/root"))).getKvs()).hasSize(1);
            assertThat(get(root.getKVClient().get(bytes("a/ann"))).getKvs()).hasSize(1);
        }
    }

    @Test
    void jetcdHasItsUsersPermissionsOnEveryMember() throws Exception {
        var servers = members.three();
        try (var client = client(servers)) {
            addUsers(client);
            assertThatThrownBy(() -> get(client.getKVClient().get(bytes("a"))))
                    .hasMessageContaining("user name is empty");
        }
        for (var server : servers) {
            try (var ann = client(List.of(server), "ann", "word");
                    var root = client(List.of(server), "root", "secret")) {
                get(ann.getKVClient().put(bytes("a/1"), bytes("x")));
                assertThat(get(ann.getKVClient().get(bytes("a/1"))).getKvs()).hasSize(1);
                assertThatThrownBy(() -> get(ann.getKVClient().put(bytes("b"), bytes("x"))))
                        .hasMessageContaining("permission denied");
                assertThatThrownBy(() -> get(ann.getAuthClient().userList()))
                        .hasMessageContaining("permission denied");
                get(root.getKVClient().put(bytes("b"), bytes("x")));
                assertThat(get(root.getAuthClient().userList()).getUsers())
                        .containsExactly("ann", "root");
            }
            try (var wrong = client(List.of(server), "ann", "guess")) {
                assertThatThrownBy(() -> get(wrong.getKVClient().get(bytes("a"))))
                        .hasMessageContaining("UNAUTHENTICATED");
            }
        }
    }

    /// Also while the member that changes the permission is another one.
    @Test
    void aWatchEndsWhenItsUserMayNotReadItsKeysAnyMore() throws Exception {
        var servers = members.three();
        try (var anonymous = client(servers)) {
            addUsers(anonymous);
        }
        try (var ann = client(servers.subList(0, 1), "ann", "word");
                var root = client(servers.subList(1, 2), "root", "secret")) {
            var shown = new LinkedBlockingQueue<WatchResponse>();
            var end = new CompletableFuture<Throwable>();
            ann.getWatchClient().watch(bytes("a"), shown::add, end::complete);
            assertThatThrownBy(
                            () -> {
                                var rejected = new CompletableFuture<WatchResponse>();
                                ann.getWatchClient()
                                        .watch(
                                                bytes("b"),
                                                rejected::complete,
                                                failure -> rejected.completeExceptionally(failure));
                                rejected.get(60, TimeUnit.SECONDS);
                            })
                    .hasMessageContaining("permission denied");
            TestMembers.await(() -> {
                put(root, "a", "x");
                return !shown.isEmpty();
            });

            get(root.getAuthClient().roleRevokePermission(bytes("some"), bytes("a"), bytes("b")));
            put(root, "a", "secret");

            assertThat(end.get(60, TimeUnit.SECONDS)).hasMessageContaining("permission denied");
            assertThat(shown)
                    .flatExtracting(WatchResponse::getEvents)
                    .allMatch(event -> event.getKeyValue().getValue().equals(bytes("x")));
        }
    }

    private static void put(Client client, String key, String value) {
        try {
            get(client.getKVClient().put(bytes(key), bytes(value)));
        } catch (Exception failure) {
            throw new AssertionError(failure);
        }
    }

    @Test
    void usersCannotSeeOrRevokeTheLeasesOfOthers() throws Exception {
        var server = members.alone();
        try (var anonymous = client(List.of(server))) {
            addUsers(anonymous);
        }
        try (var ann = client(List.of(server), "ann", "word");
                var root = client(List.of(server), "root", "secret")) {
            var lease = get(root.getLeaseClient().grant(100)).getID();
            var attached = PutOption.builder().withLeaseId(lease).build();
            get(root.getKVClient().put(bytes("hidden"), bytes("x"), attached));

            assertThatThrownBy(() -> get(ann.getLeaseClient().revoke(lease)))
                    .hasMessageContaining("permission denied");
            assertThatThrownBy(() -> get(ann.getLeaseClient().keepAliveOnce(lease)))
                    .hasMessageContaining("permission denied");
            assertThatThrownBy(() -> get(ann.getKVClient().put(bytes("a"), bytes("x"), attached)))
                    .hasMessageContaining("permission denied");
            var keys = LeaseTimeToLiveRequest.newBuilder().setID(lease).setKeys(true).build();
            var leases = as(server, "ann", "word", LeaseGrpc.newBlockingStub(channel(server)));
            assertThatThrownBy(() -> leases.leaseTimeToLive(keys))
                    .hasMessage("PERMISSION_DENIED: etcdserver: permission denied");
            // Otherwise a user could discover leases that have no keys yet, and revoke them.
            assertThatThrownBy(() -> leases.leaseLeases(LeaseLeasesRequest.getDefaultInstance()))
                    .hasMessage("PERMISSION_DENIED: etcdserver: permission denied");
        }
    }

    @Test
    void clusterWideOperationsRequireRoot() throws Exception {
        var server = members.alone();
        try (var anonymous = client(List.of(server))) {
            addUsers(anonymous);
        }
        var compaction = CompactionRequest.newBuilder().setRevision(1).build();
        var kv = KVGrpc.newBlockingStub(channel(server));
        var maintenance = MaintenanceGrpc.newBlockingStub(channel(server));

        assertThatThrownBy(() -> as(server, "ann", "word", kv).compact(compaction))
                .hasMessage("PERMISSION_DENIED: etcdserver: permission denied");
        assertThatThrownBy(() ->
                        as(server, "ann", "word", maintenance)
                                .snapshot(SnapshotRequest.getDefaultInstance())
                                .next())
                .hasMessage("PERMISSION_DENIED: etcdserver: permission denied");
        assertThatThrownBy(() -> maintenance.snapshot(SnapshotRequest.getDefaultInstance()).next())
                .hasMessage("INVALID_ARGUMENT: etcdserver: user name is empty");
        var auth = AuthGrpc.newBlockingStub(channel(server));
        assertThatThrownBy(() -> auth.userAdd(AuthUserAddRequest.getDefaultInstance()))
                .hasMessage("INVALID_ARGUMENT: etcdserver: user name is empty");
        assertThat(as(server, "root", "secret", kv).compact(compaction).hasHeader()).isTrue();
        assertThatThrownBy(() -> maintenance.status(StatusRequest.getDefaultInstance()))
                .hasMessage("INVALID_ARGUMENT: etcdserver: user name is empty");
        assertThat(
                        as(server, "ann", "word", maintenance)
                                .status(StatusRequest.getDefaultInstance())
                                .getLeader())
                .isPositive();
    }

    /// A password change invalidates existing tokens, and a wrong token is rejected.
    @Test
    void aPasswordChangeInvalidatesTokens() throws Exception {
        var server = members.alone();
        try (var anonymous = client(List.of(server))) {
            addUsers(anonymous);
        }
        var kv = KVGrpc.newBlockingStub(channel(server));
        var range = RangeRequest.newBuilder().setKey(copyFromUtf8("a")).build();
        var ann = as(server, "ann", "word", kv);
        assertThat(ann.range(range).getCount()).isZero();

        var _ =
                as(server, "root", "secret", AuthGrpc.newBlockingStub(channel(server)))
                        .userChangePassword(
                                AuthUserChangePasswordRequest.newBuilder()
                                        .setName("ann")
                                        .setPassword("other")
                                        .build());

        assertThatThrownBy(() -> ann.range(range))
                .hasMessage("UNAUTHENTICATED: etcdserver: invalid auth token");
        assertThatThrownBy(() -> with("guessed", kv).range(range))
                .hasMessage("UNAUTHENTICATED: etcdserver: invalid auth token");
        assertThat(as(server, "ann", "other", kv).range(range).getCount()).isZero();
    }

    @Test
    void theSameRulesHoldOverHttp() throws Exception {
        var server = members.alone();
        try (var anonymous = client(List.of(server))) {
            addUsers(anonymous);
        }
        var login = "{\"name\":\"ann\",\"password\":\"word\"}";
        var reply = post(server, "/v3/auth/authenticate", login, "");
        var token = reply.body().replaceAll(".*\"token\":\"([^\"]+)\".*", "$1");
        var inA = "{\"key\":\"YQ==\"}";
        var inB = "{\"key\":\"Yg==\"}";

        assertThat(post(server, "/v3/kv/range", inA, token).statusCode()).isEqualTo(200);
        assertThat(post(server, "/v3/kv/range", inB, token).statusCode()).isEqualTo(403);
        assertThat(post(server, "/v3/kv/range", inA, "").statusCode()).isEqualTo(400);
        assertThat(post(server, "/v3/kv/range", inA, "wrong").statusCode()).isEqualTo(401);
        assertThat(post(server, "/kv/b", "{\"value\":\"eA==\"}", token).statusCode())
                .isEqualTo(403);
        assertThat(post(server, "/kv/a", "{\"value\":\"eA==\"}", "Bearer " + token).statusCode())
                .isEqualTo(200);
    }

    private static HttpResponse<String> post(
            Server server, String path, String body, String authorization) throws Exception {
        var uri = URI.create("http://" + server.clientAddress() + path);
        var request = HttpRequest.newBuilder(uri).POST(HttpRequest.BodyPublishers.ofString(body));
        if (!authorization.isEmpty()) {
            request.header("authorization", authorization);
        }
        try (var http = HttpClient.newHttpClient()) {
            return http.send(request.build(), HttpResponse.BodyHandlers.ofString());
        }
    }

    @Test
    void enablingAuthenticationRequiresARootUser() throws Exception {
        var server = members.alone();
        try (var client = client(List.of(server))) {
            assertThatThrownBy(() -> get(client.getAuthClient().authEnable()))
                    .hasMessageContaining("root user does not exist");
            addUsers(client);
        }
        var status =
                AuthGrpc.newBlockingStub(channel(server))
                        .authStatus(AuthStatusRequest.getDefaultInstance());
        assertThat(status.getEnabled()).isTrue();
        try (var root = client(List.of(server), "root", "secret");
                var anonymous = client(List.of(server))) {
            get(root.getAuthClient().authDisable());
            get(anonymous.getKVClient().put(bytes("b"), bytes("x")));
        }
    }

    private ManagedChannel channel(Server server) {
        return members.channel(server);
    }

    /// The same stub for a user who has logged in.
    private <S extends AbstractStub<S>> S as(Server server, String user, String password, S stub) {
        var request = AuthenticateRequest.newBuilder().setName(user).setPassword(password).build();
        var token = AuthGrpc.newBlockingStub(channel(server)).authenticate(request).getToken();
        return with(token, stub);
    }

    private static <S extends AbstractStub<S>> S with(String token, S stub) {
        var headers = new Metadata();
        headers.put(TOKEN, token);
        return stub.withInterceptors(MetadataUtils.newAttachHeadersInterceptor(headers));
    }

    private static ByteSequence bytes(String text) {
        return ByteSequence.from(text, UTF_8);
    }

    private static <T> T get(CompletableFuture<T> future) throws Exception {
        return future.get(60, TimeUnit.SECONDS);
    }
}

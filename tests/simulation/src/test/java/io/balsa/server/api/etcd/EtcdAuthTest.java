package io.balsa.server.api.etcd;

import static com.google.protobuf.ByteString.copyFromUtf8;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.balsa.client.ClientOptions;
import io.balsa.client.KeyChanges;
import io.balsa.client.KeyRange;
import io.balsa.client.WatchQuery;
import io.balsa.server.StreamReader;
import io.balsa.server.VirtualHttpClient;
import io.balsa.server.VirtualMembers;
import io.balsa.simulator.cluster.SimulatedApiClient;
import io.balsa.simulator.cluster.SimulatedServer;
import io.balsa.wire.etcd.AuthDisableRequest;
import io.balsa.wire.etcd.AuthEnableRequest;
import io.balsa.wire.etcd.AuthGrpc;
import io.balsa.wire.etcd.AuthGrpc.AuthBlockingStub;
import io.balsa.wire.etcd.AuthRoleAddRequest;
import io.balsa.wire.etcd.AuthRoleGrantPermissionRequest;
import io.balsa.wire.etcd.AuthRoleRevokePermissionRequest;
import io.balsa.wire.etcd.AuthStatusRequest;
import io.balsa.wire.etcd.AuthUserAddRequest;
import io.balsa.wire.etcd.AuthUserChangePasswordRequest;
import io.balsa.wire.etcd.AuthUserGrantRoleRequest;
import io.balsa.wire.etcd.AuthUserListRequest;
import io.balsa.wire.etcd.AuthenticateRequest;
import io.balsa.wire.etcd.CompactionRequest;
import io.balsa.wire.etcd.KVGrpc;
import io.balsa.wire.etcd.KVGrpc.KVBlockingStub;
import io.balsa.wire.etcd.LeaseGrantRequest;
import io.balsa.wire.etcd.LeaseGrpc;
import io.balsa.wire.etcd.LeaseKeepAliveRequest;
import io.balsa.wire.etcd.LeaseKeepAliveResponse;
import io.balsa.wire.etcd.LeaseLeasesRequest;
import io.balsa.wire.etcd.LeaseRevokeRequest;
import io.balsa.wire.etcd.LeaseTimeToLiveRequest;
import io.balsa.wire.etcd.MaintenanceGrpc;
import io.balsa.wire.etcd.Permission;
import io.balsa.wire.etcd.PutRequest;
import io.balsa.wire.etcd.RangeRequest;
import io.balsa.wire.etcd.SnapshotRequest;
import io.balsa.wire.etcd.StatusRequest;
import io.balsa.wire.etcd.WatchCreateRequest;
import io.balsa.wire.etcd.WatchGrpc;
import io.balsa.wire.v1.IdempotencyKey;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.stub.AbstractStub;
import io.grpc.stub.MetadataUtils;

import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Map;

/// Users, roles and permissions, as clients see them. `ann` may read and write keys from `a` to
/// `b`.
class EtcdAuthTest {
    private static final String DENIED = "PERMISSION_DENIED: etcdserver: permission denied";

    @RegisterExtension final VirtualMembers members = new VirtualMembers();

    private final VirtualHttpClient http = members.http();

    private void addUsers(SimulatedServer server) {
        var auth = auth(server);
        addUser(auth, "root", "secret");
        grantRole(auth, "root", "root");
        addUser(auth, "ann", "word");
        auth.roleAdd(AuthRoleAddRequest.newBuilder().setName("some").build());
        var permission =
                Permission.newBuilder()
                        .setPermType(Permission.Type.READWRITE)
                        .setKey(copyFromUtf8("a"))
                        .setRangeEnd(copyFromUtf8("b"));
        auth.roleGrantPermission(
                AuthRoleGrantPermissionRequest.newBuilder()
                        .setName("some")
                        .setPerm(permission)
                        .build());
        grantRole(auth, "ann", "some");
        auth.authEnable(AuthEnableRequest.getDefaultInstance());
    }

    private static void addUser(AuthBlockingStub auth, String name, String password) {
        auth.userAdd(AuthUserAddRequest.newBuilder().setName(name).setPassword(password).build());
    }

    private static void grantRole(AuthBlockingStub auth, String user, String role) {
        auth.userGrantRole(
                AuthUserGrantRoleRequest.newBuilder().setUser(user).setRole(role).build());
    }

    @Test
    void aUserCannotFillTheQuotaWithLeases() {
        var server = members.alone(Map.of("limits.index_bytes_max", "280000"));
        addUsers(server);
        var leases = asAnn(server, LeaseGrpc.newBlockingStub(channel(server)));
        var grant = LeaseGrantRequest.newBuilder().setTTL(600).build();

        for (var i = 0; i < 300; i++) {
            var _ = leases.leaseGrant(grant);
        }

        assertThatThrownBy(() -> leases.leaseGrant(grant))
                .hasMessageStartingWith("RESOURCE_EXHAUSTED");
        var _ = asAnn(server, kv(server)).put(put("a", "1").build());
    }

    /// Otherwise one user would get another's response, and their own write would be lost.
    @Test
    void sessionsWithTheSameNameAreSeparatePerUser() {
        var server = members.alone();
        addUsers(server);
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
                    as(server, who.getKey(), who.getValue(), kv(server))
                            .withInterceptors(MetadataUtils.newAttachHeadersInterceptor(header))
                            .put(put.setPrevKv(true).build());
            assertThat(reply.hasPrevKv()).isFalse();
        }
        var root = asRoot(server, kv(server));
        assertThat(root.range(range("a/root")).getKvsList()).hasSize(1);
        assertThat(root.range(range("a/ann")).getKvsList()).hasSize(1);
    }

    @Test
    void aJavaClientWithALoginKeepsWatchingWhenAuthenticationIsEnabled() {
        var server = members.alone();
        var options =
                ClientOptions.of(server.address())
                        .withLogin(new ClientOptions.Login("ann", "word"));
        var keys = members.client().javaClient(options).asyncKeys();
        var seen = new ArrayList<KeyChanges.Change>();
        var watch =
                keys.watch(
                        WatchQuery.of(KeyRange.of("a")).from(1),
                        next -> seen.addAll(next.changes()));
        members.await(keys.put("a", "before"));
        members.await(() -> seen.size() == 1);

        addUsers(server);
        members.await(keys.put("a", "after"));
        members.await(() -> seen.size() == 2 || watch.end().isDone());

        assertThat(seen).map(change -> change.current().text()).containsExactly("before", "after");
    }

    @Test
    void usersHaveTheirPermissionsOnEveryMember() {
        var servers = members.three();
        addUsers(servers.getFirst());
        var list = AuthUserListRequest.getDefaultInstance();

        for (var server : servers) {
            assertThatThrownBy(() -> kv(server).range(range("a")))
                    .hasMessageContaining("user name is empty");

            var ann = asAnn(server, kv(server));
            ann.put(put("a/1", "x").build());
            assertThat(ann.range(range("a/1")).getKvsList()).hasSize(1);
            assertDenied(() -> ann.put(put("b", "x").build()));
            assertDenied(() -> asAnn(server, auth(server)).userList(list));

            asRoot(server, kv(server)).put(put("b", "x").build());
            assertThat(asRoot(server, auth(server)).userList(list).getUsersList())
                    .containsExactly("ann", "root");

            assertThatThrownBy(() -> as(server, "ann", "guess", kv(server)))
                    .hasMessageContaining("invalid user ID or password");
        }
    }

    /// Also while the member that changes the permission is another one.
    @Test
    void aWatchEndsWhenItsUserMayNotReadItsKeysAnyMore() {
        var servers = members.three();
        var watched = servers.getFirst();
        var other = servers.get(1);
        addUsers(other);
        var ann = WatchClient.open(members, asAnn(watched, WatchGrpc.newStub(channel(watched))));
        var root = asRoot(other, kv(other));
        var denied = "rpc error: code = PermissionDenied desc = etcdserver: permission denied";
        assertThat(ann.create(watch("a")).getCanceled()).isFalse();
        assertThat(ann.create(watch("b")).getCancelReason()).isEqualTo(denied);
        root.put(put("a", "x").build());
        assertThat(ann.next().getEvents(0).getKv().getValue()).isEqualTo(copyFromUtf8("x"));

        asRoot(other, auth(other))
                .roleRevokePermission(
                        AuthRoleRevokePermissionRequest.newBuilder()
                                .setRole("some")
                                .setKey(copyFromUtf8("a"))
                                .setRangeEnd(copyFromUtf8("b"))
                                .build());
        root.put(put("a", "secret").build());

        var end = ann.next();
        assertThat(end.getCanceled()).isTrue();
        assertThat(end.getCancelReason()).isEqualTo(denied);
        assertThat(end.getEventsList()).isEmpty();
        assertThat(ann.isSilentFor(Duration.ofSeconds(10))).isTrue();
    }

    @Test
    void usersCannotSeeOrRevokeTheLeasesOfOthers() {
        var server = members.alone();
        addUsers(server);
        var leases = LeaseGrpc.newBlockingStub(channel(server));
        var grant = LeaseGrantRequest.newBuilder().setTTL(100).build();
        var lease = asRoot(server, leases).leaseGrant(grant).getID();
        asRoot(server, kv(server)).put(put("hidden", "x").setLease(lease).build());
        var ann = asAnn(server, leases);

        assertDenied(() -> ann.leaseRevoke(LeaseRevokeRequest.newBuilder().setID(lease).build()));
        assertDenied(() -> asAnn(server, kv(server)).put(put("a", "x").setLease(lease).build()));
        var keys = LeaseTimeToLiveRequest.newBuilder().setID(lease).setKeys(true).build();
        assertDenied(() -> ann.leaseTimeToLive(keys));
        // Otherwise a user could discover leases that have no keys yet, and revoke them.
        assertDenied(() -> ann.leaseLeases(LeaseLeasesRequest.getDefaultInstance()));

        var keepAlives = new StreamReader<LeaseKeepAliveRequest, LeaseKeepAliveResponse>(members);
        var _ = asAnn(server, LeaseGrpc.newStub(channel(server))).leaseKeepAlive(keepAlives);
        keepAlives.send(LeaseKeepAliveRequest.newBuilder().setID(lease).build());
        assertThat(keepAlives.end().asException()).hasMessage(DENIED);
    }

    @Test
    void clusterWideOperationsRequireRoot() {
        var server = members.alone();
        addUsers(server);
        var compaction = CompactionRequest.newBuilder().setRevision(1).build();
        var kv = kv(server);
        var maintenance = MaintenanceGrpc.newBlockingStub(channel(server));

        assertThatThrownBy(() -> asAnn(server, kv).compact(compaction)).hasMessage(DENIED);
        assertThatThrownBy(() ->
                        asAnn(server, maintenance)
                                .snapshot(SnapshotRequest.getDefaultInstance())
                                .next())
                .hasMessage(DENIED);
        assertThatThrownBy(() -> maintenance.snapshot(SnapshotRequest.getDefaultInstance()).next())
                .hasMessage("INVALID_ARGUMENT: etcdserver: user name is empty");
        var auth = auth(server);
        assertThatThrownBy(() -> auth.userAdd(AuthUserAddRequest.getDefaultInstance()))
                .hasMessage("INVALID_ARGUMENT: etcdserver: user name is empty");
        assertThat(asRoot(server, kv).compact(compaction).hasHeader()).isTrue();
        assertThatThrownBy(() -> maintenance.status(StatusRequest.getDefaultInstance()))
                .hasMessage("INVALID_ARGUMENT: etcdserver: user name is empty");
        assertThat(
                        asAnn(server, maintenance)
                                .status(StatusRequest.getDefaultInstance())
                                .getLeader())
                .isPositive();
    }

    /// A password change invalidates existing tokens, and a wrong token is rejected. As in etcd. A
    /// request whose field is misspelt must not open the account.
    @Test
    void aChangeWithoutAPasswordLeavesTheUserWithoutOne() {
        var server = members.alone();
        addUsers(server);

        var change = AuthUserChangePasswordRequest.newBuilder().setName("ann").build();
        var _ = asRoot(server, auth(server)).userChangePassword(change);

        assertThatThrownBy(() -> as(server, "ann", "", kv(server)))
                .hasMessageStartingWith("INVALID_ARGUMENT: etcdserver: authentication failed");
    }

    @Test
    void aPasswordChangeInvalidatesTokens() {
        var server = members.alone();
        addUsers(server);
        var kv = kv(server);
        var range = range("a");
        var ann = asAnn(server, kv);
        assertThat(ann.range(range).getCount()).isZero();

        var _ =
                asRoot(server, auth(server))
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
    void theSameRulesHoldOverHttp() {
        var server = members.alone();
        addUsers(server);
        var login = "{\"name\":\"ann\",\"password\":\"word\"}";
        var token =
                http.postJson(server, "/v3/auth/authenticate", login).get("token").stringValue();
        var inA = "{\"key\":\"YQ==\"}";
        var inB = "{\"key\":\"Yg==\"}";

        assertThat(post(server, "/v3/kv/range", inA, token)).isEqualTo(200);
        assertThat(post(server, "/v3/kv/range", inB, token)).isEqualTo(403);
        assertThat(post(server, "/v3/kv/range", inA, "")).isEqualTo(400);
        assertThat(post(server, "/v3/kv/range", inA, "wrong")).isEqualTo(401);
        assertThat(post(server, "/kv/b", "{\"value\":\"eA==\"}", token)).isEqualTo(403);
        assertThat(post(server, "/kv/a", "{\"value\":\"eA==\"}", "Bearer " + token)).isEqualTo(200);
    }

    @Test
    void enablingAuthenticationRequiresARootUser() {
        var server = members.alone();
        var auth = auth(server);
        assertThatThrownBy(() -> auth.authEnable(AuthEnableRequest.getDefaultInstance()))
                .hasMessageContaining("root user does not exist");

        addUsers(server);
        assertThat(auth.authStatus(AuthStatusRequest.getDefaultInstance()).getEnabled()).isTrue();

        asRoot(server, auth).authDisable(AuthDisableRequest.getDefaultInstance());
        assertThat(kv(server).put(put("b", "x").build()).hasHeader()).isTrue();
    }

    private int post(SimulatedServer server, String path, String body, String authorization) {
        var headers =
                authorization.isEmpty()
                        ? new String[0]
                        : new String[] {"authorization", authorization};
        return http.send(server, "POST", path, body, headers).statusCode();
    }

    private static void assertDenied(ThrowingCallable call) {
        assertThatThrownBy(call).hasMessage(DENIED);
    }

    private static PutRequest.Builder put(String key, String value) {
        return PutRequest.newBuilder().setKey(copyFromUtf8(key)).setValue(copyFromUtf8(value));
    }

    private static RangeRequest range(String key) {
        return RangeRequest.newBuilder().setKey(copyFromUtf8(key)).build();
    }

    private static WatchCreateRequest.Builder watch(String key) {
        return WatchCreateRequest.newBuilder().setKey(copyFromUtf8(key));
    }

    private KVBlockingStub kv(SimulatedServer server) {
        return KVGrpc.newBlockingStub(channel(server));
    }

    private AuthBlockingStub auth(SimulatedServer server) {
        return AuthGrpc.newBlockingStub(channel(server));
    }

    private ManagedChannel channel(SimulatedServer server) {
        return members.channel(server);
    }

    private <S extends AbstractStub<S>> S asAnn(SimulatedServer server, S stub) {
        return as(server, "ann", "word", stub);
    }

    private <S extends AbstractStub<S>> S asRoot(SimulatedServer server, S stub) {
        return as(server, "root", "secret", stub);
    }

    /// The same stub for a user who has logged in.
    private <S extends AbstractStub<S>> S as(
            SimulatedServer server, String user, String password, S stub) {
        var request = AuthenticateRequest.newBuilder().setName(user).setPassword(password).build();
        var response = auth(server).authenticate(request);
        assertThat(response.getHeader().getRevision()).isPositive();
        var token = response.getToken();
        return with(token, stub);
    }

    private static <S extends AbstractStub<S>> S with(String token, S stub) {
        var headers = SimulatedApiClient.headers(token);
        return stub.withInterceptors(MetadataUtils.newAttachHeadersInterceptor(headers));
    }
}

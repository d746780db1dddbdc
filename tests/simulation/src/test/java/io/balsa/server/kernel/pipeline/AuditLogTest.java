package io.balsa.server.kernel.pipeline;

import static com.google.protobuf.ByteString.copyFromUtf8;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import static java.nio.charset.StandardCharsets.UTF_8;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;

import io.balsa.server.StreamReader;
import io.balsa.server.VirtualHttpClient;
import io.balsa.server.VirtualMembers;
import io.balsa.simulator.cluster.SimulatedServer;
import io.balsa.wire.etcd.AuthEnableRequest;
import io.balsa.wire.etcd.AuthGrpc;
import io.balsa.wire.etcd.AuthUserAddRequest;
import io.balsa.wire.etcd.AuthUserGrantRoleRequest;
import io.balsa.wire.etcd.AuthenticateRequest;
import io.balsa.wire.etcd.KVGrpc;
import io.balsa.wire.etcd.PutRequest;
import io.balsa.wire.etcd.RangeRequest;
import io.balsa.wire.etcd.WatchCreateRequest;
import io.balsa.wire.etcd.WatchGrpc;
import io.balsa.wire.etcd.WatchRequest;
import io.balsa.wire.etcd.WatchResponse;
import io.balsa.wire.v1.ExecuteRequest;
import io.balsa.wire.v1.History;
import io.balsa.wire.v1.KVServiceGrpc;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.parallel.Isolated;
import org.slf4j.LoggerFactory;

import java.util.Base64;
import java.util.List;

@Isolated("all members of a process write to one audit log")
class AuditLogTest {
    private static final String CLIENT = " at 10\\.1\\.0\\.2:\\d+: ";

    @RegisterExtension final VirtualMembers members = new VirtualMembers();

    private final VirtualHttpClient http = members.http();

    private final Logger logger = (Logger) LoggerFactory.getLogger("audit");
    private final ListAppender<ILoggingEvent> lines = new ListAppender<>();

    @BeforeEach
    void listen() {
        lines.start();
        logger.addAppender(lines);
        logger.setLevel(Level.INFO);
    }

    @AfterEach
    void stop() {
        logger.setLevel(Level.OFF);
        logger.detachAppender(lines);
    }

    private List<String> lines() {
        return List.copyOf(lines.list).stream().map(ILoggingEvent::getFormattedMessage).toList();
    }

    private void put(SimulatedServer server, String key) {
        var request = PutRequest.newBuilder().setKey(copyFromUtf8(key));
        var _ =
                KVGrpc.newBlockingStub(members.channel(server))
                        .put(request.setValue(copyFromUtf8("hidden")).build());
    }

    @Test
    void reportsWhoChangedWhatOverEveryProtocol() {
        var server = members.alone();

        put(server, "grpc");
        http.post(server, "/kv/http", "hidden");
        http.post(server, "/v3/kv/put", "{'key':'anNvbg==','value':'aGlkZGVu'}");
        get(server, "grpc");

        assertThat(lines())
                .anyMatch(line -> line.matches("anonymous" + CLIENT + "put \"grpc\": allowed"))
                .anyMatch(line -> line.matches("anonymous" + CLIENT + "put \"http\": allowed"))
                .anyMatch(line -> line.matches("anonymous" + CLIENT + "put \"json\": allowed"))
                .noneMatch(line -> line.contains("get \"grpc\""))
                .noneMatch(line -> line.contains("hidden"));

        logger.setLevel(Level.DEBUG);
        get(server, "grpc");
        var history = History.newBuilder().setKey(copyFromUtf8("http"));
        var _ =
                KVServiceGrpc.newBlockingStub(members.channel(server))
                        .execute(ExecuteRequest.newBuilder().setHistory(history).build());

        assertThat(lines())
                .anyMatch(line -> line.matches("anonymous" + CLIENT + "get \"grpc\": allowed"))
                .anyMatch(line -> line.matches("anonymous" + CLIENT + "get \"http\": allowed"));
    }

    @Test
    void namesEveryWriteOfATransactionAndEveryWayToReadInBulk() {
        var server = members.alone();
        var longKey = Base64.getEncoder().encodeToString("k".repeat(400).getBytes(UTF_8));
        var gets = "{'requestRange':{'key':'%s'}},".formatted(longKey).repeat(100);

        http.postJson(
                server,
                "/v3/kv/txn",
                "{'success':[%s{'requestDeleteRange':{'key':'dmljdGlt'}}]}".formatted(gets));
        http.post(server, "/v3/maintenance/snapshot", "{}");
        http.post(server, "/kv/write", "{'key':'a','value':hidden}");
        logger.setLevel(Level.DEBUG);
        http.json(server, "/state");
        http.postJson(server, "/storage/search", "{'prefix':'YQ=='}");

        assertThat(lines())
                .anyMatch(line ->
                        line.matches(
                                "anonymous"
                                        + CLIENT
                                        + "transaction \\{delete \"victim\", .*"
                                        + " and 92 more.*: allowed"))
                .anyMatch(line -> line.matches("anonymous" + CLIENT + "download a backup: allowed"))
                .anyMatch(line ->
                        line.matches(
                                "anonymous" + CLIENT + "POST /kv/write: rejected: invalid request"))
                .anyMatch(line -> line.matches("anonymous" + CLIENT + "GET /state: allowed"))
                .anyMatch(line ->
                        line.matches("anonymous" + CLIENT + "search \\[\"a\", \"b\"\\): allowed"))
                .noneMatch(line -> line.contains("hidden"));
    }

    @Test
    void isReadableOverHttpForAdministrators() {
        var server = members.alone();
        put(server, "seen");

        var response = http.json(server, "/audit");

        assertThat(response.get("enabled").asBoolean()).isTrue();
        assertThat(response.get("lines").findValuesAsString("text"))
                .anyMatch(line -> line.matches("anonymous" + CLIENT + "put \"seen\": allowed"));
    }

    private void get(SimulatedServer server, String key) {
        var request = RangeRequest.newBuilder().setKey(copyFromUtf8(key)).build();
        var _ = KVGrpc.newBlockingStub(members.channel(server)).range(request);
    }

    /// The first response to a watch.
    private WatchResponse watch(SimulatedServer server, String key) {
        try (var stream = new StreamReader<WatchRequest, WatchResponse>(members)) {
            var _ = WatchGrpc.newStub(members.channel(server)).watch(stream);
            var create = WatchCreateRequest.newBuilder().setKey(copyFromUtf8(key));
            stream.send(WatchRequest.newBuilder().setCreateRequest(create).build());
            return stream.next();
        }
    }

    @Test
    void reportsWhatWasRejectedAndWhoLoggedIn() {
        var server = members.alone();
        var auth = AuthGrpc.newBlockingStub(members.channel(server));
        var root = AuthUserAddRequest.newBuilder().setName("root").setPassword("hidden").build();
        var _ = auth.userAdd(root);
        var role = AuthUserGrantRoleRequest.newBuilder().setUser("root").setRole("root").build();
        var _ = auth.userGrantRole(role);
        var _ = auth.authEnable(AuthEnableRequest.getDefaultInstance());
        var login = AuthenticateRequest.newBuilder().setName("root");
        var _ = auth.authenticate(login.setPassword("hidden").build());
        assertThatThrownBy(() -> auth.authenticate(login.setPassword("guess").build()))
                .hasMessageContaining("authentication failed");
        assertThatThrownBy(() -> put(server, "a")).hasMessageContaining("user name");
        assertThatThrownBy(() -> get(server, "b")).hasMessageContaining("user name");
        assertThat(watch(server, "c").getCancelReason())
                .isEqualTo(
                        "rpc error: code = InvalidArgument desc = etcdserver: user name is empty");

        assertThat(lines())
                .anyMatch(line -> line.matches("anonymous" + CLIENT + "AddUser root: allowed"))
                .anyMatch(
                        line -> line.matches("anonymous" + CLIENT + "log in as \"root\": allowed"))
                .anyMatch(line ->
                        line.matches("anonymous" + CLIENT + "log in as \"root\": rejected: .*"))
                .anyMatch(line -> line.matches("anonymous" + CLIENT + "put \"a\": rejected: .*"))
                .anyMatch(line -> line.matches("anonymous" + CLIENT + "get \"b\": rejected: .*"))
                .anyMatch(line -> line.matches("anonymous" + CLIENT + "watch \"c\": rejected: .*"))
                .noneMatch(line -> line.contains("hidden") || line.contains("guess"));
    }
}

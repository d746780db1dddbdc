package io.balsa.server.service.pipeline;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.balsa.raft.testkit.network.FreePorts;
import io.balsa.server.Server;
import io.balsa.server.TestHttpClient;
import io.balsa.server.TestMembers;
import io.balsa.server.config.ConfigReader;
import io.balsa.server.service.backup.snapshot.SnapshotFile.Checksum;
import io.balsa.server.startup.SnapshotRestore;
import io.balsa.wire.etcd.MaintenanceGrpc;
import io.balsa.wire.etcd.SnapshotRequest;
import io.grpc.ClientInterceptor;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.stub.MetadataUtils;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;

/// The users of a test, set up over the JSON gateway: `root`, `bob` without roles, and `ann`, who
/// may read and write the keys that begin with `own`. A password is the user's name.
record Accounts(TestHttpClient http, Server server) {

    /// Adds the users, and enables authentication.
    Accounts enable() throws Exception {
        add();
        http.postJson(server, "/v3/auth/enable", "{}");
        return this;
    }

    private void add() throws Exception {
        for (var user : List.of("root", "ann", "bob")) {
            http.postJson(
                    server,
                    "/v3/auth/user/add",
                    "{'name':'%1$s','password':'%1$s'}".formatted(user));
        }
        http.postJson(server, "/v3/auth/role/add", "{'name':'some'}");
        var own =
                "{'permType':'READWRITE','key':'%s','range_end':'%s'}"
                        .formatted(base64("own"), base64("owo"));
        http.postJson(server, "/v3/auth/role/grant", "{'name':'some','perm':%s}".formatted(own));
        http.postJson(server, "/v3/auth/user/grant", "{'user':'ann','role':'some'}");
        http.postJson(server, "/v3/auth/user/grant", "{'user':'root','role':'root'}");
    }

    String token(String user) throws Exception {
        var login = "{'name':'%1$s','password':'%1$s'}".formatted(user);
        return http.postJson(server, "/v3/auth/authenticate", login).get("token").asText();
    }

    /// The status and the body of the response. Single quotes in `body` stand for double quotes.
    String post(String token, String path, String body) throws Exception {
        var response =
                http.send(server, "POST", path, body.replace('\'', '"'), "authorization", token);
        return response.statusCode() + " " + response.body();
    }

    /// Downloads a backup into `file`.
    Path backUp(ManagedChannel channel, Path file) throws Exception {
        var stub =
                MaintenanceGrpc.newBlockingStub(channel).withInterceptors(sending(token("root")));
        try (var out = Files.newOutputStream(file)) {
            for (var parts = stub.snapshot(SnapshotRequest.getDefaultInstance());
                    parts.hasNext(); ) {
                parts.next().getBlob().writeTo(out);
            }
        }
        return file;
    }

    /// Starts a cluster of one member from a backup.
    static Server restore(TestMembers members, Path backup) throws Exception {
        var settings = new HashMap<>(TestMembers.settings(members.directory().resolve("data")));
        settings.put("cluster.name", "restored");
        settings.put("node.listen_addr", "127.0.0.1:" + FreePorts.choose(1).getFirst());
        SnapshotRestore.restore(
                backup,
                ConfigReader.withoutFile(settings),
                new SnapshotRestore.Options(0, Duration.ZERO, Checksum.REQUIRED),
                (_, _) -> {});
        return members.start(settings);
    }

    static ClientInterceptor sending(String token) {
        var headers = new Metadata();
        headers.put(Metadata.Key.of("token", Metadata.ASCII_STRING_MARSHALLER), token);
        return MetadataUtils.newAttachHeadersInterceptor(headers);
    }

    static String base64(String text) {
        return Base64.getEncoder().encodeToString(text.getBytes(UTF_8));
    }
}

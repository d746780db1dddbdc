package io.balsa.server.kernel.pipeline;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.balsa.server.VirtualHttpClient;
import io.balsa.simulator.cluster.SimulatedServer;
import io.grpc.ClientInterceptor;
import io.grpc.ClientInterceptors;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.stub.MetadataUtils;

import java.util.Base64;
import java.util.List;

/// The users of a test, set up over the JSON gateway: `root`, `bob` without roles, and `ann`, who
/// may read and write the keys that begin with `own`. A password is the user's name.
record Accounts(VirtualHttpClient http, SimulatedServer server) {

    /// Adds the users, and enables authentication.
    Accounts enable() {
        add();
        http.postJson(server, "/v3/auth/enable", "{}");
        return this;
    }

    private void add() {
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

    String token(String user) {
        var login = "{'name':'%1$s','password':'%1$s'}".formatted(user);
        return http.postJson(server, "/v3/auth/authenticate", login).get("token").asString();
    }

    /// The status and the body of the response. Single quotes in `body` stand for double quotes.
    String post(String token, String path, String body) {
        return http.post(server, path, body, "authorization", token);
    }

    /// Downloads a backup as `root`.
    byte[] backUp(ManagedChannel channel) {
        return Backups.download(ClientInterceptors.intercept(channel, sending(token("root"))));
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

package io.balsa.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.balsa.raft.testkit.certificate.TestAuthority;
import io.balsa.server.Server;
import io.balsa.tls.TlsFiles;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;

class SecuredIT {
    private static final String TOKEN = "0123456789abcdef";

    @RegisterExtension final LiveCluster cluster = new LiveCluster();

    @TempDir private Path directory = Path.of("");

    private final TestAuthority authority = TestAuthority.named("ours");

    @BeforeEach
    void writeFiles() throws IOException {
        authority.write(directory.resolve("ca.pem"));
        authority.issue("server").write(directory, "server");
        Files.writeString(directory.resolve("token"), TOKEN);
    }

    @Test
    void readsAndWritesOverTls() throws Exception {
        var keys = client(server("tls.client_cert_auth", "false"), null).keys();

        keys.put("a", "1");

        assertThat(keys.text("a")).hasValue("1");
    }

    @Test
    void logsInOverTls() throws Exception {
        var server = server("tls.client_cert_auth", "false");
        var endpoint = LiveCluster.endpoint(server);
        var password = "secret";
        var users = client(server, null).users();
        users.addRole("root");
        for (var name : List.of("root", "web")) {
            users.add(new ClientOptions.Login(name, password));
            users.grantRole(name, "root");
        }
        users.enable();

        var options =
                ClientOptions.of(endpoint)
                        .withSecurity(new ConnectionSecurity.Tls(directory.resolve("ca.pem")))
                        .withLogin(new ClientOptions.Login("web", password));

        var keys = cluster.client(options.withTimeout(LiveCluster.TIMEOUT)).keys();
        keys.put("a", "1");
        assertThat(keys.text("a")).hasValue("1");
    }

    @Test
    void presentsItsCertificate() throws Exception {
        var server = server("tls.client_cert_auth", "true");
        var issued = authority.issue("client").write(directory, "client");
        var own = new TlsFiles.CertificateAndKey(issued.certificate(), issued.key());

        client(server, own).keys().put("a", "1");
        var anonymous = options(server, null);
        var member = anonymous.endpoints().getFirst();
        // A call that is not retried reports its own failure.
        assertThatThrownBy(() -> cluster.client(anonymous).admin().status(member))
                .isInstanceOfSatisfying(
                        CallFailure.class,
                        failure ->
                                assertThat(failure.reason()).isEqualTo(FailureReason.UNREACHABLE))
                .hasStackTraceContaining(
                        "it requires a client certificate, and none was presented");
        var hurried = anonymous.withTimeout(Duration.ofSeconds(1));
        assertThatThrownBy(() -> cluster.client(hurried).keys().put("a", "2"))
                .isInstanceOfSatisfying(
                        CallFailure.class,
                        failure -> {
                            assertThat(failure.reason())
                                    .isIn(FailureReason.UNREACHABLE, FailureReason.TIMED_OUT);
                            assertThat(failure.mayHaveBeenApplied()).isFalse();
                        });
    }

    @Test
    void sendsTheAdminTokenWithAdminCalls() throws Exception {
        var server = server("admin.token_file", directory.resolve("token").toString());
        var options = options(server, null);
        var member = options.endpoints().getFirst();

        assertThatThrownBy(() -> cluster.client(options).admin().snapshot(member))
                .isInstanceOfSatisfying(
                        CallFailure.class,
                        failure -> {
                            assertThat(failure.reason()).isEqualTo(FailureReason.UNAUTHENTICATED);
                            assertThat(failure.mayHaveBeenApplied()).isFalse();
                        })
                .hasMessageContaining("Authorization: Bearer TOKEN");
        var token = new AdminToken(TOKEN);
        cluster.client(options.withAdminToken(token)).admin().snapshot(member);
        assertThat(token.toString()).doesNotContain(TOKEN);
    }

    private Server server(String key, String value) throws Exception {
        var server =
                cluster.alone(
                        Map.of(
                                "tls.cert_file",
                                directory.resolve("server.pem").toString(),
                                "tls.key_file",
                                directory.resolve("server-key.pem").toString(),
                                "tls.trusted_ca_file",
                                directory.resolve("ca.pem").toString(),
                                key,
                                value));
        LiveCluster.await(() -> server.state().leader() != null);
        return server;
    }

    private BalsaClient client(Server server, TlsFiles.@Nullable CertificateAndKey own)
            throws Exception {
        return cluster.client(options(server, own));
    }

    private ClientOptions options(Server server, TlsFiles.@Nullable CertificateAndKey own)
            throws Exception {
        var authorities = directory.resolve("ca.pem");
        var tls =
                own == null
                        ? new ConnectionSecurity.Tls(authorities)
                        : new ConnectionSecurity.Tls(authorities, own.certificate(), own.key());
        return ClientOptions.of(server.clientAddress().toString())
                .withSecurity(tls)
                .withTimeout(LiveCluster.TIMEOUT);
    }
}

package io.balsa.cli.member;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.balsa.cli.terminal.CommandLineFailure;
import io.balsa.client.AdminToken;
import io.balsa.client.ClientOptions.Login;
import io.balsa.client.ConnectionSecurity.Plaintext;
import io.balsa.client.ConnectionSecurity.Tls;
import io.balsa.client.Endpoint;
import io.balsa.raft.testkit.certificate.TestAuthority;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import picocli.CommandLine;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;

class ConnectionOptionsTest {
    private final Map<String, String> environment = new HashMap<>();

    @TempDir private Path directory = Path.of("");

    @BeforeEach
    void writeFiles() throws IOException {
        var authority = TestAuthority.named("ours");
        authority.write(directory.resolve("ca.pem"));
        authority.issue("client").write(directory, "client");
        Files.writeString(directory.resolve("token"), "0123456789abcdef\n");
        Files.writeString(directory.resolve("password"), "from file\n");
        var contexts =
                """
                [contexts.prod]
                endpoints = "https://prod:1"
                cacert = "ca.pem"
                user = "ann"
                password-file = "password"

                [contexts.test]
                endpoints = "test:1"

                [contexts.misspelt]
                endpoint = "test:1"
                """;
        var file = Files.writeString(directory.resolve("contexts.toml"), contexts);
        environment.put("BALSA_CONTEXT_FILE", file.toString());
    }

    @Test
    void usesTheDemoInPlaintextByDefault() {
        var options = read().clientOptions(Duration.ofSeconds(1));

        assertThat(options.endpoints()).startsWith(new Endpoint("127.0.0.1", 2379));
        assertThat(options.security()).isEqualTo(new Plaintext());
        assertThat(options.adminToken()).isNull();
        assertThat(options.login()).isNull();
    }

    @Test
    void flagsPrecedeBalsasVariablesThenEtcdctlsThenTheContext() {
        ContextFile.read(environment).use("prod");
        assertThat(read().endpoints()).hasToString("[prod:1]");
        environment.put("BALSA_CONTEXT", "test");
        assertThat(read().endpoints()).hasToString("[test:1]");
        environment.put("ETCDCTL_ENDPOINTS", "http://etcdctl:1/,http://etcdctl:2");
        assertThat(read().endpoints()).hasToString("[etcdctl:1, etcdctl:2]");
        environment.put("BALSA_ENDPOINTS", "balsa:1");
        assertThat(read().endpoints()).hasToString("[balsa:1]");
        assertThat(read("--context=prod").endpoints()).hasToString("[prod:1]");
        assertThat(read("--context=prod", "-e", "flag:1").endpoints()).hasToString("[flag:1]");
    }

    @Test
    void theCredentialsOfTheCurrentContextGoOnlyToItsEndpoints() {
        environment.put("BALSA_CONTEXT", "prod");

        assertThat(read().login()).isEqualTo(new Login("ann", "from file"));
        assertThat(read().security()).isEqualTo(new Tls(directory.resolve("ca.pem")));
        assertThat(read("-e", "other:1").login()).isNull();
        assertThat(read("-e", "other:1").security()).isEqualTo(new Plaintext());
    }

    @Test
    void aPasswordNeedNotBeAnArgument() {
        environment.put("ETCDCTL_USER", "root:from etcdctl");
        assertThat(read().login()).isEqualTo(new Login("root", "from etcdctl"));
        environment.put("BALSA_PASSWORD", "from balsa");
        assertThat(read("--user=ann").login()).isEqualTo(new Login("ann", "from balsa"));
        assertThat(read("--user=ann", "--password-file=" + directory.resolve("password")).login())
                .isEqualTo(new Login("ann", "from file"));
    }

    @Test
    void thePasswordOfAnotherUserIsSkipped() {
        environment.put("BALSA_USER", "root:secret");
        environment.put("ETCDCTL_PASSWORD", "word");

        assertThat(read("--user=ann").login()).isEqualTo(new Login("ann", "word"));
    }

    @Test
    void theSchemeDecidesAboutTls() {
        assertThat(read("-e", "https://a:1").security()).isEqualTo(new Tls(null));
        environment.put("ETCDCTL_CACERT", directory.resolve("ca.pem").toString());
        assertThat(read("-e", "a:1").security()).isEqualTo(new Tls(directory.resolve("ca.pem")));
        assertThat(read("-e", "http://a:1").security()).isEqualTo(new Plaintext());
    }

    @Test
    void acceptsEtcdctlsOptions() {
        var settings =
                read(
                        "--cacert=" + directory.resolve("ca.pem"),
                        "--cert=" + directory.resolve("client.pem"),
                        "--key=" + directory.resolve("client-key.pem"),
                        "--admin-token-file=" + directory.resolve("token"));

        assertThat(settings.security())
                .isInstanceOfSatisfying(
                        Tls.class,
                        tls ->
                                assertThat(ConnectionSettings.credentials(tls).expiry())
                                        .isPresent());
        assertThat(settings.adminToken()).isEqualTo(new AdminToken("0123456789abcdef"));
    }

    @Test
    void saysWhatIsWrongAndWhereItIsSet() {
        expect("--cert and --key must be given together", "--cert=a");
        expect("--cert needs --cacert", "--cert=a", "--key=b");
        expect("nowhere.pem does not exist", "--cacert=" + directory.resolve("nowhere.pem"));
        expect("cannot read a token from", "--admin-token-file=" + directory.resolve("nowhere"));
        expect("--password-file: cannot read", "--user=ann", "--password-file=/nowhere");
        expect("'' is not an endpoint", "--endpoints=,");
        expect("mixes http:// and https://", "--endpoints=http://a:1,https://b:1");
        expect("has no context 'staging'", "--context=staging");
        expect("context misspelt: endpoint is not one of endpoints,", "--context=misspelt");
        environment.put("ETCDCTL_ENDPOINTS", "nowhere");
        expect("ETCDCTL_ENDPOINTS: 'nowhere' is not an endpoint");
    }

    private void expect(String words, String... arguments) {
        assertThatThrownBy(() -> read(arguments).clientOptions(Duration.ofSeconds(1)))
                .isInstanceOf(CommandLineFailure.class)
                .hasMessageContaining(words);
    }

    private ConnectionSettings read(String... arguments) {
        return CommandLine.populateCommand(new ConnectionOptions(), arguments)
                .settings(environment);
    }
}

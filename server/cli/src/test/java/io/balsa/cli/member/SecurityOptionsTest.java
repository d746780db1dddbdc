package io.balsa.cli.member;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.balsa.cli.terminal.CommandLineFailure;
import io.balsa.client.AdminToken;
import io.balsa.client.ConnectionSecurity;
import io.balsa.raft.testkit.certificate.TestAuthority;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import picocli.CommandLine;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;

class SecurityOptionsTest {
    @TempDir private Path directory = Path.of("");

    @BeforeEach
    void writeFiles() throws IOException {
        var authority = TestAuthority.named("ours");
        authority.write(directory.resolve("ca.pem"));
        authority.issue("client").write(directory, "client");
        Files.writeString(directory.resolve("token"), "0123456789abcdef\n");
    }

    @Test
    void usesPlaintextByDefault() {
        var options = read().clientOptions(Duration.ofSeconds(1));

        assertThat(options.security()).isEqualTo(new ConnectionSecurity.Plaintext());
        assertThat(options.adminToken()).isNull();
    }

    @Test
    void acceptsEtcdctlsOptions() {
        var options =
                read(
                                "--cacert=" + directory.resolve("ca.pem"),
                                "--cert=" + directory.resolve("client.pem"),
                                "--key=" + directory.resolve("client-key.pem"),
                                "--admin-token-file=" + directory.resolve("token"))
                        .clientOptions(Duration.ofSeconds(1));

        assertThat(options.security())
                .isInstanceOfSatisfying(
                        ConnectionSecurity.Tls.class,
                        tls -> assertThat(SecurityOptions.credentials(tls).expiry()).isPresent());
        assertThat(options.adminToken()).isEqualTo(new AdminToken("0123456789abcdef"));
    }

    @Test
    void saysWhatIsMissing() {
        expect("--cert and --key must be given together", "--cert=a");
        expect("--cert needs --cacert", "--cert=a", "--key=b");
        expect("nowhere.pem does not exist", "--cacert=" + directory.resolve("nowhere.pem"));
        expect("cannot read a token from", "--admin-token-file=" + directory.resolve("nowhere"));
    }

    private static void expect(String words, String... arguments) {
        var options = read(arguments);

        assertThatThrownBy(() -> options.clientOptions(Duration.ofSeconds(1)))
                .isInstanceOf(CommandLineFailure.class)
                .hasMessageContaining(words);
    }

    private static ConnectionOptions read(String... arguments) {
        var options = new ConnectionOptions();
        new CommandLine(CommandLine.Model.CommandSpec.create().addMixin("o", spec(options)))
                .parseArgs(arguments);
        return options;
    }

    private static CommandLine.Model.CommandSpec spec(ConnectionOptions options) {
        return CommandLine.Model.CommandSpec.forAnnotatedObject(options);
    }
}

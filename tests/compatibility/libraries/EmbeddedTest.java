import static org.assertj.core.api.Assertions.assertThat;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.balsa.client.BalsaClient;
import io.balsa.client.ClientOptions;
import io.balsa.client.ConnectionSecurity;
import io.balsa.embedded.EmbeddedMember;
import io.balsa.embedded.MemberOptions;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.web.reactive.function.client.WebClient;

import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;

/// A member inside Spring Boot 3.5, which has its own Netty, Jackson and Micrometer. It exercises
/// each relocated library.
class EmbeddedTest {
    private static final Path CERTIFICATES = Path.of(System.getProperty("certificates"));
    private static final Duration TIMEOUT = Duration.ofSeconds(60);

    /// The example in the specification of age.
    private static final String EXAMPLE_KEY =
            "AGE-SECRET-KEY-1GFPYYSJZGFPYYSJZGFPYYSJZGFPYYSJZGFPYYSJZGFPYYSJZGFPQ4EGAEX";

    @TempDir Path directory;

    @EnableAutoConfiguration
    static class Application {}

    @Test
    void servesItsClientItsMetricsAndItsConsole() throws Exception {
        var options =
                MemberOptions.standalone(directory)
                        .withClientPort("127.0.0.1:0")
                        .with("tracing.endpoint", "http://127.0.0.1:4318/v1/traces");
        try (var context = SpringApplication.run(Application.class, "--server.port=0");
                var member = EmbeddedMember.start(options);
                var client = member.newClient(defaults -> defaults.withTimeout(TIMEOUT))) {
            var web = WebClient.create("http://" + member.endpoint().orElseThrow());

            assertThat(Shop.order(client, "tea")).isEqualTo("tea");
            assertThat(body(web.post().uri("/v3/kv/range").bodyValue("{\"key\":\"b3JkZXI=\"}")))
                    .contains("dGVh");
            assertThat(body(web.get().uri("/metrics"))).contains("etcd_server_has_leader");
            assertThat(body(web.get().uri("/openapi.json"))).contains("openapi");
            assertThat(body(web.get().uri("/console/"))).contains("<html");
        }
    }

    @Test
    void authenticatesOverTlsWithKeysInSec1() throws Exception {
        var certificate = CERTIFICATES.resolve("member.pem");
        var key = CERTIFICATES.resolve("sec1-key.pem");
        var options =
                MemberOptions.standalone(directory)
                        .withClientPort("127.0.0.1:0")
                        .with("tls.cert_file", certificate.toString())
                        .with("tls.key_file", key.toString())
                        .with("auth.token", "es256")
                        .with("auth.jwt_private_key_file", key.toString());
        var root = new ClientOptions.Login("root", "secret");
        try (var member = EmbeddedMember.start(options)) {
            var users = member.client().users().withTimeout(TIMEOUT);
            users.add(root);
            users.addRole("root");
            users.grantRole("root", "root");
            users.enable();
            var tls = new ConnectionSecurity.Tls(CERTIFICATES.resolve("ca.pem"), certificate, key);
            var remote =
                    ClientOptions.of(member.endpoint().orElseThrow())
                            .withSecurity(tls)
                            .withLogin(root)
                            .withTimeout(TIMEOUT);

            try (var client = BalsaClient.of(remote)) {
                assertThat(Shop.order(client, "tea")).isEqualTo("tea");
            }
        }
    }

    @Test
    @Timeout(60)
    void encryptsItsBackup() throws Exception {
        var backup = Files.createDirectory(directory.resolve("backup"));
        var key = Files.writeString(directory.resolve("key"), EXAMPLE_KEY);
        var options =
                MemberOptions.standalone(directory.resolve("data"))
                        .with("backup.url", backup.toString())
                        .with("backup.key_file", key.toString());
        try (var member = EmbeddedMember.start(options);
                var client = member.newClient(defaults -> defaults.withTimeout(TIMEOUT))) {
            while (checkpoints(backup).isEmpty()) {
                Shop.order(client, "tea");
            }
        }

        assertThat(Files.readString(checkpoints(backup).get(0), ISO_8859_1))
                .contains("age-encryption.org/v1");
    }

    /// Only lists directories, because unfinished objects vanish.
    private static List<Path> checkpoints(Path backup) {
        return Stream.of(backup.toFile().listFiles())
                .flatMap(timeline ->
                        Stream.ofNullable(new File(timeline, "checkpoints").listFiles()))
                .flatMap(Stream::of)
                .filter(file -> !file.getName().endsWith(".part"))
                .map(File::toPath)
                .toList();
    }

    private static String body(WebClient.RequestHeadersSpec<?> request) {
        return request.retrieve().bodyToMono(String.class).block();
    }
}

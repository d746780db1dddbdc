package io.balsa.cli.serve;

import static org.assertj.core.api.Assertions.assertThat;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.balsa.cli.CliRunner;
import io.balsa.cli.CliRunner.Outcome;

import jdk.jfr.consumer.RecordingFile;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import java.util.zip.ZipFile;

/// `balsa tls` and `balsa debug` against a member in a process of its own.
class SecuredMemberIT {
    private static final String SECRET = "s3cr3t-0f-the-test";

    /// The operator's own recording has the events with the environment and the properties.
    private static final Map<String, String> ENVIRONMENT =
            Map.of(
                    "SOME_PASSWORD",
                    SECRET,
                    "JAVA_TOOL_OPTIONS",
                    "-Dsome.password=" + SECRET + " -XX:StartFlightRecording:name=own");

    @TempDir private Path directory;
    private String endpoint = "";

    private Outcome tls(String... arguments) {
        return run(List.of("tls"), List.of(arguments), List.of("--dir=" + directory));
    }

    private Outcome as(String user, String... arguments) {
        var certificates = "--tls-dir=" + directory.resolve("clients/" + user);
        return run(
                List.of(certificates, "--timeout=60s"),
                List.of("-e", endpoint),
                List.of(arguments));
    }

    private static Outcome run(List<String> first, List<String> second, List<String> third) {
        var all = Stream.of(first, second, third).flatMap(List::stream);
        return CliRunner.run(all.toArray(String[]::new));
    }

    @Test
    void onlyRootGetsItsDiagnosticsAndTheyHoldNoSecretOrValue() throws Exception {
        tls("init", "a");
        tls("client", "ann");
        try (var member = serve()) {
            endpoint = member.await("clients at ([^ ,]+)").group(1);
            member.await("ready to serve");
            assertThat(as("root", "auth", "enable", "--create-root").err()).isEmpty();
            assertThat(as("root", "put", "key", SECRET).err()).isEmpty();
            assertThat(as("root", "user", "add", "ann:" + SECRET).err()).isEmpty();
            tls("renew", "--days=500");
            var archive = directory.resolve("debug.zip");

            var denied = as("ann", "debug", "--file=" + archive);
            assertThat(denied.exitCode()).isOne();
            assertThat(denied.out()).contains("public only", "permission denied");
            assertThat(files(archive))
                    .containsOnlyKeys("summary.txt", "status.json", "health.json", "metrics.txt");

            var outcome = as("root", "debug", "--file=" + archive, "--profile=1s");
            assertThat(outcome.exitCode()).as(outcome.out()).isZero();
            checkDiagnostics(files(archive));
            member.await("reloaded the TLS files for the client port");
            member.await("reloaded the TLS files for the peer port");
        }
    }

    private void checkDiagnostics(Map<String, String> files) throws IOException {
        assertThat(files.get("log.txt")).contains("clients at " + endpoint);
        assertThat(files.get("settings.txt")).contains("tls.client_cert_auth = true");
        assertThat(files.get("threads.txt")).contains("\"client-port");
        assertThat(files.get("metrics.txt")).contains("etcd_server_has_leader");
        assertThat(files.get("jvm.txt")).contains("-Xmx256m");
        files.forEach((name, content) ->
                assertThat(content.contains(SECRET) || content.contains("PRIVATE KEY"))
                        .as(name)
                        .isFalse());
        var profile = directory.resolve("profile.jfr");
        Files.writeString(profile, files.get("profile.jfr"), ISO_8859_1);
        assertThat(RecordingFile.readAllEvents(profile))
                .extracting(event -> event.getEventType().getName())
                .contains("jdk.NativeMethodSample")
                .noneMatch(name -> name.matches("jdk.(Initial.*|JVMInformation|SystemProcess)"));
    }

    private ServeProcess serve() throws IOException {
        return ServeProcess.of(
                ENVIRONMENT,
                "serve",
                "--exit-on-stdin-eof",
                "--tls-dir=" + directory.resolve("members/a"),
                "--data-dir=" + directory.resolve("data"),
                "--listen-addr=127.0.0.1:0",
                "--set=http.listen_addr=127.0.0.1:0",
                "--set=cluster.bootstrap=true",
                "--set=logging.audit=all",
                "--set=tracing.endpoint=http://ann:" + SECRET + "@127.0.0.1:1/v1/traces");
    }

    /// By the last part of their names, with one character for each byte.
    private static Map<String, String> files(Path archive) throws IOException {
        var files = new TreeMap<String, String>();
        try (var zip = new ZipFile(archive.toFile())) {
            for (var entry : Collections.list(zip.entries())) {
                var content = new String(zip.getInputStream(entry).readAllBytes(), ISO_8859_1);
                files.put(entry.getName().replaceFirst(".*/", ""), content);
            }
        }
        return files;
    }
}

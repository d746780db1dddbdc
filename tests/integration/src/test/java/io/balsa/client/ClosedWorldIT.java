package io.balsa.client;

import static org.assertj.core.api.Assertions.assertThat;

import static java.util.stream.Collectors.joining;

import io.balsa.raft.testkit.certificate.TestAuthority;
import io.balsa.tls.Credentials;
import io.balsa.wire.etcd.PutRequest;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

import java.io.File;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.stream.Stream;

/// gRPC, Protocol Buffers and Guava bring no metadata for GraalVM, so the client has theirs. After
/// a change of their versions, `-Dgolden.rewrite` records it.
class ClosedWorldIT {
    private static final Path METADATA =
            Path.of(
                    System.getProperty("balsa.root"),
                    "client/src/main/resources/META-INF/native-image",
                    "io.balsa/balsa-client-libraries/reflect-config.json");

    @RegisterExtension final LiveCluster cluster = new LiveCluster();

    @Test
    void theMetadataCoversAllReflectionInTheLibraries(@TempDir Path directory) throws Exception {
        var authority = TestAuthority.named("ours");
        authority.write(directory.resolve("ca.pem"));
        var own = authority.issue("server").write(directory, "server");
        var secured =
                cluster.alone(
                        Map.of(
                                "tls.cert_file",
                                own.certificate().toString(),
                                "tls.key_file",
                                own.key().toString()));
        var main =
                "%s %s %s \"%s\""
                        .formatted(
                                ClosedWorldProgram.class.getName(),
                                cluster.alone().clientAddress(),
                                secured.clientAddress(),
                                directory.resolve("ca.pem"));

        // Netty brings its own, and SLF4J needs none.
        var found =
                ReflectionTrace.of(
                        classPath(),
                        main,
                        caller -> caller.matches("(io\\.(grpc|perfmark)|com\\.google)\\..*"));
        if (System.getProperty("golden.rewrite") != null) {
            Files.createDirectories(METADATA.getParent());
            Files.writeString(METADATA, found.stream().collect(joining(",\n", "[\n", "\n]\n")));
        }

        assertThat(found).isNotEmpty().noneMatch(entry -> entry.startsWith("{\"resource\""));
        assertThat(METADATA).as("-Dgolden.rewrite records it").content().contains(found);
    }

    /// What a user of the client has, without the server's libraries.
    private static String classPath() throws Exception {
        var libraries =
                LibrariesTest.libraries().stream()
                        .map(library -> library.group(2) + "-[0-9].*")
                        .collect(joining("|"));
        var jars =
                Stream.of(System.getProperty("java.class.path").split(File.pathSeparator, -1))
                        .filter(entry -> new File(entry).getName().matches(libraries));
        var own =
                Stream.of(
                                ClosedWorldProgram.class,
                                BalsaClient.class,
                                Credentials.class,
                                PutRequest.class)
                        .map(type -> type.getProtectionDomain().getCodeSource().getLocation())
                        .map(location -> Path.of(URI.create(location.toString())).toString());
        return Stream.concat(own, jars).collect(joining(File.pathSeparator));
    }
}

package io.balsa.scenarios.deploy;

import static org.assertj.core.api.Assertions.assertThat;

import static java.nio.charset.StandardCharsets.UTF_8;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Instant;
import java.util.List;

/// The script `balsa` in a source tree that was built before.
class SourceTreeLauncherIT {
    private static final Path TREE = Path.of("../..");

    @TempDir private Path directory;

    private void write(String file, String content) throws IOException {
        var path = directory.resolve(file);
        Files.createDirectories(path.resolveSibling("."));
        Files.writeString(path, content);
        Files.setPosixFilePermissions(path, PosixFilePermissions.fromString("rwx------"));
        Files.setLastModifiedTime(path, FileTime.from(Instant.EPOCH));
    }

    /// `/bin/java` may be of any version.
    @Test
    void findsAJdkIfTheBuildRemembersNone() throws Exception {
        write("balsa", Files.readString(TREE.resolve("balsa")));
        write("scripts/jdk.sh", Files.readString(TREE.resolve("scripts/jdk.sh")));
        for (var source :
                List.of(
                        "pom.xml",
                        "config.toml.example",
                        "deploy/launcher/balsa",
                        "raft/core/pom.xml",
                        "raft/core/src/main/Raft.java",
                        "client/pom.xml",
                        "client/src/main/Client.java",
                        "server/cli/pom.xml",
                        "server/cli/src/main/Main.java")) {
            write(source, "");
        }
        try (var files = Files.walk(directory)) {
            for (var file : files.toList()) {
                Files.setLastModifiedTime(file, FileTime.from(Instant.EPOCH));
            }
        }
        write("target/app/1/bin/balsa", "#!/bin/sh\ncat \"$JAVA_HOME/release\"\n");
        Files.writeString(directory.resolve("target/app/current"), "1\n\n\n");

        var builder = new ProcessBuilder(directory.resolve("balsa").toString());
        builder.redirectErrorStream(true).environment().remove("JAVA_HOME");
        builder.environment().put("JAVA25_HOME", System.getProperty("java.home"));
        var process = builder.start();

        assertThat(new String(process.getInputStream().readAllBytes(), UTF_8))
                .contains("JAVA_VERSION=\"25");
    }
}

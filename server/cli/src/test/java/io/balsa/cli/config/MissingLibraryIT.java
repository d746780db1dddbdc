package io.balsa.cli.config;

import static org.assertj.core.api.Assertions.assertThat;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.joining;

import io.balsa.cli.Main;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;

class MissingLibraryIT {
    @Test
    void configCheckReportsThatRocksDbIsNotInstalled(@TempDir Path directory) throws Exception {
        var config = directory.resolve("config.toml");
        Files.writeString(config, "storage.log = \"rocksdb\"");
        var classPath =
                Stream.of(System.getProperty("java.class.path").split(File.pathSeparator, -1))
                        .filter(entry -> !entry.contains("rocksdbjni"))
                        .collect(joining(File.pathSeparator));
        var java = Path.of(System.getProperty("java.home"), "bin", "java").toString();

        var process =
                new ProcessBuilder(
                                java,
                                "-XX:TieredStopAtLevel=1",
                                "-cp",
                                classPath,
                                Main.class.getName(),
                                "config",
                                "check",
                                config.toString())
                        .redirectErrorStream(true)
                        .start();

        assertThat(new String(process.getInputStream().readAllBytes(), UTF_8))
                .contains("cannot load RocksDB", "lib/optional");
        assertThat(process.waitFor()).isEqualTo(2);
    }
}

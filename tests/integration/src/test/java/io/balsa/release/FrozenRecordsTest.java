package io.balsa.release;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.nio.file.Files;
import java.security.MessageDigest;
import java.util.HexFormat;

/// The records of a release never change: recording them again would hide what a build has broken.
class FrozenRecordsTest {
    @ParameterizedTest
    @CsvSource({"0.1.0, afa51cf130fa8c3e6a3750a2f54d259e0f13e8c7429e5d3af060c3c577a6fac0"})
    void areAsTheReleaseHasWrittenThem(String version, String sha256) throws Exception {
        var digest = MessageDigest.getInstance("SHA-256");
        try (var files = Files.walk(new Release(version).file(""))) {
            for (var file : files.filter(Files::isRegularFile).sorted().toList()) {
                digest.update(Files.readAllBytes(file));
            }
        }

        assertThat(HexFormat.of().formatHex(digest.digest()))
                .as("tests/releases/%s has changed: restore it with Git", version)
                .isEqualTo(sha256);
    }
}

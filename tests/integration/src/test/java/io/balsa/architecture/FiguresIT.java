package io.balsa.architecture;

import static org.assertj.core.api.Assertions.assertThat;

import static java.nio.charset.StandardCharsets.UTF_8;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

import java.nio.file.Files;
import java.nio.file.Path;

@EnabledOnOs(OS.LINUX)
class FiguresIT {
    @Test
    void theDocumentsShowTheRecordedResults(@TempDir Path expected) throws Exception {
        var run = SourceTree.ROOT.resolve("benchmarks/run").toString();
        var builder = new ProcessBuilder(run, "report", "--output", expected.toString());
        builder.environment().put("JAVA_HOME", System.getProperty("java.home"));
        var report = builder.redirectErrorStream(true).start();
        var output = new String(report.getInputStream().readAllBytes(), UTF_8);

        assertThat(report.waitFor()).as(output).isZero();
        assertThat(expected.resolve("README.md")).exists();
        try (var files = Files.walk(expected)) {
            for (var file : files.filter(Files::isRegularFile).toList()) {
                assertThat(SourceTree.ROOT.resolve(expected.relativize(file)))
                        .as("differs from benchmarks/results.tsv: run `benchmarks/run report`")
                        .usingCharset(UTF_8)
                        .hasSameTextualContentAs(file, UTF_8);
            }
        }
    }
}

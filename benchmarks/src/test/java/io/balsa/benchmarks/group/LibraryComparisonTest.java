package io.balsa.benchmarks.group;

import static org.assertj.core.api.Assertions.assertThat;

import static java.nio.charset.StandardCharsets.UTF_8;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;

/// Checks that the contenders still run. The results of such a short run are meaningless.
@Tag("nightly")
class LibraryComparisonTest {
    @TempDir private Path directory = Path.of("");

    @Test
    void comparesAPipelineWithAGroupOverSockets() throws IOException {
        assertThat(run("bare-log;balsa"))
                .contains("- bare-log: ceiling without Raft", "- balsa: RaftNode, segmented log")
                .contains("| 16 | bare-log |", "| 16 | balsa |")
                .contains("| 16 | balsa / bare-log | ");
    }

    @Test
    void comparesGroupsInMemory() throws IOException {
        assertThat(run("bare-in-memory;balsa-in-memory"))
                .contains("| 16 | bare-in-memory |", "| 16 | balsa-in-memory |");
    }

    @Test
    void comparesExternalExecutables() throws IOException {
        var slow = program("slow", "500 40 80 8 -1 0");
        var fast = program("balsa", "1000 20 40 2 -1 0");

        assertThat(run("slow;balsa", slow, fast))
                .contains("- slow: three members of slow")
                .contains("| 16 | slow | 500 | 500..500 | 40 | 80 | 8.00 | ? | 0 | 1.00 |")
                .contains("| 16 | balsa / slow | 2.00 (2.00..2.00) | 0.50 (0.50..0.50) |");
    }

    /// The option for an executable that reports the same results for every turn.
    private String program(String name, String results) throws IOException {
        var script =
                """
                #!/bin/sh
                echo three members of %s
                echo ready
                while read -r turn; do echo %s; done
                """
                        .formatted(name, results);
        var file = Files.writeString(directory.resolve(name), script);
        assertThat(file.toFile().setExecutable(true)).isTrue();
        return "program.%s=%s".formatted(name, file);
    }

    private String run(String contenders, String... options) throws IOException {
        var output = new ByteArrayOutputStream();
        var out = System.out;
        System.setOut(new PrintStream(output, true, UTF_8));
        try {
            var common =
                    Stream.of(
                            "contenders=" + contenders,
                            "clients=16",
                            "rounds=1",
                            "seconds=0.2",
                            "warmup=0.2",
                            "directory=" + directory);
            LibraryComparison.main(
                    Stream.concat(common, Stream.of(options)).toArray(String[]::new));
        } finally {
            System.setOut(out);
        }
        return output.toString(UTF_8);
    }
}

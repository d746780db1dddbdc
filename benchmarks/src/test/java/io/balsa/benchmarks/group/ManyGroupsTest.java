package io.balsa.benchmarks.group;

import static org.assertj.core.api.Assertions.assertThat;

import static java.nio.charset.StandardCharsets.UTF_8;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.file.Path;

/// Checks that the benchmark still runs. The results of such a short run are meaningless.
@Tag("nightly")
class ManyGroupsTest {
    @Test
    void measuresIdleGroupsAndWrites(@TempDir Path directory) throws Exception {
        var words =
                "idle=30 settle=0.1 contenders=member:1;host:10 clients=16 rounds=1 seconds=0.2"
                        + " warmup=0.2 java=-Xmx256m directory="
                        + directory;
        var output = new ByteArrayOutputStream();
        var console = System.out;
        System.setOut(new PrintStream(output, true, UTF_8));
        try {
            ManyGroups.main(words.split(" ", -1));
        } finally {
            System.setOut(console);
        }

        assertThat(output.toString(UTF_8))
                .contains("30 groups", "% of a core", "- kill -9 of a host", "- restart")
                .contains("| member | 1 |", "| host | 10 |");
        assertThat(directory).isEmptyDirectory();
    }
}

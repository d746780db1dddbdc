package io.balsa.raft.testkit.network;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.stream.IntStream;

class FreePortsTest {
    @Test
    void aPortIsNotGivenTwiceInARow() {
        var ports = IntStream.range(0, 50).map(_ -> FreePorts.one());

        assertThat(ports.distinct().count()).isEqualTo(50);
    }

    @Test
    void twoProcessesNeverGetTheSame() throws Exception {
        var ours = FreePorts.choose(50);
        var java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
        var classPath = System.getProperty("java.class.path");
        var other =
                new ProcessBuilder(java, "-cp", classPath, Other.class.getName())
                        .redirectError(ProcessBuilder.Redirect.INHERIT)
                        .start();
        try (var output = other.inputReader(StandardCharsets.UTF_8)) {
            var theirs = output.lines().map(Integer::valueOf).toList();

            assertThat(theirs).hasSize(50).doesNotContainAnyElementsOf(ours);
        }
    }

    /// The other process.
    static final class Other {
        private Other() {}

        static void main() {
            FreePorts.choose(50).forEach(System.out::println);
        }
    }
}

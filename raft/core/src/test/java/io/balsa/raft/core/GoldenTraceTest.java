package io.balsa.raft.core;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/// Runs the scripts in `src/test/resources/traces`, and compares the members' output with the
/// expected output in the same file. `-Dgolden.rewrite` records the actual output. Review the diff
/// like code.
class GoldenTraceTest {
    private static final Path DIRECTORY = Path.of("src/test/resources/traces");

    static List<Path> traces() throws IOException {
        try (var traces = Files.list(DIRECTORY)) {
            return traces.sorted().toList();
        }
    }

    @ParameterizedTest
    @MethodSource("traces")
    void membersProduceTheRecordedOutput(Path trace) throws IOException {
        var written = Files.readString(trace);

        var played = play(written);

        if (System.getProperty("golden.rewrite") != null) {
            Files.writeString(trace, played);
        }
        assertThat(played).isEqualTo(written);
    }

    /// Returns the script with the actual output in place of the expected one.
    private static String play(String trace) {
        var cluster = new TraceCluster();
        var script = new TraceScript(cluster);
        var played = new StringBuilder();
        for (var block : blocks(trace)) {
            for (var line : block.words()) {
                played.append(line).append('\n');
            }
            block.commands().forEach(script::run);
            var output = cluster.takeOutput();
            played.append("----\n").append(output).append('\n');
        }
        return played.toString().stripTrailing() + "\n";
    }

    /// @param words the comments and commands as they are in the file
    private record Block(List<String> words) {
        List<String> commands() {
            return words.stream().filter(line -> !line.isBlank() && !line.startsWith("#")).toList();
        }
    }

    private static List<Block> blocks(String trace) {
        var blocks = new ArrayList<Block>();
        var words = new ArrayList<String>();
        var isInOutput = false;
        for (var line : trace.lines().toList()) {
            if (line.equals("----")) {
                blocks.add(new Block(List.copyOf(words)));
                words.clear();
                isInOutput = true;
            } else if (isInOutput) {
                isInOutput = !line.isBlank();
            } else {
                words.add(line);
            }
        }
        return blocks;
    }
}

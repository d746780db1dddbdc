package io.balsa.server.traces;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.server.VirtualMembers;

import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/// Plays the stories in `src/test/resources/traces` on a simulated cluster, and compares the output
/// with the one in the same file. `-Dgolden.rewrite` records the actual output. Review the diff
/// like code.
///
/// As in the core's traces, commands are followed by `----`, their output, and an empty line.
class ServerTracesTest {
    private static final Path DIRECTORY = Path.of("src/test/resources/traces");

    @RegisterExtension final VirtualMembers members = new VirtualMembers();

    static List<Path> traces() throws IOException {
        try (var traces = Files.walk(DIRECTORY)) {
            return traces.filter(Files::isRegularFile).sorted().toList();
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

    /// Returns the story with the actual output in place of the expected one.
    private String play(String trace) {
        var played = new StringBuilder();
        var output = new ArrayList<String>();
        var operator = new TraceOperator(members, output::add);
        var client = new TraceClient(members, output::add);
        var isInOutput = false;
        for (var line : trace.lines().toList()) {
            if (isInOutput) {
                isInOutput = !line.isBlank();
                continue;
            }
            played.append(line).append('\n');
            if (line.equals("----")) {
                output.forEach(each -> played.append(each).append('\n'));
                output.clear();
                played.append('\n');
                isInOutput = true;
            } else if (!line.isBlank() && !line.startsWith("#")) {
                var words = List.of(line.split(" +", -1));
                if (!operator.run(words)) {
                    client.run(operator.current(), words);
                }
            }
        }
        return played.toString().stripTrailing() + "\n";
    }
}

package io.balsa.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/// Checks that the commands in the guides exist. Those of its four uses also run, in
/// `UsageGuideTest`.
class GuidesTest {
    private static final Path DOCUMENTS = Path.of("../..", "docs");
    private static final Pattern OUR_COMMAND = Pattern.compile("\\./balsa ([^|<>#)&;]+)");
    private static final Pattern WORD = Pattern.compile("(\"[^\"]*\"|'[^']*'|[^ ])+");
    private static final String SOME_LEASE = "694d81417acd4a07";

    @ParameterizedTest
    @ValueSource(
            strings = {
                "use/usage-guide.md",
                "use/usage-guide.zh.md",
                "use/from-etcd.md",
                "use/from-zookeeper.md",
                "use/from-consul.md",
                "operate/operations.md"
            })
    void namesOnlyCommandsAndOptionsThatExist(String guide) throws IOException {
        var commands = commands(code(guide));

        assertThat(commands).isNotEmpty();
        for (var command : commands) {
            var words = WORD.matcher(command.replace("$lease", SOME_LEASE)).results();
            var arguments = words.map(MatchResult::group).toArray(String[]::new);
            assertThatCode(() -> Main.commandLine().parseArgs(arguments))
                    .as(command)
                    .doesNotThrowAnyException();
        }
    }

    private static List<String> commands(List<String> lines) {
        return lines.stream()
                .flatMap(line -> OUR_COMMAND.matcher(line).results())
                .map(command -> command.group(1).strip())
                .toList();
    }

    private static List<String> code(String guide) throws IOException {
        return Files.readAllLines(DOCUMENTS.resolve(guide)).stream()
                .filter(line -> line.startsWith("    "))
                .map(String::strip)
                .toList();
    }
}

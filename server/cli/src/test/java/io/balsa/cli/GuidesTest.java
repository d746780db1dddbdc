package io.balsa.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import io.balsa.cli.member.GlobalOptions;
import io.balsa.simulator.SimulateCommand;

import org.junit.jupiter.api.Test;

import picocli.CommandLine;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/// Parses every `balsa` command in the code blocks of the documents, including those that cannot be
/// run. `DocumentedCommandsIT` runs the others, which takes minutes.
class GuidesTest {
    private static final Path DOCUMENTS = Path.of("../../docs");
    private static final Pattern SHELL_BLOCK = Pattern.compile("(?s)```(?:sh|console)\n(.*?)```");
    private static final Pattern COMMAND =
            Pattern.compile("(?m)(?:\\./|bin/|^ *|\\$ |-- )balsa ([^|<>#)&;\n]+)");
    private static final Pattern WORD = Pattern.compile("(\"[^\"]*\"|'[^']*'|[^ ])+");

    private final CommandLine line = Main.commandLine();

    @Test
    void useOnlyCommandsAndOptionsThatExist() throws IOException {
        var commands = commands();

        assertThat(commands).isNotEmpty();
        for (var command : commands) {
            var words = WORD.matcher(withSampleValues(command)).results();
            var arguments = words.map(MatchResult::group).toArray(String[]::new);
            assertThatCode(() -> parse(List.of(arguments))).as(command).doesNotThrowAnyException();
        }
    }

    private static String withSampleValues(String command) {
        return command.replace("$lease", "694d81417acd4a07").replace("$members", "127.0.0.1:2379");
    }

    private void parse(List<String> arguments) {
        if (arguments.getFirst().equals("simulate")) {
            SimulateCommand.commandLine()
                    .parseArgs(arguments.stream().skip(1).toArray(String[]::new));
        } else {
            line.parseArgs(GlobalOptions.moveAfterCommand(line, arguments).toArray(String[]::new));
        }
    }

    private static List<String> commands() throws IOException {
        var commands = new ArrayList<String>();
        try (var files = Files.walk(DOCUMENTS)) {
            for (var page : files.filter(file -> file.toString().endsWith(".md")).toList()) {
                SHELL_BLOCK
                        .matcher(Files.readString(page).replace("\\\n", " "))
                        .results()
                        .flatMap(block -> COMMAND.matcher(block.group(1)).results())
                        .forEach(command -> commands.add(command.group(1).strip()));
            }
        }
        return commands;
    }
}

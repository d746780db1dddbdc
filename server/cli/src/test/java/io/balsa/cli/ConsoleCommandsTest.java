package io.balsa.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import org.junit.jupiter.api.Test;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Checks that the commands that the web console shows exist. They are taken from its sources, so
/// those of dialogs that no test opens are checked, too.
class ConsoleCommandsTest {
    private static final Path DIRECTORY =
            Path.of("../../server/app/src/main/resources/io/balsa/server/features/console");

    /// What a view gives as the arguments of `balsa`, up to the end of the line.
    private static final Pattern PROPERTY = Pattern.compile("\\bbalsa[:=](.*)");

    /// A whole command: a text of its own, or the end of a sentence.
    private static final Pattern SPELT_OUT =
            Pattern.compile("(?:[`>：]|: )balsa ([a-z](?:\\$\\{[^}]*}|[^'`<])*)");

    private static final Pattern TEXT = Pattern.compile("[`']([^`']*)[`']");
    private static final Pattern PLACEHOLDER = Pattern.compile("\\$\\{([^}]*)}");

    @Test
    void showsOnlyCommandsAndOptionsThatExist() throws IOException {
        var commands = new ArrayList<String>();
        try (var files = Files.list(DIRECTORY)) {
            for (var file : files.toList()) {
                commands.addAll(commands(Files.readString(file)));
            }
        }

        assertThat(commands)
                .contains("auth enable", "put --if-absent --lease 1 1 1", "lease grant 60")
                .anyMatch(command -> command.matches("serve .* --join 1"));
        assertThat(commands).allSatisfy(ConsoleCommandsTest::assertExists);
    }

    private static void assertExists(String command) {
        var arguments = command.replace("$NEW_ID", "4").split(" ", -1);
        assertThatCode(() -> Main.commandLine(List.of(arguments)).parseArgs(arguments))
                .doesNotThrowAnyException();
    }

    private static List<String> commands(String file) {
        var code = file.replaceAll("(?s)/\\*\\*.*?\\*/", "").replaceAll("`\\s+\\+ `", "");
        var given = found(PROPERTY, code).flatMap(line -> found(TEXT, line));
        return Stream.concat(given, found(SPELT_OUT, code))
                .flatMap(template -> filled(template, code))
                .toList();
    }

    /// The template with all combinations of examples for its placeholders.
    private static Stream<String> filled(String template, String code) {
        var placeholder = PLACEHOLDER.matcher(template);
        if (!placeholder.find()) {
            return Stream.of(template);
        }
        return examples(placeholder.group(1), code).stream()
                .flatMap(example -> filled(template.replace(placeholder.group(), example), code));
    }

    /// A constant that chooses between options stands for each of them.
    private static List<String> examples(String expression, String code) {
        var choice = Pattern.compile("const " + Pattern.quote(expression) + " = .* \\? (.*--.*)");
        var options = found(choice, code).flatMap(line -> found(TEXT, line)).toList();
        if (expression.equals("time")) {
            return List.of("2026-12-20T18:00:00Z");
        }
        return options.isEmpty()
                ? List.of(expression.contains("address") ? "10.0.0.4:2380" : "1")
                : options;
    }

    private static Stream<String> found(Pattern pattern, String text) {
        return pattern.matcher(text).results().map(match -> match.group(1));
    }
}

package io.balsa.scenarios.docs;

import static org.assertj.core.api.Assertions.assertThat;

import static java.util.concurrent.TimeUnit.MINUTES;

import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;

/// Runs the commands of each page in order, and compares the output that the page shows.
///
/// `-Ddocs.pages` selects pages by a regular expression that is searched in their paths, as in
/// `-Ddocs.pages=usage-guide`. `-Ddocs.pages=.` selects all.
class DocumentedCommandsIT {
    private static final Pattern SELECTED =
            Pattern.compile(System.getProperty("docs.pages", "^README"));

    private static final Pattern TOKEN = Pattern.compile("^(?!balsa: ).*fencing token (\\d+)$");

    static List<Page> pages() throws IOException {
        return Page.all().stream()
                .filter(page -> SELECTED.matcher(page.name()).find() && !page.steps().isEmpty())
                .toList();
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("pages")
    @Timeout(value = 20, unit = MINUTES)
    void worksAsWritten(Page page, @TempDir Path directory) throws Exception {
        try (var shell = new ShellSession(directory)) {
            for (var step : page.steps()) {
                shell.run(step.command(), step.output());
            }

            assertThat(fencingTokens(shell.lines())).isSorted().doesNotHaveDuplicates();
        }
    }

    /// The tokens that lock holders and leaders printed, in order.
    private static List<Long> fencingTokens(List<String> lines) {
        return lines.stream()
                .flatMap(line -> TOKEN.matcher(line).results())
                .map(token -> Long.valueOf(token.group(1)))
                .toList();
    }
}

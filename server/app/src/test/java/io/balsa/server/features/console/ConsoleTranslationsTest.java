package io.balsa.server.features.console;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/// Compares the translation table with the texts in the console's code.
class ConsoleTranslationsTest {
    private static final Path DIRECTORY =
            Path.of("src/main/resources/io/balsa/server/features/console");
    private static final String TEXT = "'((?:[^'\\\\\\n]|\\\\.)*)'";

    private static Set<String> found(String pattern, String text) {
        var found = new TreeSet<String>();
        Pattern.compile(pattern)
                .matcher(text)
                .results()
                .forEach(match -> {
                    for (var group = 1; group <= match.groupCount(); group++) {
                        found.add(match.group(group));
                    }
                });
        return found;
    }

    private static String sources() throws IOException {
        var sources = new StringBuilder();
        for (var name : ConsoleRoutes.OWN_FILES) {
            if (name.endsWith(".js") && !name.equals("chinese.js")) {
                sources.append(Files.readString(DIRECTORY.resolve(name)));
            }
        }
        return sources.toString();
    }

    @Test
    void translatesEveryTextIntoChinese() throws Exception {
        var sources = sources();
        var translated =
                found(
                        "(?m)^    %s: ".formatted(TEXT),
                        Files.readString(DIRECTORY.resolve("chinese.js")));
        var said = found("\\bt\\(\\s*" + TEXT, sources);
        said.addAll(found("(?s)\\bmany\\([^;]*?%s,\\s*%s".formatted(TEXT, TEXT), sources));

        assertThat(translated).containsAll(said);
        assertThat(
                        translated.stream()
                                .filter(text -> !sources.contains("'%s'".formatted(text)))
                                .collect(Collectors.toList()))
                .as("unused translations")
                .isEmpty();
    }
}

package io.balsa.client;

import static org.assertj.core.api.Assertions.assertThat;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Comparator.comparing;
import static java.util.Objects.requireNonNull;

import org.junit.jupiter.api.Test;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.TreeMap;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/// No dependency is added to the client unnoticed.
class LibrariesTest {
    private static final Pattern LIBRARY = Pattern.compile("(?m)^ +([\\w.-]+):([\\w.-]+):");

    /// Each with its group and its name.
    static List<MatchResult> libraries() throws Exception {
        try (var list =
                requireNonNull(
                        LibrariesTest.class.getResourceAsStream("/libraries.txt"),
                        "Maven writes it")) {
            return LIBRARY.matcher(new String(list.readAllBytes(), UTF_8))
                    .results()
                    .sorted(comparing(library -> library.group(2)))
                    .toList();
        }
    }

    @Test
    void thePageCountsAndListsThem() throws Exception {
        var libraries = libraries();
        var groups = new TreeMap<String, String>();
        for (var library : libraries) {
            groups.merge(library.group(1), library.group(2), "%s`, `%s"::formatted);
        }
        var rows =
                groups.entrySet().stream()
                        .map(group -> "| `%s` | `%s` |".formatted(group.getKey(), group.getValue()))
                        .toList();

        var page = Files.readString(Path.of("../docs/use/client.md"));
        var section = page.substring(page.indexOf("## Libraries"));
        assertThat(section).contains("brings %d libraries".formatted(libraries.size()));
        assertThat(section.lines().filter(line -> line.startsWith("| `")))
                .containsExactlyElementsOf(rows);
    }
}

package io.balsa.examples.sharded;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Pattern;

/// Checks that the code in docs/embed/many-groups.md comes from files that compile and run.
class ManyGroupsGuideTest {
    private static final Path GUIDE = Path.of("../../docs/embed/many-groups.md");
    private static final Pattern JAVA = Pattern.compile("(?s)```java\n(.*?)```");

    @Test
    void showsNoCodeThatDoesNotCompile() throws IOException {
        var sources = new StringBuilder();
        try (var files = Files.walk(Path.of("src"))) {
            for (var file : files.filter(Files::isRegularFile).toList()) {
                sources.append(Files.readString(file));
            }
        }

        assertThat(JAVA.matcher(Files.readString(GUIDE)).results().map(block -> block.group(1)))
                .hasSizeGreaterThan(5)
                .filteredOn(block -> sources.indexOf(block) < 0)
                .isEmpty();
    }
}

package io.balsa.embedded;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.nio.file.Files;
import java.nio.file.Path;

/// The program in docs/embed/member.md is [Reports], and does what the page says.
class GuideIT {
    private static final Path SOURCE = Path.of("src/test/java/io/balsa/embedded/Reports.java");

    @Test
    void showsAnExampleThatCompilesAndRuns(@TempDir Path directory) throws Exception {
        var source = Files.readString(SOURCE);
        var application = source.substring(source.indexOf("class Reports"));
        assertThat(Files.readString(Path.of("../../docs/embed/member.md"))).contains(application);

        for (var run = 1; run <= 2; run++) {
            Reports.main(new String[] {directory.toString()});
        }

        try (var member = EmbeddedMember.start(directory)) {
            assertThat(member.client().keys().text("reports")).contains("2");
        }
    }
}

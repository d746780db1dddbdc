package io.balsa.embedded;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.embedded.example.Reports;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.nio.file.Path;

/// The program in docs/embed/member.md does what the page says.
class GuideIT {
    @Test
    void countsItsRuns(@TempDir Path directory) throws Exception {
        for (var run = 1; run <= 2; run++) {
            Reports.main(new String[] {directory.toString()});
        }

        try (var member = EmbeddedMember.start(directory)) {
            assertThat(member.client().keys().text("reports")).contains("2");
        }
    }
}

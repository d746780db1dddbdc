package io.balsa.junit;

import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import org.junit.jupiter.api.Test;

import java.nio.file.Path;
import java.util.Map;

/// tests/compatibility/libraries runs [BalsaClusterIT] with members that do start.
class ProcessMemberIT {
    private static final Path JAVA = Path.of(System.getProperty("java.home"), "bin", "java");

    @Test
    void reportsAFailedStart() {
        assertThatIllegalStateException()
                .isThrownBy(() -> ProcessMember.start(JAVA, Map.of("no.such", "setting")))
                .withMessage("a member's process has ended: see its log on standard error");
    }
}

package io.balsa.server.main.startup;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.nio.file.AccessDeniedException;
import java.nio.file.FileSystemException;
import java.nio.file.Path;

class StartExceptionsTest {
    private final Path data = Path.of("data");

    @Test
    void pointsToThePermissionsIfAccessIsDenied() {
        assertThat(StartExceptions.data(data, new AccessDeniedException("data/FORMAT")))
                .hasMessageContainingAll("permission denied", "writable for this user");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"Input/output error", "Read-only file system", "No space left on device"})
    void pointsToTheDiskOtherwise(String reason) {
        assertThat(StartExceptions.data(data, new FileSystemException("data/FORMAT", null, reason)))
                .hasMessageContainingAll(reason, "its disk")
                .hasMessageNotContaining("for this user");
    }
}

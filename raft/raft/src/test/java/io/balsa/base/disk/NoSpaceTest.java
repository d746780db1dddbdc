package io.balsa.base.disk;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import org.junit.jupiter.api.Test;

import java.io.IOException;
import java.util.ArrayDeque;
import java.util.List;

class NoSpaceTest {
    @Test
    void repeatsAnOverwriteOnlyWhileTheDiskIsFull() throws IOException {
        var failures =
                new ArrayDeque<>(
                        List.of("No space left on device", "Disk quota exceeded", "I/O error"));
        NoSpace.Write write =
                () -> {
                    if (!failures.isEmpty()) {
                        throw new IOException(failures.remove());
                    }
                };

        assertThatIOException()
                .isThrownBy(() -> NoSpace.overwrite("segment", write))
                .withMessage("I/O error");

        failures.add("No space left on device");
        NoSpace.overwrite("segment", write);
        assertThat(failures).isEmpty();
    }
}

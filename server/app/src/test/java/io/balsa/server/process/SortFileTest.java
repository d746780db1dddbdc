package io.balsa.server.process;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.balsa.raft.log.DiskFullException;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;

class SortFileTest {
    @TempDir private Path directory;

    @Test
    void appendsBetweenReadsAndLeavesNothingBehind() throws IOException {
        var found = ByteBuffer.allocate(3);
        try (var file = SortFile.spaceIn(directory).files().create()) {
            file.append(2).write(new byte[] {1, 2});
            assertThat(file.read(0, ByteBuffer.allocate(1))).isEqualTo(1);
            file.append(2).write(new byte[] {3, 4});

            assertThat(file.size()).isEqualTo(4);
            assertThat(file.read(1, found)).isEqualTo(3);
        }
        assertThat(found.array()).containsExactly(2, 3, 4);
        assertThat(directory).isEmptyDirectory();
    }

    @Test
    void failsRatherThanFillTheDisk() throws IOException {
        try (var file = SortFile.spaceIn(directory).files().create()) {
            assertThatThrownBy(() -> file.append(Long.MAX_VALUE))
                    .isInstanceOf(DiskFullException.class)
                    .hasMessageContaining(directory.toString());
        }
    }
}

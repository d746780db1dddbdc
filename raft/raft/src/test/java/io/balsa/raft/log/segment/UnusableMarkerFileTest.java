package io.balsa.raft.log.segment;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.balsa.base.disk.FileDisk;
import io.balsa.raft.spi.CorruptLogException;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

class UnusableMarkerFileTest {
    @TempDir private Path directory;

    @Test
    void aLogThatWasMarkedDoesNotOpenAgainAndSaysWhy() throws IOException {
        var log = SegmentedLog.open(FileDisk.open(directory));
        log.markUnusable("it has diverged");
        log.close();

        assertThatThrownBy(() -> SegmentedLog.open(FileDisk.open(directory)))
                .isInstanceOf(CorruptLogException.class)
                .hasMessageContaining("must not be used again")
                .hasMessageEndingWith("it has diverged");
        assertThat(directory.resolve(UnusableMarkerFile.NAME))
                .content()
                .isEqualTo("it has diverged\n");
    }

    /// A crash may happen after the file was created and before its text was written.
    @Test
    void anEmptyMarkerFileStillCounts() throws IOException {
        SegmentedLog.open(FileDisk.open(directory)).close();
        Files.createFile(directory.resolve(UnusableMarkerFile.NAME));

        assertThatThrownBy(() -> SegmentedLog.open(FileDisk.open(directory)))
                .isInstanceOf(CorruptLogException.class);
    }
}

package io.balsa.server.main.startup.directory;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import io.balsa.raft.data.DataDirectory;
import io.balsa.raft.model.MemberId;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

class LogLocationTest {
    private static final List<String> LOGS = List.of("log");

    @TempDir private Path root;
    private DataDirectory data;
    private Path fast;

    @BeforeEach
    void createALog() throws IOException {
        data = DataDirectory.open(root.resolve("data"), 1, MemberId.of(1));
        fast = root.resolve("fast");
        Files.writeString(Files.createDirectory(data.path().resolve("log")).resolve("ballot"), "7");
    }

    @AfterEach
    void close() throws IOException {
        data.close();
    }

    @Test
    void movesTheLogOnceAndFollowsItsDirectory() throws IOException {
        Files.createDirectories(fast.resolve("lost+found"));
        LogLocation.arrange(data, fast, LOGS);
        var moved = Files.move(fast, root.resolve("moved"));

        LogLocation.arrange(data, moved, LOGS);

        assertThat(data.path().resolve("log")).doesNotExist();
        assertThat(LogLocation.of(data).resolve("log/ballot")).hasContent("7").startsWith(moved);
    }

    @Test
    void aMissingDiskIsNotMistakenForAnEmptyLog() throws IOException {
        LogLocation.arrange(data, fast, LOGS);
        Files.move(fast, root.resolve("unmounted"));

        assertThatIOException()
                .isThrownBy(() -> LogLocation.arrange(data, fast, LOGS))
                .withMessageContaining("mount its disk");
        assertThatIOException()
                .isThrownBy(() -> LogLocation.of(data))
                .withMessageContaining("mount its disk");
    }

    @Test
    void theSettingCannotBeDropped() throws IOException {
        LogLocation.arrange(data, fast, LOGS);

        assertThatIOException()
                .isThrownBy(() -> LogLocation.arrange(data, null, LOGS))
                .withMessageContaining("set storage.log_dir");
    }

    @Test
    void aNewDataDirectoryNeitherUsesNorDeletesAnOldLog() throws IOException {
        LogLocation.arrange(data, fast, LOGS);

        try (var wiped = DataDirectory.open(root.resolve("wiped"), 1, MemberId.of(1))) {
            LogLocation.arrange(wiped, fast, LOGS);

            assertThat(LogLocation.of(wiped)).isEmptyDirectory();
        }
        assertThat(LogLocation.of(data).resolve("log/ballot")).hasContent("7");
    }
}

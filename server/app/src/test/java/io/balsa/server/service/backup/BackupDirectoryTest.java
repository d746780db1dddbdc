package io.balsa.server.service.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.balsa.server.process.BackupFiles;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;

/// Backups in real files.
class BackupDirectoryTest {
    private static final Instant TEN = Instant.parse("2026-12-20T10:00:00Z");

    @TempDir private Path directory;

    @Test
    void leavesNothingOfABackupThatFails() throws IOException {
        var backups = new BackupDirectory(new BackupFiles(directory.resolve("new")), 7);
        assertThat(backups.newest()).isNull();
        backups.save(TEN, out -> out.write("whole".getBytes(UTF_8)));

        var failure = new IOException("no space left");
        assertThatThrownBy(() ->
                        backups.save(
                                TEN.plusSeconds(60),
                                out -> {
                                    out.write(1);
                                    throw failure;
                                }))
                .isSameAs(failure);

        assertThat(directory.resolve("new"))
                .isDirectoryContaining("glob:**/member-7-20261220T100000Z.db");
        assertThat(directory.resolve("new").toFile().list()).hasSize(1);
        assertThat(backups.newest()).isEqualTo(TEN);
    }

    @Test
    void countsOnlyBackupsOfThisMember() throws IOException {
        var one = new BackupDirectory(new BackupFiles(directory), 1);
        var eleven = new BackupDirectory(new BackupFiles(directory), 11);
        one.save(TEN, out -> {});
        eleven.save(TEN.plusSeconds(60), out -> {});
        one.keep(0);
        assertThat(one.newest()).isNull();
        assertThat(eleven.newest()).isEqualTo(TEN.plusSeconds(60));
    }
}

package io.balsa.server.service.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import static java.nio.charset.StandardCharsets.UTF_8;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.AppenderBase;

import com.google.protobuf.ByteString;

import io.balsa.raft.log.disk.FileDisk;
import io.balsa.server.TestMembers;
import io.balsa.server.process.BackupFiles;
import io.balsa.server.service.backup.snapshot.Progress;
import io.balsa.server.service.backup.snapshot.SnapshotFile;
import io.balsa.server.service.backup.snapshot.SnapshotFile.Checksum;
import io.balsa.server.service.backup.snapshot.SortSpace;
import io.balsa.wire.etcd.KVGrpc;
import io.balsa.wire.etcd.PutRequest;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import org.slf4j.LoggerFactory;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;

@Isolated("it reads the log")
class ScheduledBackupsIT {
    private static final Instant TEN = Instant.parse("2026-12-20T10:00:00Z");

    @RegisterExtension final TestMembers members = new TestMembers();

    @TempDir private Path directory;

    @Test
    void backsUpPeriodicallyAndKeepsTheNewest() throws Exception {
        var other = Files.createFile(directory.resolve("member-1-notes.db"));
        var server =
                members.alone(
                        Map.of(
                                "backup.dir", directory.toString(),
                                "backup.interval_secs", "1",
                                "backup.keep", "2"));
        var put = PutRequest.newBuilder().setKey(ByteString.copyFromUtf8("k")).build();
        var revision =
                KVGrpc.newBlockingStub(members.channel(server)).put(put).getHeader().getRevision();

        TestMembers.await(() -> !backups().isEmpty() && revision(backups().getLast()) == revision);
        var first = backups().getFirst();
        TestMembers.await(() -> !Files.exists(first));

        assertThat(backups()).hasSizeBetween(1, 3);
        assertThat(other).exists();
    }

    /// An empty member cannot tell whether it is new or was wiped.
    @Test
    void savesNothingAtAnEmptyMemberThatNoLeaderHasBroughtUpToDate() throws Exception {
        var warnings = new CopyOnWriteArrayList<String>();
        var appender =
                new AppenderBase<ILoggingEvent>() {
                    @Override
                    protected void append(ILoggingEvent event) {
                        warnings.add(event.getFormattedMessage());
                    }
                };
        var log = (Logger) LoggerFactory.getLogger(ScheduledBackups.class);
        appender.start();
        log.setLevel(Level.WARN);
        log.addAppender(appender);
        try {
            var settings = members.settingsOfThree().getLast();
            settings.put("backup.dir", directory.toString());
            members.start(settings);

            var rejection = "backup to " + directory;
            TestMembers.await(() ->
                    !backups().isEmpty()
                            || warnings.stream().anyMatch(line -> line.contains(rejection)));
        } finally {
            log.detachAppender(appender);
            log.setLevel(null);
        }
        assertThat(backups()).isEmpty();
    }

    private List<Path> backups() {
        try (var files = Files.list(directory)) {
            return files.filter(file -> file.toString().matches(".*-\\d+T\\d+Z\\.db"))
                    .sorted()
                    .toList();
        } catch (IOException failure) {
            throw new AssertionError(failure);
        }
    }

    private static long revision(Path file) {
        try (var snapshot =
                SnapshotFile.open(
                        FileDisk.openReadOnly(file),
                        SortSpace.HEAP,
                        Progress.IGNORED,
                        Checksum.REQUIRED)) {
            return snapshot.revision();
        } catch (IOException gone) {
            return 0; // Too old already.
        }
    }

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

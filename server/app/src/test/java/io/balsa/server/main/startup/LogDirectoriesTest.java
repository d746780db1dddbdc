package io.balsa.server.main.startup;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.raft.data.DataDirectory;
import io.balsa.raft.log.segment.SegmentedLog;
import io.balsa.raft.model.Ballot;
import io.balsa.raft.model.EntryId;
import io.balsa.raft.model.MemberId;
import io.balsa.raft.spi.Entry;
import io.balsa.raft.spi.LogWrite;
import io.balsa.server.main.config.ServerConfig.LogKind;

import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

@Order(1) // Slow classes start first.
class LogDirectoriesTest {
    private static final EntryId BASE = new EntryId(2, 40);
    private static final Ballot BALLOT = new Ballot(3, MemberId.of(2));

    @TempDir private Path directory;

    private static LogDirectories open(DataDirectory directory) throws IOException {
        return new LogDirectories(directory, SegmentedLog.PAGE_BYTES);
    }

    private DataDirectory directory() throws IOException {
        return DataDirectory.open(directory, 1, MemberId.of(1));
    }

    /// More than is read at once.
    private static List<Entry> entries() {
        var entries = new ArrayList<Entry>();
        for (var index = BASE.index() + 1; index <= BASE.index() + 12; index++) {
            var payload = ByteBuffer.allocate(1_000_000).putLong(0, index);
            entries.add(new Entry(new EntryId(3, index), Entry.Kind.COMMAND, payload));
        }
        return entries;
    }

    private static LogKind other(LogKind kind) {
        return kind == LogKind.SEGMENTED ? LogKind.ROCKSDB : LogKind.SEGMENTED;
    }

    private void create(LogKind kind) throws IOException {
        try (var directory = directory();
                var log = open(directory).files(kind).open()) {
            log.write(new LogWrite(BALLOT, BASE, BASE.index(), entries()));
        }
    }

    private void assertHolds(LogKind kind) throws IOException {
        try (var directory = directory()) {
            var directories = open(directory);
            assertThat(directories.present(other(kind))).isEqualTo(kind);
            try (var log = directories.files(kind).open()) {
                assertThat(log.recovery().ballot()).isEqualTo(BALLOT);
                assertThat(log.recovery().log().previous()).isEqualTo(BASE);
                assertThat(log.read(BASE.index() + 1, 100, Long.MAX_VALUE)).isEqualTo(entries());
            }
        }
    }

    @ParameterizedTest
    @EnumSource
    void copiesALogWithItsBallotAndBase(LogKind from) throws IOException {
        create(from);
        try (var directory = directory()) {
            var directories = open(directory);
            try (var log = directories.files(from).open()) {
                directories.copy(log, other(from));
            }
            directories.keepOnly(other(from));
        }
        assertHolds(other(from));
    }

    @ParameterizedTest
    @EnumSource
    void usesTheConfiguredKindAfterACrashFollowingTheCopy(LogKind wanted) throws IOException {
        create(LogKind.SEGMENTED);
        try (var directory = directory()) {
            var directories = open(directory);
            try (var log = directories.files(LogKind.SEGMENTED).open()) {
                directories.copy(log, LogKind.ROCKSDB);
            }
        }
        try (var directory = directory()) {
            var directories = open(directory);
            assertThat(directories.present(wanted)).isEqualTo(wanted);
            directories.keepOnly(wanted);
        }
        assertHolds(wanted);
    }

    @Test
    void discardsAnIncompleteCopy() throws IOException {
        create(LogKind.SEGMENTED);
        Files.createDirectories(directory.resolve("log-rocksdb.new/database"));
        try (var directory = directory()) {
            var directories = open(directory);
            assertThat(directories.present(LogKind.ROCKSDB)).isEqualTo(LogKind.SEGMENTED);
            directories.keepOnly(LogKind.SEGMENTED);
        }
        assertThat(directory.resolve("log-rocksdb.new")).doesNotExist();
        assertHolds(LogKind.SEGMENTED);
    }

    @Test
    void usesTheConfiguredKindInANewDirectory() throws IOException {
        try (var directory = directory()) {
            assertThat(open(directory).present(LogKind.ROCKSDB)).isEqualTo(LogKind.ROCKSDB);
        }
    }
}

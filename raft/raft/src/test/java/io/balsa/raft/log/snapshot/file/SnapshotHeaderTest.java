package io.balsa.raft.log.snapshot.file;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.balsa.base.disk.FileDisk;
import io.balsa.raft.core.SnapshotMetadata;
import io.balsa.raft.model.EntryId;
import io.balsa.raft.model.Membership;
import io.balsa.raft.model.MembershipEntry;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Path;

class SnapshotHeaderTest {
    private static final int VERSION_OFFSET = 8;
    private static final int CHECKSUM_OFFSET = 12;

    @Test
    void rejectsAnUnknownVersionWithoutReportingCorruption(@TempDir Path directory)
            throws IOException {
        var last = new EntryId(1, 1);
        var metadata = new SnapshotMetadata(last, new MembershipEntry(last, Membership.NONE));
        var header = SnapshotHeader.ofDraft(metadata, 0).encoded();
        header.putInt(VERSION_OFFSET, SnapshotHeader.CHARTER_VERSION + 1)
                .putInt(CHECKSUM_OFFSET, 0);
        header.putInt(CHECKSUM_OFFSET, SnapshotFormat.sum(header));

        try (var file = FileDisk.open(directory).create("snapshot", header.capacity())) {
            file.write(0, header);
            assertThatThrownBy(() -> SnapshotHeader.read(file))
                    .isExactlyInstanceOf(IOException.class)
                    .hasMessageContaining("format version " + (SnapshotHeader.CHARTER_VERSION + 1));
        }
    }
}

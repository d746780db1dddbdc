package io.balsa.raft.net;

import io.balsa.raft.data.Inventory;
import io.balsa.raft.model.EntryId;
import io.balsa.raft.model.MemberId;
import io.balsa.raft.spi.Entry;

import org.jspecify.annotations.Nullable;

import java.nio.ByteBuffer;
import java.util.List;

/// The messages with which a damaged member finds out how to recover, and restores its log.
public sealed interface RepairMessage {
    /// The approximate size of its content.
    default long bytes() {
        return switch (this) {
            case Entries entries ->
                    entries.entries.stream()
                            .mapToLong(entry -> PeerMessage.ENTRY_BYTES + entry.payloadBytes())
                            .sum();
            case SnapshotBytes part -> part.content.remaining();
            case Report report ->
                    report.inventory == null
                            ? 0
                            : PeerMessage.ENTRY_BYTES * report.inventory.spans().size();
            case Request unused -> 0;
        };
    }

    /// What a damaged member asks of another. If that cannot help, it does not respond.
    sealed interface Request extends RepairMessage {}

    /// Asks for a [Report].
    record ReportRequest() implements Request {}

    /// What a member has: see `PeerData`.
    record Report(
            @Nullable MemberId leader,
            EntryId last,
            long commitIndex,
            @Nullable Inventory inventory)
            implements RepairMessage {}

    /// Asks for consecutive entries of one term.
    record EntriesRequest(EntryId first, long lastIndex) implements Request {}

    /// The first of the requested entries; at least one.
    record Entries(List<Entry> entries) implements RepairMessage {
        public Entries {
            if (entries.isEmpty()) {
                throw new IllegalArgumentException("a response has at least one entry");
            }
        }
    }

    /// Asks for a part of the latest snapshot.
    record SnapshotBytesRequest(long position) implements Request {}

    /// The response to a [SnapshotBytesRequest].
    ///
    /// @param content must not be modified afterwards
    record SnapshotBytes(long position, ByteBuffer content) implements RepairMessage {}
}

package io.balsa.kv.store.files;

import io.balsa.base.Disk;
import io.balsa.base.DiskFile;
import io.balsa.kv.store.model.Bytes;
import io.balsa.kv.store.model.KeyValue;
import io.balsa.kv.store.model.ValueAddress;
import io.balsa.kv.store.model.ValueLoading.ValueSource;
import io.balsa.kv.store.model.ValueUnavailableException;

import org.jspecify.annotations.Nullable;

import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/// The latest change of each key in the revision files of stopped members, for a salvage without
/// any snapshot. The values stay in the files, which are open until this is closed. Not
/// thread-safe.
public final class LatestInFiles implements Closeable {
    private final List<DiskFile> opened = new ArrayList<>();
    private final Map<Bytes, Change> latest = new HashMap<>();

    private long revision = Checkpoint.NONE.revision();
    private long cleanedAt;
    private @Nullable Change lastPut;

    private record Change(ValueAddress address, KeyValue result) {}

    /// Reads the files of one member.
    ///
    /// @param withAhead whether to include received files that end after its own, and so may be far
    ///   ahead of its log. Earlier ones always count, because they may have replaced its own
    public void add(Disk disk, boolean withAhead) throws IOException {
        for (var suffix : FileName.WITH_RECORDS) {
            for (var name : FileName.list(disk, suffix)) {
                if (suffix.equals(FileName.RECEIVED) && name.last() > revision && !withAhead) {
                    continue;
                }
                opened.add(disk.open(name.with(suffix)));
                add(opened.getLast(), name);
                cleanedAt = Math.max(cleanedAt, name.cleanedAt());
                revision = Math.max(revision, name.isTail() ? 0 : name.last());
            }
        }
    }

    private void add(DiskFile file, FileName name) throws IOException {
        var scan = new FileScan(file, name, ValueAddress.startOf(name.first()));
        for (var record = scan.nextRecord(); record != null; record = scan.nextRecord()) {
            if (record.isGap()) {
                continue;
            }
            var address = record.address();
            var result = keyValue(record, file, scan.position());
            var other = latest.get(result.key());
            if (other == null
                    || other.address.isBefore(address)
                    || (other.address.equals(address) && other.result.isLost())) {
                latest.put(result.key(), new Change(address, result));
            }
            if (result.version() > 0
                    && !result.isLost()
                    && (lastPut == null || lastPut.address.isBefore(address))) {
                lastPut = new Change(address, result);
            }
            revision = Math.max(revision, record.revision());
        }
    }

    private static KeyValue keyValue(ChangeReader record, DiskFile file, long end) {
        ValueSource value =
                (keyValue, target) -> {
                    try {
                        var bytes = ByteBuffer.allocate(keyValue.valueSize());
                        file.read(end - bytes.capacity(), bytes);
                        if (ChangeFormat.checksum(bytes, 0, bytes.capacity())
                                != keyValue.valueChecksum()) {
                            throw new CorruptFileException("it has changed since it was verified");
                        }
                        target.put(bytes.flip());
                    } catch (IOException failure) {
                        throw new ValueUnavailableException(keyValue, failure);
                    }
                };
        var result = record.change(value).keyValue();
        return record.hasIntactValue()
                ? result
                : result.withLostValue(result.valueSize(), result.valueChecksum());
    }

    /// The last revision of which anything was found.
    public long revision() {
        return revision;
    }

    /// The result of the last put that is intact, even if its key was deleted since; null if there
    /// is none.
    public @Nullable KeyValue lastPut() {
        return lastPut == null ? null : lastPut.result;
    }

    /// Deletions before this revision may have been cleaned away, unlike the keys that they
    /// deleted.
    public long cleanedAt() {
        return cleanedAt;
    }

    /// The results of the changes after a revision, in their order. A deleted key has version 0.
    public List<KeyValue> changedAfter(long before) {
        return latest.values().stream()
                .filter(change -> change.address.revision() > before)
                .sorted(Comparator.comparing(Change::address))
                .map(Change::result)
                .toList();
    }

    /// In revision order.
    public List<KeyValue> keyValues() {
        return changedAfter(0).stream().filter(keyValue -> keyValue.version() > 0).toList();
    }

    @Override
    public void close() throws IOException {
        for (var file : opened) {
            file.close();
        }
    }
}

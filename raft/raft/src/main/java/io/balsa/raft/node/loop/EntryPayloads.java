package io.balsa.raft.node.loop;

import static io.balsa.base.check.Check.check;

import io.balsa.raft.core.Effect;
import io.balsa.raft.core.Effect.Send;
import io.balsa.raft.core.Message;
import io.balsa.raft.core.PendingBytes;
import io.balsa.raft.core.SnapshotMetadata;
import io.balsa.raft.model.EntryId;
import io.balsa.raft.model.LogSlice;
import io.balsa.raft.net.PeerMessage;
import io.balsa.raft.net.PeerTransport;
import io.balsa.raft.node.apply.Applier;
import io.balsa.raft.node.options.NodeLimits;
import io.balsa.raft.spi.Entry;
import io.balsa.raft.spi.EntrySizeTable;
import io.balsa.raft.spi.LogWrite;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/// Resolves entry payloads. The core refers only to log ranges; this class supplies their entries
/// for the disk, other members and the state machine. Runs on the event loop only.
final class EntryPayloads {
    private final Lanes<?> lanes;
    private final DiskWriter writer;
    private final LogReader reader;
    private final Applier<?> applier;
    private final PeerTransport.Link link;
    private final EntrySizeTable sizes;
    private final EntryCache cache;
    private final long bufferedBytesMax;

    /// The memory of the writes in progress, by their sequence numbers.
    private final PendingBytes unwritten = new PendingBytes();

    /// Entries that arrived with this iteration's events, staged until the core has decided which
    /// of them to append: single entries, and consecutive runs.
    private final Map<EntryId, Entry> stagedSingly = new HashMap<>();

    private final List<List<Entry>> stagedRuns = new ArrayList<>();

    /// The last entry that was passed to the state machine.
    private long dispatchedIndex;

    private volatile long unwrittenBytes;

    /// @param link the link to other members
    /// @param bufferedBytesMax how much may wait for the disk while the leader is asked for more
    EntryPayloads(
            RestoredState restoredState,
            Lanes<?> lanes,
            PeerTransport.Link link,
            long bufferedBytesMax) {
        this.lanes = lanes;
        writer = lanes.writer();
        reader = lanes.reader();
        applier = lanes.applier();
        this.link = link;
        var state = restoredState.state();
        sizes = restoredState.sizes();
        cache = reader.cache();
        this.bufferedBytesMax = bufferedBytesMax;
        dispatchedIndex = state.commitIndex();
    }

    /// Stages consecutive entries that the core may append before the iteration ends.
    void stage(List<Entry> run) {
        if (!run.isEmpty()) {
            stagedRuns.add(run);
        }
    }

    /// Stages an entry that the core may append.
    void stage(Entry entry) {
        stagedSingly.put(entry.id(), entry);
    }

    void persist(Effect.Persist persist) {
        LogWrite write = null;
        var bytes = 0L;
        var change = persist.log();
        if (change != null) {
            var base = change.entries().previous();
            var entries = staged(change.entries());
            beginAfter(base.index(), persist.snapshot() != null);
            for (var at = 0; at < entries.size(); at++) {
                var size = entries.get(at).payloadBytes();
                sizes.append(size);
                bytes += size;
            }
            cache.append(entries, bytes);
            unwritten.add(persist.sequence(), NodeLimits.ENTRY_BYTES * entries.size() + bytes);
            var reset = persist.snapshot() == null ? null : base;
            write = new LogWrite(persist.ballot(), reset, base.index(), entries);
        } else if (persist.ballot() != null) {
            write = new LogWrite(persist.ballot(), sizes.lastIndex(), List.of());
        }
        writer.add(new DiskWriter.Job(persist.sequence(), write, bytes, persist.then()));
    }

    /// The entries of `slice`. Entries with the same id are identical (§5.3), so it does not matter
    /// which message they came with.
    private List<Entry> staged(LogSlice slice) {
        for (var run : stagedRuns.reversed()) {
            if (isAllOf(slice, run)) {
                return run;
            }
        }
        var entries = new ArrayList<Entry>((int) slice.length());
        while (entries.size() < slice.length()) {
            var index = slice.firstIndex() + entries.size();
            var id = new EntryId(slice.termAt(index), index);
            if (!addRun(id, slice, entries)) {
                var entry = stagedSingly.get(id);
                check(entry != null, "every new entry came with a payload");
                entries.add(entry);
            }
        }
        return List.copyOf(entries);
    }

    /// If the first and last entries are equal, so are all between them (§5.3, Log Matching).
    private static boolean isAllOf(LogSlice slice, List<Entry> run) {
        return run.size() == slice.length()
                && run.getLast().id().equals(slice.lastEntry())
                && run.getFirst().id().equals(slice.termStarts().getFirst());
    }

    /// Adds the staged entries from `id` on, as far as they match the slice.
    private boolean addRun(EntryId id, LogSlice slice, List<Entry> entries) {
        for (var run : stagedRuns.reversed()) {
            var place = id.index() - run.getFirst().id().index();
            if (place < 0 || place >= run.size() || !run.get((int) place).id().equals(id)) {
                continue;
            }
            var size = entries.size();
            for (var at = (int) place; at < run.size(); at++) {
                var entry = run.get(at);
                var index = entry.id().index();
                if (index > slice.lastIndex() || entry.id().term() != slice.termAt(index)) {
                    break;
                }
                entries.add(entry);
            }
            return entries.size() > size;
        }
        return false;
    }

    private void beginAfter(long index, boolean isReset) {
        if (isReset) {
            cache.reset(index);
            sizes.reset(index);
        } else {
            cache.truncateAfter(index);
            sizes.truncateAfter(index);
        }
    }

    void send(Send send) {
        if (send.message() instanceof Message.AppendEntries append) {
            var entries = cache.of(append.entries());
            if (entries == null) {
                reader.add(new LogReader.Request(send, cache.endOf(append.entries())));
                return;
            }
            link.send(send.to(), new PeerMessage.Protocol(append, entries));
        } else if (!(send.message() instanceof Message.Buffered)
                || unwrittenBytes <= bufferedBytesMax) {
            link.send(send.to(), PeerMessage.Protocol.withoutEntries(send.message()));
        }
    }

    /// Passes committed entries to the apply lane, and returns their size. If that lane is far
    /// behind, it reads them from disk instead, which bounds memory use.
    long commit(long index) {
        var isNear = cache.has(applier.appliedIndex() + 1);
        var entries = isNear ? cache.between(dispatchedIndex + 1, index) : null;
        applier.apply(index, entries);
        var bytes = 0L;
        for (var at = dispatchedIndex + 1; at <= index; at++) {
            bytes += NodeLimits.ENTRY_BYTES + sizes.bytesAt(at);
        }
        dispatchedIndex = index;
        return bytes;
    }

    void restore(SnapshotMetadata snapshot) {
        applier.restore(snapshot);
        dispatchedIndex = snapshot.last().index();
    }

    void purge(EntryId through) {
        sizes.purgeThrough(through.index());
        lanes.purge(through);
    }

    /// Ends the iteration: discards staged entries, and evicts cached ones up to `settledThrough`.
    void endIteration(long settledThrough, long durableIndex) {
        unwrittenBytes = unwritten.bytes(writer.written());
        cache.setDurableIndex(durableIndex);
        stagedSingly.clear();
        stagedRuns.clear();
        cache.trim(settledThrough, dispatchedIndex);
    }

    /// The memory of the entries that wait for the disk. Can be called on any thread.
    long unwrittenBytes() {
        return unwrittenBytes;
    }

    /// Evicts all entries that can be read from disk instead.
    void shrinkCache() {
        cache.trim(dispatchedIndex, dispatchedIndex);
    }

    long cachedBytes() {
        return cache.bytes();
    }

    EntrySizeTable sizes() {
        return sizes;
    }
}

package io.balsa.raft.node.recovery;

import io.balsa.raft.RaftState;
import io.balsa.raft.data.Milestone;
import io.balsa.raft.log.RecordedCommit;
import io.balsa.raft.log.repair.CommitRecord;
import io.balsa.raft.model.EntryId;
import io.balsa.raft.spi.Entry;
import io.balsa.raft.spi.LogStore;
import io.balsa.raft.spi.LogWrite;
import io.balsa.raft.spi.RecoveredLog;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.io.IOException;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BinaryOperator;
import java.util.function.Supplier;
import java.util.stream.Stream;

/// A log whose committed end is recorded in the [CommitRecord], off the write path, and which gives
/// up no entry before that end without keeping it.
///
/// Raft never truncates a committed entry. But a voter whose disk was rolled back can elect a
/// leader that lacks one, and this member does not remember its commit index across a restart.
public final class GuardedLog implements LogStore, RecordedCommit {
    private static final Logger LOG = LoggerFactory.getLogger(GuardedLog.class);

    public static final int TERM_STARTS_MAX = 32;

    private final LogStore log;
    private final CommitRecord record;

    /// The last index of each term that the log had when it was opened.
    private final Map<Long, Long> termEnds = new HashMap<>();

    private volatile @Nullable Supplier<RaftState> member;
    private volatile boolean hasDropped;

    /// The first entries of the latest terms in the log. Only the log's thread replaces it.
    private volatile List<Milestone> termStarts = List.of();

    /// Guarded by this.
    private boolean isClosed;

    public GuardedLog(LogStore log, CommitRecord record) throws IOException {
        this.log = log;
        this.record = record;
        this.hasDropped = !record.dropped().isEmpty();
        var starts = log.recovery().log().termStarts();
        var end = log.recovery().log().lastIndex();
        for (var start : starts.reversed()) {
            termEnds.put(start.term(), end);
            end = start.index() - 1;
        }
        for (var start :
                starts.subList(Math.max(0, starts.size() - TERM_STARTS_MAX), starts.size())) {
            if (record.hasMilestone(start.term())) {
                note(start, 0);
            } else {
                log.read(start.index(), start.index(), 1).forEach(this::note);
            }
        }
    }

    /// The first entries of the terms that are no milestones yet.
    public List<Milestone> termStarts() {
        return termStarts.stream()
                .filter(start -> !record.hasMilestone(start.id().term()))
                .toList();
    }

    /// The last entry that the log had when it was opened, and that its own record or one of these
    /// shows to be committed. A committed entry commits all earlier ones of its term.
    public EntryId lastCommitted(Stream<EntryId> committed) {
        return committed
                .filter(entry -> termEnds.containsKey(entry.term()))
                .map(entry ->
                        new EntryId(
                                entry.term(),
                                Math.min(entry.index(), termEnds.getOrDefault(entry.term(), 0L))))
                .reduce(record.committed(), BinaryOperator.maxBy(Comparator.naturalOrder()));
    }

    @Override
    public long committedIndex() {
        return record.committed().index();
    }

    public void follow(Supplier<RaftState> state) {
        member = state;
    }

    /// The recorded milestones, and those that [#advance] would add for `committed`. Never blocks.
    public List<Milestone> milestones(EntryId committed) {
        return committed.index() > 0 && !record.hasMilestone(committed.term())
                ? record.milestonesWith(newMilestones(committed))
                : record.milestones();
    }

    /// The last durable entry that is committed.
    public EntryId committed(RaftState state) {
        var index = Math.min(state.commitIndex(), state.log().durableIndex());
        var entry = index == state.lastEntry().index() ? state.lastEntry() : entryAt(index);
        var recorded = record.committed();
        return entry.index() > recorded.index() ? entry : recorded;
    }

    /// [EntryId#NONE] if it is before the latest terms.
    private EntryId entryAt(long index) {
        return termStarts.stream()
                .filter(start -> start.id().index() <= index)
                .map(start -> new EntryId(start.id().term(), index))
                .reduce(EntryId.NONE, (earlier, last) -> last);
    }

    /// Records how far the log is committed. Call it periodically; it blocks on the disk.
    public synchronized void advance() {
        var source = member;
        if (source == null || isClosed) {
            return;
        }
        var entry = committed(source.get());
        try {
            if (record.isBehind(entry) && !record.hasMilestone(entry.term())) {
                record.setMilestones(milestones(entry));
            }
            record.advance(entry);
        } catch (IOException failure) {
            LOG.debug("could not record the end of the log: {}", failure.getMessage());
        }
    }

    /// Where the terms up to a committed entry begin and end, if that is not recorded yet.
    private List<Milestone> newMilestones(EntryId committed) {
        // One entry of its term shows that the log before it is the committed one.
        var starts =
                termStarts().stream()
                        .filter(start -> start.id().index() <= committed.index())
                        .toList();
        return starts.isEmpty() || starts.getLast().id().term() != committed.term()
                ? List.of(new Milestone(committed))
                : starts.stream()
                        .flatMap(start ->
                                Stream.of(new Milestone(entryAt(start.id().index() - 1)), start))
                        .filter(entry -> entry.id().index() > 0)
                        .toList();
    }

    /// Raises the same alarm for the entries of another member.
    public void reportLoss(long other, String text) throws IOException {
        record.reportLoss(other, text);
        hasDropped = true;
    }

    /// The files with committed entries that were overwritten.
    public List<String> dropped() {
        try {
            return hasDropped ? record.dropped() : List.of();
        } catch (IOException unreadable) {
            return List.of("dropped-*");
        }
    }

    @Override
    public void write(LogWrite write) throws IOException {
        var committed = record.committed();
        var isTruncation = write.reset() != null || !write.entries().isEmpty();
        if (isTruncation && write.keepThrough() < committed.index()) {
            synchronized (this) {
                var file = record.keep(log, write.keepThrough() + 1);
                hasDropped = true;
                LOG.error(
                        "the leader overwrites the committed entries {} to {}, so acknowledged"
                                + " writes are lost: a voter has returned with an older copy of"
                                + " its data. They are kept in recovery/{}",
                        write.keepThrough() + 1,
                        committed.index(),
                        file);
            }
        }
        log.write(write);
        var last = termStarts.isEmpty() ? null : termStarts.getLast();
        if (write.reset() != null) {
            termStarts = List.of();
        } else if (isTruncation && last != null && last.id().index() > write.keepThrough()) {
            termStarts =
                    termStarts.stream()
                            .filter(start -> start.id().index() <= write.keepThrough())
                            .toList();
        }
        if (!write.entries().isEmpty() && write.entries().getLast().id().term() > lastTerm()) {
            write.entries().forEach(this::note);
        }
    }

    private long lastTerm() {
        return termStarts.isEmpty() ? 0 : termStarts.getLast().id().term();
    }

    private void note(Entry entry) {
        note(entry.id(), entry.leadership());
    }

    private void note(EntryId entry, long leadership) {
        if (entry.term() > lastTerm()) {
            var start = new Milestone(entry, leadership);
            var kept = termStarts.stream().skip(termStarts.size() / TERM_STARTS_MAX);
            termStarts = Stream.concat(kept, Stream.of(start)).toList();
        }
    }

    @Override
    public RecoveredLog recovery() {
        return log.recovery();
    }

    @Override
    public void purge(EntryId through) throws IOException {
        log.purge(through);
    }

    @Override
    public List<Entry> read(long firstIndex, long lastIndex, long bytesMax) throws IOException {
        return log.read(firstIndex, lastIndex, bytesMax);
    }

    @Override
    public void markUnusable(String reason) throws IOException {
        log.markUnusable(reason);
    }

    @Override
    public synchronized void close() throws IOException {
        try (log) {
            advance();
            advance(); // Syncs, since nothing is new.
            isClosed = true;
        }
    }
}

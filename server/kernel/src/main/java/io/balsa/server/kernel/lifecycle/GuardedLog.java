package io.balsa.server.kernel.lifecycle;

import io.balsa.raft.RaftState;
import io.balsa.raft.model.EntryId;
import io.balsa.raft.net.Identity;
import io.balsa.raft.spi.Entry;
import io.balsa.raft.spi.LogStore;
import io.balsa.raft.spi.LogWrite;
import io.balsa.raft.spi.RecoveredLog;
import io.balsa.wire.v1.JoinResponse;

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

/// A log whose committed end is recorded in the [RecoveryFiles], off the write path, and which
/// gives up no entry before that end without keeping it.
///
/// Raft never truncates a committed entry. But a voter whose disk was rolled back can elect a
/// leader that lacks one, and this member does not remember its commit index across a restart.
final class GuardedLog implements LogStore {
    private static final Logger LOG = LoggerFactory.getLogger(GuardedLog.class);

    static final int TERM_STARTS_MAX = 32;

    private static final int RECORDS_PER_SYNC = 10;

    private final LogStore log;
    private final RecoveryFiles files;

    /// The last index of each term that the log had when it was opened.
    private final Map<Long, Long> termEnds = new HashMap<>();

    private volatile @Nullable Supplier<RaftState> member;
    private volatile boolean hasDropped;

    /// The first entries of the latest terms in the log. Only the log's thread replaces it.
    private volatile List<JoinResponse.Entry> termStarts = List.of();

    // Guarded by this.
    private int unsyncedRecords;
    private boolean isClosed;

    GuardedLog(LogStore log, RecoveryFiles files) throws IOException {
        this.log = log;
        this.files = files;
        this.hasDropped = !files.dropped().isEmpty();
        var starts = log.recovery().log().termStarts();
        var end = log.recovery().log().lastIndex();
        for (var start : starts.reversed()) {
            termEnds.put(start.term(), end);
            end = start.index() - 1;
        }
        for (var start :
                starts.subList(Math.max(0, starts.size() - TERM_STARTS_MAX), starts.size())) {
            if (files.hasMilestone(start.term())) {
                note(start, 0);
            } else {
                log.read(start.index(), start.index(), 1).forEach(this::note);
            }
        }
    }

    /// The first entries of the terms that are no milestones yet.
    List<JoinResponse.Entry> termStarts() {
        return termStarts.stream().filter(start -> !files.hasMilestone(start.getTerm())).toList();
    }

    /// The last entry that the log had when it was opened, and that its own record or one of these
    /// shows to be committed. A committed entry commits all earlier ones of its term.
    EntryId lastCommitted(Stream<EntryId> committed) {
        return committed
                .filter(entry -> termEnds.containsKey(entry.term()))
                .map(entry ->
                        new EntryId(
                                entry.term(),
                                Math.min(entry.index(), termEnds.getOrDefault(entry.term(), 0L))))
                .reduce(files.committed(), BinaryOperator.maxBy(Comparator.naturalOrder()));
    }

    void follow(Supplier<RaftState> state) {
        member = state;
    }

    /// The recorded history, and what [#record] would add now. Never blocks.
    JoinResponse history(Identity self, RaftState state) {
        var entry = committed(state);
        var history = files.history(self).setCommitted(Survey.entry(entry));
        if (entry.index() > 0 && !files.hasMilestone(entry.term())) {
            history.clearMilestones().addAllMilestones(files.milestonesWith(newMilestones(entry)));
        }
        return history.build();
    }

    /// The last durable entry that is committed.
    private EntryId committed(RaftState state) {
        var index = Math.min(state.commitIndex(), state.log().durableIndex());
        var entry = index == state.lastEntry().index() ? state.lastEntry() : entryAt(index);
        var recorded = files.committed();
        return entry.index() > recorded.index() ? entry : recorded;
    }

    /// [EntryId#NONE] if it is before the latest terms.
    private EntryId entryAt(long index) {
        return termStarts.stream()
                .filter(start -> start.getIndex() <= index)
                .map(start -> new EntryId(start.getTerm(), index))
                .reduce(EntryId.NONE, (_, last) -> last);
    }

    /// Records how far the log is committed. Call it periodically; it blocks on the disk.
    synchronized void record() {
        var source = member;
        if (source == null || isClosed) {
            return;
        }
        var entry = committed(source.get());
        var isNew = entry.index() > files.committed().index();
        if (isNew || unsyncedRecords > 0) {
            unsyncedRecords = isNew ? (unsyncedRecords + 1) % RECORDS_PER_SYNC : 0;
            store(entry, unsyncedRecords == 0);
        }
    }

    private void store(EntryId entry, boolean syncs) {
        try {
            if (!files.hasMilestone(entry.term())) {
                files.addMilestones(newMilestones(entry));
            }
            files.setCommitted(entry, syncs);
        } catch (IOException failure) {
            LOG.debug("could not record the end of the log: {}", failure.getMessage());
        }
    }

    /// Where the terms up to a committed entry begin and end, if that is not recorded yet.
    private List<JoinResponse.Entry> newMilestones(EntryId committed) {
        // One entry of its term shows that the log before it is the committed one.
        var starts =
                termStarts().stream()
                        .filter(start -> start.getIndex() <= committed.index())
                        .toList();
        return starts.isEmpty() || starts.getLast().getTerm() != committed.term()
                ? List.of(Survey.entry(committed))
                : starts.stream()
                        .flatMap(start ->
                                Stream.of(Survey.entry(entryAt(start.getIndex() - 1)), start))
                        .filter(entry -> entry.getIndex() > 0)
                        .toList();
    }

    /// Raises the same alarm for the entries of another member.
    void reportLoss(long other, String text) throws IOException {
        files.reportLoss(other, text);
        hasDropped = true;
    }

    /// The files with committed entries that were overwritten.
    List<String> dropped() {
        try {
            return hasDropped ? files.dropped() : List.of();
        } catch (IOException _) {
            return List.of("dropped-*");
        }
    }

    @Override
    public void write(LogWrite write) throws IOException {
        var committed = files.committed();
        var isTruncation = write.reset() != null || !write.entries().isEmpty();
        if (isTruncation && write.keepThrough() < committed.index()) {
            synchronized (this) {
                var file = files.keep(log, write.keepThrough() + 1);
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
        } else if (isTruncation && last != null && last.getIndex() > write.keepThrough()) {
            termStarts =
                    termStarts.stream()
                            .filter(start -> start.getIndex() <= write.keepThrough())
                            .toList();
        }
        if (!write.entries().isEmpty() && write.entries().getLast().id().term() > lastTerm()) {
            write.entries().forEach(this::note);
        }
    }

    private long lastTerm() {
        return termStarts.isEmpty() ? 0 : termStarts.getLast().getTerm();
    }

    private void note(Entry entry) {
        note(entry.id(), entry.leadership());
    }

    private void note(EntryId entry, long leadership) {
        if (entry.term() > lastTerm()) {
            var start = Survey.entry(entry).toBuilder().setLeadership(leadership);
            var kept = termStarts.stream().skip(termStarts.size() / TERM_STARTS_MAX);
            termStarts = Stream.concat(kept, Stream.of(start.build())).toList();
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
            record();
            record(); // Syncs, since nothing is new.
            isClosed = true;
        }
    }
}

package io.balsa.raft.log;

import io.balsa.raft.model.Ballot;
import io.balsa.raft.model.EntryId;
import io.balsa.raft.model.LogSlice;
import io.balsa.raft.spi.DiskFullException;
import io.balsa.raft.spi.Entry;
import io.balsa.raft.spi.LogStore;
import io.balsa.raft.spi.LogWrite;
import io.balsa.raft.spi.RecoveredLog;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;

/// Checks that a [LogStore] and its user honor the contract. A violation is a [ContractViolation]
/// that names the rule.
///
/// It compares ids, not contents, so it is cheap enough for production. It cannot check durability;
/// `LogStoreContract` in `raft-testkit` does.
public final class CheckedLogStore implements LogStore, RecordedCommit {
    private static final String CONTRACT = "LogStore";

    private final LogStore store;
    private final RecoveredLog recovery;
    private final ConcurrentUseCheck writer =
            new ConcurrentUseCheck(CONTRACT, "one thread at a time writes or purges");
    private volatile LogExtent extent;
    private volatile boolean isClosed;
    private Ballot ballot;
    private @Nullable LogWrite rejected;
    private boolean isWriting;
    private volatile @Nullable Throwable failure;

    /// Checks `store` from now on. Nothing may have been written to it since it was opened.
    public CheckedLogStore(LogStore store) {
        this.store = store;
        this.recovery = store.recovery();
        this.extent = LogExtent.of(recovery.log());
        this.ballot = recovery.ballot();
        var last = recovery.log().lastIndex();
        check(
                recovery.sizes().lastIndex() == last,
                "recovery reports the size of every entry",
                () ->
                        "sizes end at index %d but the last entry is %d"
                                .formatted(recovery.sizes().lastIndex(), last));
        for (var membership : recovery.log().memberships()) {
            check(
                    extent.has(membership.index())
                            && extent.termAt(membership.index()) == membership.id().term(),
                    "recovery reports only memberships of existing entries",
                    () -> "%s is not in %s".formatted(membership.id(), extent));
        }
    }

    private static void check(boolean condition, String rule, Supplier<String> seen) {
        if (!condition) {
            throw new ContractViolation(CONTRACT, rule, seen.get());
        }
    }

    private void checkOpen() {
        check(!isClosed, "a closed store is not used", () -> "it is already closed");
    }

    @Override
    public long committedIndex() {
        return store instanceof RecordedCommit log ? log.committedIndex() : 0;
    }

    @Override
    public RecoveredLog recovery() {
        return recovery;
    }

    @Override
    public List<String> repairs() {
        return store.repairs();
    }

    @Override
    public void write(LogWrite write) throws IOException {
        writer.enter();
        try {
            begin(write);
            try {
                store.write(write);
            } catch (IOException | RuntimeException | Error failed) {
                end(write, failed);
                throw failed;
            }
            end(write, null);
        } finally {
            writer.leave();
        }
    }

    @Override
    public void submit(LogWrite write, Completion done) {
        begin(write);
        store.submit(
                write,
                failed -> {
                    end(write, failed);
                    done.onComplete(failed);
                });
    }

    private void checkNotFailed() {
        check(
                failure == null,
                "a failed store is not written to again",
                () -> "it failed with " + failure);
    }

    private void checkRetry(LogWrite write) {
        var expected = rejected;
        check(
                expected == null || expected.equals(write),
                "a write rejected for a full disk is retried before any other",
                () -> "got %s instead of %s".formatted(summary(write), rejected));
    }

    private void checkBallot(LogWrite write) {
        var next = write.ballot();
        if (next == null) {
            return;
        }
        var isVoteKept = ballot.votedFor() == null || ballot.votedFor().equals(next.votedFor());
        check(
                next.term() > ballot.term() || (next.term() == ballot.term() && isVoteKept),
                "terms never decrease, and there is one vote per term",
                () -> "%s after %s".formatted(next, ballot));
    }

    private void checkEntries(LogWrite write) {
        var before = extent;
        var reset = write.reset();
        check(
                write.keepThrough() >= before.base().index(),
                "purged entries are not truncated",
                () -> "%s in %s".formatted(summary(write), before));
        check(
                reset != null || write.keepThrough() <= before.lastIndex(),
                "a write keeps only existing entries",
                () -> "%s in %s".formatted(summary(write), before));
        check(
                reset == null || reset.term() >= before.base().term(),
                "a reset does not lower the term of the base",
                () -> "%s in %s".formatted(summary(write), before));
        var previous =
                reset != null
                        ? reset
                        : new EntryId(before.termAt(write.keepThrough()), write.keepThrough());
        for (var entry : write.entries()) {
            var last = previous;
            check(
                    entry.id().index() == last.index() + 1 && entry.id().term() >= last.term(),
                    "entries are contiguous, and terms never decrease",
                    () -> "%s after %s".formatted(entry.id(), last));
            previous = entry.id();
        }
    }

    /// Readers see a truncation before the write, and new entries after it.
    private synchronized void begin(LogWrite write) {
        checkOpen();
        checkNotFailed();
        check(!isWriting, "a write begins after the previous one", () -> summary(write));
        checkRetry(write);
        checkBallot(write);
        checkEntries(write);
        extent = extent.begun(write);
        isWriting = true;
    }

    private synchronized void end(LogWrite write, @Nullable Throwable failed) {
        isWriting = false;
        if (failed instanceof DiskFullException) {
            rejected = write;
        } else if (failed != null) {
            failure = failed;
        } else {
            rejected = null;
            extent = extent.with(write.entries());
            if (write.ballot() != null) {
                ballot = write.ballot();
            }
        }
    }

    private static String summary(LogWrite write) {
        var entries = write.entries();
        return "keep through %d%s, then %s"
                .formatted(
                        write.keepThrough(),
                        write.reset() == null ? "" : " with a reset to " + write.reset(),
                        entries.isEmpty()
                                ? "nothing"
                                : entries.getFirst().id() + " to " + entries.getLast().id());
    }

    @Override
    public void purge(EntryId through) throws IOException {
        writer.enter();
        try {
            beginPurge(through);
            store.purge(through);
        } catch (IOException | Error failed) {
            failure = failed;
            throw failed;
        } finally {
            writer.leave();
        }
    }

    private synchronized void beginPurge(EntryId through) {
        checkOpen();
        checkNotFailed();
        var before = extent;
        if (through.index() > before.base().index()) {
            check(
                    before.has(through.index()) && before.termAt(through.index()) == through.term(),
                    "a purge names an entry of the log",
                    () -> "%s in %s".formatted(through, before));
            extent = before.purgedThrough(through);
        }
    }

    @Override
    public List<Entry> read(long firstIndex, long lastIndex, long bytesMax) throws IOException {
        checkOpen();
        check(
                firstIndex >= 1 && firstIndex <= lastIndex,
                "a read requests a non-empty range",
                () -> "%d to %d".formatted(firstIndex, lastIndex));
        var before = extent;
        var entries = store.read(firstIndex, lastIndex, bytesMax);
        checkResult(entries, firstIndex, lastIndex, bytesMax);
        var after = extent;
        if (before.losses() == after.losses()) {
            checkAgainst(before, entries, firstIndex);
        }
        return entries;
    }

    private static void checkResult(
            List<Entry> entries, long firstIndex, long lastIndex, long bytesMax) {
        var bytes = 0L;
        var index = firstIndex;
        for (var entry : entries) {
            var expected = index;
            check(
                    entry.id().index() == expected && expected <= lastIndex,
                    "a read returns the requested range without gaps",
                    () ->
                            "got %s in a read of %d to %d, expected index %d"
                                    .formatted(entry.id(), firstIndex, lastIndex, expected));
            bytes += entry.payloadBytes();
            index++;
        }
        var sum = bytes;
        check(
                entries.size() <= 1 || bytes <= bytesMax,
                "a read returns at most the requested bytes, or one entry",
                () -> "got %,d bytes, requested %,d".formatted(sum, bytesMax));
    }

    /// Only called if nothing was truncated or purged meanwhile.
    private static void checkAgainst(LogExtent extent, List<Entry> entries, long firstIndex) {
        check(
                !entries.isEmpty() || !extent.has(firstIndex),
                "an existing entry can be read",
                () -> "%d was not returned, in %s".formatted(firstIndex, extent));
        for (var entry : entries) {
            check(
                    !extent.has(entry.id().index())
                            || extent.termAt(entry.id().index()) == entry.id().term(),
                    "entries read back as they were written",
                    () -> "%s in %s".formatted(entry.id(), extent));
        }
    }

    @Override
    public void markUnusable(String reason) throws IOException {
        checkOpen();
        store.markUnusable(reason);
    }

    @Override
    public void close() throws IOException {
        isClosed = true;
        store.close();
    }

    /// Which entries a log must contain. Immutable: the writer replaces it, and readers compare the
    /// two.
    ///
    /// @param base the last entry that the log need not contain
    /// @param termStarts the first entry, and the first of each later term
    /// @param losses counts how often entries were dropped or purged
    private record LogExtent(EntryId base, List<EntryId> termStarts, long lastIndex, long losses) {
        static LogExtent of(LogSlice log) {
            return new LogExtent(log.previous(), log.termStarts(), log.lastIndex(), 0);
        }

        boolean has(long index) {
            return index > base.index() && index <= lastIndex;
        }

        /// The term of the entry at `index`, which must be in the log or its base.
        long termAt(long index) {
            for (var start : termStarts.reversed()) {
                if (start.index() <= index) {
                    return start.term();
                }
            }
            return base.term();
        }

        LogExtent with(List<Entry> entries) {
            if (entries.isEmpty()) {
                return this;
            }
            var last = entries.getLast().id();
            if (last.term() == termAt(lastIndex) && !termStarts.isEmpty()) {
                return new LogExtent(base, termStarts, last.index(), losses);
            }
            var starts = new ArrayList<>(termStarts);
            for (var entry : entries) {
                if (starts.isEmpty() || entry.id().term() > starts.getLast().term()) {
                    starts.add(entry.id());
                }
            }
            return new LogExtent(base, List.copyOf(starts), last.index(), losses);
        }

        /// The extent before the entries of the write are added.
        LogExtent begun(LogWrite write) {
            if (write.reset() != null) {
                return new LogExtent(write.reset(), List.of(), write.keepThrough(), losses + 1);
            }
            if (write.keepThrough() == lastIndex) {
                return this;
            }
            var kept =
                    termStarts.stream()
                            .filter(start -> start.index() <= write.keepThrough())
                            .toList();
            return new LogExtent(base, kept, write.keepThrough(), losses + 1);
        }

        LogExtent purgedThrough(EntryId entry) {
            var starts = new ArrayList<EntryId>();
            if (entry.index() < lastIndex) {
                var next = entry.index() + 1;
                starts.add(new EntryId(termAt(next), next));
                termStarts.stream().filter(start -> start.index() > next).forEach(starts::add);
            }
            return new LogExtent(entry, List.copyOf(starts), lastIndex, losses + 1);
        }
    }

    /// Detects two threads that use an object at the same time, where its contract allows only one.
    public static final class ConcurrentUseCheck {
        private final AtomicReference<@Nullable Thread> inside = new AtomicReference<>();
        private final String contract;
        private final String rule;

        /// @param contract the contract that contains the rule
        /// @param rule the rule, as a sentence
        public ConcurrentUseCheck(String contract, String rule) {
            this.contract = contract;
            this.rule = rule;
        }

        /// Begins a use. [#leave()] must follow in any case.
        ///
        /// @throws ContractViolation when another thread is using the object
        public void enter() {
            var other = inside.compareAndExchange(null, Thread.currentThread());
            if (other != null) {
                throw new ContractViolation(
                        contract,
                        rule,
                        "%s entered while %s was inside"
                                .formatted(Thread.currentThread().getName(), other.getName()));
            }
        }

        public void leave() {
            inside.set(null);
        }
    }
}

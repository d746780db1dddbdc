package io.balsa.raft.testkit.contract;

import io.balsa.raft.model.Ballot;
import io.balsa.raft.model.EntryId;
import io.balsa.raft.spi.Entry;
import io.balsa.raft.spi.LogStore;
import io.balsa.raft.spi.LogWrite;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;

/// The content that a log store must have.
///
/// @param base the log need not begin before this entry
/// @param purged the log must begin at or before the entry after this index
/// @param entries all entries after `base`
record ExpectedLog(Ballot ballot, EntryId base, long purged, List<Entry> entries) {
    static final ExpectedLog EMPTY = new ExpectedLog(Ballot.NONE, EntryId.NONE, 0, List.of());

    ExpectedLog {
        entries = List.copyOf(entries);
    }

    long lastIndex() {
        return base.index() + entries.size();
    }

    EntryId idAt(long index) {
        return index == base.index() ? base : entries.get((int) (index - base.index()) - 1).id();
    }

    /// The index of any entry, or of the base.
    long anyIndex(SplittableRandom random) {
        return anyIndexUpTo(lastIndex(), random);
    }

    /// The same, but not after `last`.
    long anyIndexUpTo(long last, SplittableRandom random) {
        return purged + random.nextLong(last - purged + 1);
    }

    /// The entries up to `last`, inclusive, that the log must contain.
    List<Entry> entriesUpTo(long last) {
        return entries.subList((int) (purged - base.index()), (int) (last - base.index()));
    }

    ExpectedLog afterPurge(long through) {
        return new ExpectedLog(ballot, base, through, entries);
    }

    ExpectedLog after(LogWrite write) {
        var written = withBallot(write);
        if (write.reset() != null) {
            return new ExpectedLog(
                    written.ballot, write.reset(), write.keepThrough(), write.entries());
        }
        var kept = new ArrayList<>(entries.subList(0, (int) (write.keepThrough() - base.index())));
        kept.addAll(write.entries());
        return new ExpectedLog(written.ballot, base, purged, kept);
    }

    private ExpectedLog withBallot(LogWrite write) {
        return write.ballot() == null
                ? this
                : new ExpectedLog(write.ballot(), base, purged, entries);
    }

    /// The possible contents after a crash during `write`.
    ///
    /// @param atomicBytes a write with no more payload than this is complete or missing after a
    ///   crash
    List<ExpectedLog> possibleAfter(LogWrite write, int atomicBytes) {
        var possible = new ArrayList<>(List.of(this, withBallot(write), after(write)));
        var bytes = write.entries().stream().mapToInt(Entry::payloadBytes).sum();
        for (var count = 0; bytes > atomicBytes && count < write.entries().size(); count++) {
            var part = write.entries().subList(0, count);
            possible.add(
                    after(new LogWrite(write.ballot(), write.reset(), write.keepThrough(), part)));
        }
        return possible;
    }

    /// Checks that the recovered content of `store` is one of the possible ones, and returns it.
    ExpectedLog assertIsIn(LogStore store, List<ExpectedLog> possible) throws IOException {
        var recovery = store.recovery();
        var log = recovery.log();
        var found =
                log.isEmpty()
                        ? List.<Entry>of()
                        : store.read(log.firstIndex(), log.lastIndex(), Long.MAX_VALUE);
        for (var each : possible) {
            if (recovery.ballot().equals(each.ballot) && each.holds(log.previous(), found)) {
                return new ExpectedLog(
                        each.ballot,
                        log.previous(),
                        Math.max(each.purged, log.previous().index()),
                        found);
            }
        }
        throw new AssertionError(
                "found %s and %s with %d entries, which is none of %s"
                        .formatted(recovery.ballot(), log, found.size(), possible));
    }

    private boolean holds(EntryId found, List<Entry> rest) {
        var skipped = (int) (found.index() - base.index());
        return skipped >= 0
                && found.index() <= purged
                && idAt(found.index()).equals(found)
                && entries.subList(skipped, entries.size()).equals(rest);
    }

    @Override
    public String toString() {
        return "%s from %s (or after %d) to %d".formatted(ballot, base, purged, lastIndex());
    }
}

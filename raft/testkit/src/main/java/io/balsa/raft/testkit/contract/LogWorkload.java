package io.balsa.raft.testkit.contract;

import static io.balsa.raft.testkit.contract.ExampleEntries.command;
import static io.balsa.raft.testkit.contract.ExampleEntries.membership;
import static io.balsa.raft.testkit.contract.ExampleEntries.randomBytes;

import io.balsa.raft.model.Ballot;
import io.balsa.raft.model.EntryId;
import io.balsa.raft.model.MemberId;
import io.balsa.raft.spi.Entry;
import io.balsa.raft.spi.LogStore;
import io.balsa.raft.spi.LogWrite;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;

/// Random changes to a log store, and the content that it must have then.
final class LogWorkload {
    private final SplittableRandom random;
    private final Sizes sizes;
    private ExpectedLog expected = ExpectedLog.EMPTY;
    private List<ExpectedLog> possible = List.of(expected);
    private long term = 1;

    /// @param atomicBytes the largest payload for which a write is atomic across a crash
    /// @param payloadBytes the payload of a command is smaller than this
    record Sizes(int atomicBytes, int payloadBytes) {}

    LogWorkload(SplittableRandom random, Sizes sizes) {
        this.random = random;
        this.sizes = sizes;
    }

    /// The content of the store when no write is in progress.
    ExpectedLog expected() {
        return expected;
    }

    /// The possible contents if the write in progress is never finished.
    List<ExpectedLog> possible() {
        return possible;
    }

    /// Writes or purges at random.
    void change(LogStore store) throws IOException {
        if (random.nextInt(5) == 0) {
            purgeAny(store);
        } else {
            write(store, nextWrite());
        }
    }

    void purgeAny(LogStore store) throws IOException {
        var through = expected.anyIndex(random);
        possible = List.of(expected, expected.afterPurge(through));
        store.purge(expected.idAt(through));
        settle(possible.getLast());
    }

    void write(LogStore store, LogWrite write) throws IOException {
        possible = expected.possibleAfter(write, sizes.atomicBytes());
        store.write(write);
        settle(expected.after(write));
    }

    void submit(LogStore store, LogWrite write, LogStore.Completion done) {
        possible = expected.possibleAfter(write, sizes.atomicBytes());
        store.submit(
                write,
                failure -> {
                    if (failure == null) {
                        settle(expected.after(write));
                    }
                    done.onComplete(failure);
                });
    }

    private void settle(ExpectedLog now) {
        expected = now;
        possible = List.of(now);
    }

    /// Purges while `write` is postponed.
    void purgeBefore(LogStore store, LogWrite write) throws IOException {
        if (write.reset() == null) {
            var through = expected.anyIndexUpTo(write.keepThrough(), random);
            store.purge(expected.idAt(through));
            expected = expected.afterPurge(through);
            possible = expected.possibleAfter(write, sizes.atomicBytes());
        }
    }

    LogWrite nextWrite() {
        var isNewTerm = random.nextInt(3) == 0;
        term += isNewTerm ? 1 : 0;
        var vote = random.nextBoolean() ? null : MemberId.of(1 + random.nextInt(3));
        var ballot = isNewTerm ? new Ballot(term, vote) : null;
        if (isNewTerm && random.nextInt(6) == 0) {
            var base = expected.anyIndex(random) + random.nextInt(30) + 1;
            var entries = nextEntries(base);
            return new LogWrite(ballot, new EntryId(term, base), base, entries);
        }
        var last = expected.lastIndex();
        var keep = isNewTerm ? Math.max(expected.anyIndex(random), last - 8) : last;
        return new LogWrite(ballot, keep, nextEntries(keep));
    }

    private List<Entry> nextEntries(long keep) {
        var entries = new ArrayList<Entry>();
        for (var index = keep + 1; index <= keep + random.nextInt(5); index++) {
            var id = new EntryId(term, index);
            entries.add(
                    random.nextInt(8) == 0
                            ? membership(id, 1 + random.nextInt(3))
                            : command(id, randomBytes(random.nextInt(sizes.payloadBytes()))));
        }
        return entries;
    }

    /// A write that has not been performed yet.
    LogWrite afterwards() {
        term++;
        var index = expected.lastIndex() + 1;
        var entry = Entry.blank(new EntryId(term, index));
        return new LogWrite(new Ballot(term, null), index - 1, List.of(entry));
    }

    /// Checks that the store has one of the possible contents, and continues with it.
    void resumeWith(LogStore store) throws IOException {
        settle(expected.assertIsIn(store, possible));
    }
}

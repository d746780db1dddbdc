package io.balsa.raft.testkit.contract;

import static io.balsa.raft.testkit.contract.ContractAssertions.assertBreaks;
import static io.balsa.raft.testkit.contract.ExampleEntries.commands;
import static io.balsa.raft.testkit.contract.ExampleEntries.voters;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.balsa.raft.log.CheckedLogStore;
import io.balsa.raft.log.MemoryLog;
import io.balsa.raft.model.Ballot;
import io.balsa.raft.model.EntryId;
import io.balsa.raft.model.LogSlice;
import io.balsa.raft.model.MemberId;
import io.balsa.raft.model.MembershipEntry;
import io.balsa.raft.spi.DiskFullException;
import io.balsa.raft.spi.Entry;
import io.balsa.raft.spi.EntrySizeTable;
import io.balsa.raft.spi.LogStore;
import io.balsa.raft.spi.LogWrite;
import io.balsa.raft.spi.RecoveredLog;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

import java.io.IOException;
import java.util.List;
import java.util.function.UnaryOperator;

/// Checks that the run-time check of logs names each broken rule.
class CheckedLogRulesTest {
    private final MisbehavingLog unruled = new MisbehavingLog();
    private final LogStore log = new CheckedLogStore(unruled);

    /// A log that accepts everything, and returns what the test says.
    private static final class MisbehavingLog implements LogStore {
        private final MemoryLog log = new MemoryLog();
        private RecoveredLog recovery = log.recovery();
        private @Nullable IOException failure;
        private UnaryOperator<List<Entry>> lie = UnaryOperator.identity();
        private Runnable duringWrite = () -> {};

        @Override
        public RecoveredLog recovery() {
            return recovery;
        }

        @Override
        public void write(LogWrite write) throws IOException {
            duringWrite.run();
            if (failure != null) {
                throw failure;
            }
            log.write(write);
        }

        @Override
        public void purge(EntryId through) {
            log.purge(through);
        }

        @Override
        public List<Entry> read(long firstIndex, long lastIndex, long bytesMax) {
            return lie.apply(log.read(firstIndex, lastIndex, bytesMax));
        }

        @Override
        public void close() {
            log.close();
        }
    }

    private void write(long keepThrough, List<Entry> entries) throws IOException {
        log.write(new LogWrite(null, keepThrough, entries));
    }

    private void write(Ballot ballot) throws IOException {
        log.write(new LogWrite(ballot, 0, List.of()));
    }

    @Test
    void ballotsOnlyMoveForward() throws IOException {
        write(new Ballot(5, MemberId.of(1)));
        var rule = "terms never decrease, and there is one vote";
        assertBreaks(rule, () -> write(new Ballot(4, null)));
        assertBreaks(rule, () -> write(new Ballot(5, MemberId.of(2))));
        assertBreaks(rule, () -> write(new Ballot(5, null)));
        write(new Ballot(5, MemberId.of(1)));
        write(new Ballot(6, MemberId.of(2)));
    }

    @Test
    void entriesFollowEachOther() throws IOException {
        write(0, commands(3, 1, 2));
        var rule = "contiguous, and terms never decrease";
        assertBreaks(rule, () -> write(2, commands(3, 4, 1)));
        assertBreaks(rule, () -> write(2, commands(3, 2, 1)));
        assertBreaks(rule, () -> write(2, commands(2, 3, 1)));
        assertBreaks("keeps only existing entries", () -> write(3, commands(3, 4, 1)));
        write(2, commands(3, 3, 1));
    }

    @Test
    void nothingPurgedIsDropped() throws IOException {
        write(0, commands(3, 1, 10));
        log.purge(new EntryId(3, 6));
        var rule = "purged entries are not truncated";
        assertBreaks(rule, () -> write(5, List.of()));
        assertBreaks(rule, () -> log.write(LogWrite.reset(null, new EntryId(4, 5))));
        assertBreaks(
                "does not lower the term of the base",
                () -> log.write(LogWrite.reset(null, new EntryId(2, 50))));
        assertBreaks("names an entry of the log", () -> log.purge(new EntryId(2, 7)));
        assertBreaks("names an entry of the log", () -> log.purge(new EntryId(3, 11)));
        write(6, commands(4, 7, 1));
        log.write(LogWrite.reset(null, new EntryId(4, 50)));
        write(50, commands(4, 51, 1));
    }

    @Test
    void aWriteToAFullDiskIsRetried() throws IOException {
        unruled.failure = new DiskFullException("simulated full disk");
        assertThatThrownBy(() -> write(0, commands(1, 1, 2))).isInstanceOf(DiskFullException.class);
        unruled.failure = null;
        assertBreaks("full disk is retried before any other", () -> write(0, commands(1, 1, 3)));
        write(0, commands(1, 1, 2));
        write(2, commands(1, 3, 1));
    }

    @Test
    void noWriteFollowsAFailure() {
        unruled.failure = new IOException("broken in this test");
        assertThatThrownBy(() -> write(0, commands(1, 1, 2))).isSameAs(unruled.failure);
        unruled.failure = null;
        assertBreaks("failed store is not written", () -> write(0, commands(1, 1, 2)));
        assertBreaks("failed store is not written", () -> log.purge(EntryId.NONE));
    }

    @Test
    void oneThreadWritesAtATime() throws IOException {
        unruled.duringWrite =
                () -> assertBreaks("one thread at a time writes", () -> log.purge(EntryId.NONE));
        write(0, commands(1, 1, 2));
    }

    @Test
    void readsReturnWhatWasRequested() throws IOException {
        write(0, commands(1, 1, 10));
        var rule = "requested range without gaps";
        unruled.lie = entries -> entries.subList(1, entries.size());
        assertBreaks(rule, () -> log.read(3, 6, 10_000));
        unruled.lie = entries -> List.of(entries.get(0), entries.get(2));
        assertBreaks(rule, () -> log.read(3, 6, 10_000));
        unruled.lie = entries -> commands(1, 3, 8);
        assertBreaks(rule, () -> log.read(3, 6, 10_000));
        assertBreaks("at most the requested bytes", () -> log.read(3, 10, 10));
        unruled.lie = entries -> commands(2, 3, 2);
        assertBreaks("read back as they were written", () -> log.read(3, 6, 10_000));
        unruled.lie = entries -> List.of();
        assertBreaks("an existing entry can be read", () -> log.read(3, 6, 10_000));
        assertBreaks("requests a non-empty range", () -> log.read(6, 3, 10_000));
    }

    @Test
    void aClosedStoreIsNotUsed() throws IOException {
        log.close();
        assertBreaks("closed store", () -> log.read(1, 1, 1));
        assertBreaks("closed store", () -> write(0, List.of()));
    }

    @Test
    void recoveryReportsTheSizeOfEveryEntry() {
        var noSizes = new EntrySizeTable(1);
        unruled.recovery = new RecoveredLog(Ballot.NONE, oneEntry(List.of()), noSizes);
        assertBreaks("the size of every entry", () -> new CheckedLogStore(unruled));
    }

    @Test
    void recoveryReportsMembershipsOfEntriesThatAreThere() {
        var sizes = new EntrySizeTable(1);
        sizes.append(7);
        var rule = "memberships of existing entries";
        for (var id : List.of(new EntryId(1, 2), new EntryId(2, 1))) {
            var membership = new MembershipEntry(id, voters(1));
            unruled.recovery = new RecoveredLog(Ballot.NONE, oneEntry(List.of(membership)), sizes);
            assertBreaks(rule, () -> new CheckedLogStore(unruled));
        }
    }

    private static LogSlice oneEntry(List<MembershipEntry> memberships) {
        return new LogSlice(EntryId.NONE, List.of(new EntryId(1, 1)), 1, memberships);
    }
}

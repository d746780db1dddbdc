package io.balsa.verification.storage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.balsa.raft.log.repair.LogRemains;
import io.balsa.raft.log.repair.LogRemains.Span;
import io.balsa.raft.log.segment.LogRewrite;
import io.balsa.raft.log.segment.SegmentedLog;
import io.balsa.raft.model.Ballot;
import io.balsa.raft.model.EntryId;
import io.balsa.raft.model.MemberId;
import io.balsa.raft.spi.Entry;
import io.balsa.raft.spi.LogWrite;
import io.balsa.raft.testkit.world.SimulatedDisk;

import org.junit.jupiter.api.Test;

import java.io.IOException;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.LongStream;

/// A corrupt log is replaced by its own entries after a snapshot.
class LogRewriteTest {
    private static final int SEGMENT_BYTES = 4 << 10;
    private static final Ballot BALLOT = new Ballot(3, MemberId.of(2));
    private static final EntryId BASE = new EntryId(1, 4);
    private static final EntryId LAST = new EntryId(1, 12);

    private final SimulatedDisk disk = new SimulatedDisk(new SplittableRandom(1));

    private static List<Entry> entries(long term, long first, long last) {
        return LongStream.rangeClosed(first, last)
                .mapToObj(index ->
                        new Entry(
                                new EntryId(term, index),
                                Entry.Kind.COMMAND,
                                UTF_8.encode(("" + index).repeat(index == 9 ? 5_000 : 700))))
                .toList();
    }

    private void rewrite() throws IOException {
        var remains = LogRemains.scan(disk);
        try (var rewrite = new LogRewrite(disk, SEGMENT_BYTES, BASE)) {
            for (var next = BASE.index() + 1; next <= LAST.index(); ) {
                var entries = remains.read(new EntryId(1, next), LAST.index(), 2_000);
                rewrite.append(entries);
                next += entries.size();
            }
            rewrite.finish();
        }
    }

    @Test
    void keepsTheEndTheEntriesAndTheBallotAfterACrashAtEveryStep() throws IOException {
        try (var log = SegmentedLog.open(disk, SEGMENT_BYTES)) {
            for (var entry : entries(1, 1, LAST.index())) {
                log.write(new LogWrite(BALLOT, entry.id().index() - 1, List.of(entry)));
            }
        }
        disk.flipBit("0000000001.log", Byte.SIZE * 700);
        var putBack = disk.copy();
        var step = 0;
        for (var hasCrashed = true; hasCrashed; step++) {
            putBack.run();
            disk.losePowerAfter(step);
            try {
                rewrite();
            } catch (IOException failure) {
                assertThat(disk.hasPower()).as("%s", failure).isFalse();
            }
            hasCrashed = !disk.hasPower();
            disk.cancelPowerFailure();
            disk.powerOn();
            if (hasCrashed) {
                assertThat(SegmentedLog.lastEntryOfCorrupt(disk)).isEqualTo(LAST);
                rewrite();
            }

            try (var log = SegmentedLog.open(disk, SEGMENT_BYTES)) {
                assertThat(log.recovery().ballot()).isEqualTo(BALLOT);
                assertThat(log.recovery().log().previous()).isEqualTo(BASE);
                assertThat(log.recovery().log().lastEntry()).isEqualTo(LAST);
                for (var entry : entries(1, BASE.index() + 1, LAST.index())) {
                    assertThat(log.read(entry.id().index(), entry.id().index(), 1))
                            .containsExactly(entry);
                }
            }
            assertThat(disk.list())
                    .noneMatch(name -> name.endsWith(".draft") || name.equals("0000000001.log"));
        }
        assertThat(step).isGreaterThan(15);
    }

    @Test
    void remainsKnowThePreviousTermAcrossATruncationButNotAcrossAReset() throws IOException {
        try (var log = SegmentedLog.open(disk, 16 * SEGMENT_BYTES)) {
            log.write(new LogWrite(BALLOT, 0, entries(1, 1, 3)));
            log.write(new LogWrite(null, 1, entries(2, 2, 4)));
            log.write(new LogWrite(null, new EntryId(3, 4), 4, entries(3, 5, 5)));
        }

        assertThat(LogRemains.scan(disk).spans())
                .extracting(Span::term, Span::first, Span::last, Span::previousTerm)
                .containsExactly(
                        tuple(1L, 1L, 3L, 0L), tuple(2L, 2L, 4L, 1L), tuple(3L, 5L, 5L, 0L));
    }
}

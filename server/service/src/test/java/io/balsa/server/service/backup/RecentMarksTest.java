package io.balsa.server.service.backup;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.server.service.backup.archive.RevisionMark;
import io.balsa.wire.v1.HealthReport.Backups;

import org.junit.jupiter.api.Test;

import java.time.Instant;

class RecentMarksTest {
    private final RecentMarks one = new RecentMarks();
    private final RecentMarks other = new RecentMarks();

    @Test
    void replacesTheMarksOfAMemberThatWasCatchingUp() {
        other.add(mark(1_000, 5));
        other.add(mark(2_000, 9));
        one.add(mark(3_000, 2));
        one.add(mark(4_000, 10));

        one.update(report(other));

        assertThat(one.all()).containsExactly(mark(1_000, 5), mark(2_000, 9), mark(4_000, 10));
    }

    @Test
    void aLongOutageCostsPrecisionEvenlyUntilTheBackupCatchesUp() {
        for (var i = 1; i <= 5_000; i++) {
            one.add(mark(250L * i, i));
            other.add(mark(250L * i + 130, i));
            if (i % 50 == 0) {
                one.update(report(other));
                other.update(report(one));
            }
        }
        var all = one.all();
        assertThat(all).hasSizeBetween(BackupReadView.MARKS_MAX / 2, BackupReadView.MARKS_MAX);
        for (var i = 1; i < all.size(); i++) {
            assertThat(all.get(i).revision() - all.get(i - 1).revision()).isBetween(0L, 9L);
        }

        one.update(Backups.newBuilder().setRevision(5_000).build());
        one.add(mark(2_000_000, 5_001));
        one.add(mark(2_000_250, 5_002));

        assertThat(one.all()).extracting(RevisionMark::revision).containsExactly(5_001L, 5_002L);
    }

    private static RevisionMark mark(long millis, long revision) {
        return new RevisionMark(Instant.ofEpochMilli(millis), revision, -revision, null);
    }

    private static Backups report(RecentMarks marks) {
        var report = Backups.newBuilder();
        marks.addTo(report);
        return report.build();
    }
}

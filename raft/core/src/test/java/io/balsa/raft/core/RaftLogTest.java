package io.balsa.raft.core;

import static io.balsa.raft.core.ExampleGroups.voters;
import static io.balsa.raft.core.LoneMember.SELF;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.raft.model.Ballot;
import io.balsa.raft.model.EntryId;
import io.balsa.raft.model.LogSlice;
import io.balsa.raft.model.MembershipEntry;

import org.junit.jupiter.api.Test;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.LongStream;

/// The node knows the sizes of entries: 3 bytes each.
class RaftLogTest {
    /// Purged up to 1/5; contains 1/6 and 2/7.
    private final RaftLog log =
            new RaftLog(
                    new PersistedState(
                            Ballot.NONE,
                            new LogSlice(
                                    new EntryId(1, 5),
                                    List.of(new EntryId(1, 6), new EntryId(2, 7)),
                                    7,
                                    List.of())),
                    _ -> 3);

    @Test
    void lacksTheEndOfASliceThatBeginsWithWhatWasPurged() {
        assertThat(log.firstDifference(slice(3, new EntryId(1, 4), 8))).isEqualTo(7);
        assertThat(log.firstDifference(slice(3, new EntryId(1, 4), 6))).isEqualTo(7);
        assertThat(log.firstDifference(slice(3, new EntryId(1, 4), 5))).isEqualTo(6);
        assertThat(log.firstDifference(slice(4, new EntryId(1, 5), 8))).isEqualTo(7);
    }

    @Test
    void keepsTheTermsOfWhatIsLeftWhenItIsPurged() {
        log.purge(6);
        assertThat(log.base()).isEqualTo(new EntryId(1, 6));
        assertThat(log.slice(6, 7)).isEqualTo(slice(6, new EntryId(2, 7), 7));

        log.purge(7);
        assertThat(log.base()).isEqualTo(new EntryId(2, 7));
        assertThat(log.lastEntry()).isEqualTo(new EntryId(2, 7));

        log.append(2, 3, 0);
        log.purge(8);
        assertThat(log.slice(8, 10))
                .isEqualTo(
                        new LogSlice(new EntryId(2, 8), List.of(new EntryId(2, 9)), 10, List.of()));
    }

    @Test
    void agreesAtMostUpToItsBaseWithALogOfEarlierTerms() {
        log.purge(6);

        assertThat(log.lastAgreeing(7, 1)).isEqualTo(new EntryId(1, 6));
    }

    @Test
    void agreesAtMostUpToItsBaseAlsoWhereThatIsAllThatIsLeft() {
        log.purge(7);
        log.append(3, 1, 0);

        assertThat(log.lastAgreeing(8, 1)).isEqualTo(new EntryId(2, 7));
    }

    @Test
    void continuesAfterTheNewBaseOnceReset() {
        log.reset(new SnapshotMetadata(new EntryId(3, 20), MembershipEntry.NONE));

        assertThat(log.lastEntry()).isEqualTo(new EntryId(3, 20));
        assertThat(log.contains(new EntryId(3, 20))).isTrue();
        assertThat(log.contains(new EntryId(2, 7))).isFalse();
        log.append(3, 1, 0);
        assertThat(log.termAt(21)).isEqualTo(3);
        assertThat(log.lastAgreeing(21, 3)).isEqualTo(new EntryId(3, 21));
    }

    @Test
    void reportsTheSizesOfProposalsUntilTheShellKnowsThem() {
        log.append(2, 2, 20);
        log.append(2, 1, 30);

        assertThat(log.bytesAt(7)).isEqualTo(3);
        assertThat(log.bytesAt(8)).isEqualTo(10);
        assertThat(log.bytesAt(9)).isEqualTo(10);
        assertThat(log.bytesAt(10)).isEqualTo(30);
    }

    @Test
    void queriesTheShellForSizesAfterwards() {
        log.append(2, 2, 20);
        log.takeChange();
        assertThat(log.bytesAt(8)).isEqualTo(3);

        log.append(2, 1, 30);

        assertThat(log.bytesAt(9)).isEqualTo(3);
        assertThat(log.bytesAt(10)).isEqualTo(30);
    }

    @Test
    void knowsTheSizesOfHoweverManyEntries() {
        for (var index = 1; index <= 1_000; index++) {
            log.append(2, 1, index);
        }
        log.append(2, 5_000, 5_000 * 7);

        assertThat(log.bytesAt(8)).isEqualTo(1);
        assertThat(log.bytesAt(1_007)).isEqualTo(1_000);
        assertThat(log.bytesAt(1_008)).isEqualTo(7);
        assertThat(log.bytesAt(6_007)).isEqualTo(7);
    }

    private static LogSlice slice(long previous, EntryId first, long last) {
        return new LogSlice(new EntryId(1, previous), List.of(first), last, List.of());
    }

    @Test
    void findsWhereAnyTwoShortLogsDiffer() {
        for (var own : shortLogs()) {
            for (var other : shortLogs()) {
                var index = 1L;
                while (index <= Math.min(own.lastIndex(), other.lastIndex())
                        && own.termAt(index) == other.termAt(index)) {
                    index++;
                }
                assertThat(logOf(own).firstDifference(other))
                        .as("%s, %s", own, other)
                        .isEqualTo(index);
            }
        }
    }

    @Test
    void agreesNowhereWithALogOfEarlierTerms() {
        var ofLaterTerms = logOf(LoneMember.slice(EntryId.NONE, 2, 3));

        assertThat(ofLaterTerms.lastAgreeing(2, 1)).isEqualTo(EntryId.NONE);
    }

    @Test
    void takesAMembershipOnlyOnceFromOverlappingSlices() {
        var entry = new MembershipEntry(new EntryId(2, 8), voters(SELF));
        for (var last = 8; last <= 9; last++) {
            log.append(new LogSlice(new EntryId(2, 7), List.of(entry.id()), last, List.of(entry)));
        }

        assertThat(log.slice(7, 9).memberships()).containsExactly(entry);
    }

    /// All logs with up to two entries in each of three terms.
    private static List<LogSlice> shortLogs() {
        var logs = new ArrayList<LogSlice>();
        for (var counts = 0; counts < 27; counts++) {
            var terms = LongStream.builder();
            for (int term = 1, rest = counts; term <= 3; term++, rest /= 3) {
                for (var i = 0; i < rest % 3; i++) {
                    terms.add(term);
                }
            }
            logs.add(LoneMember.slice(EntryId.NONE, terms.build().toArray()));
        }
        return logs;
    }

    private static RaftLog logOf(LogSlice entries) {
        return new RaftLog(new PersistedState(Ballot.NONE, entries), _ -> 3);
    }
}

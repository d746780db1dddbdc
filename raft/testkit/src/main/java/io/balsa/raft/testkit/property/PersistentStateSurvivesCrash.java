package io.balsa.raft.testkit.property;

import io.balsa.raft.model.MemberId;
import io.balsa.raft.spi.Entry;
import io.balsa.raft.spi.LogWrite;
import io.balsa.raft.spi.RecoveredLog;
import io.balsa.raft.testkit.checker.EntryTerms;
import io.balsa.raft.testkit.checker.GroupLogs;
import io.balsa.raft.testkit.checker.MemberLog;
import io.balsa.raft.testkit.checker.Property;
import io.balsa.raft.testkit.checker.Violation;

import java.util.List;
import java.util.Objects;

/// After a crash, a member recovers everything that was written before, in the same order. Of the
/// write in progress it may recover any prefix, and of purged entries any suffix. A local property:
/// its violation leads to lost votes and entries.
public final class PersistentStateSurvivesCrash implements Property {
    private final GroupLogs groupLogs;

    public PersistentStateSurvivesCrash(GroupLogs groupLogs) {
        this.groupLogs = groupLogs;
    }

    @Override
    public void onStarted(MemberId member, RecoveredLog recovery, List<Entry> entries) {
        var memberLog = groupLogs.of(member);
        var found = groupLogs.logThrough(recovery.log().previous());
        found.append(recovery.log());
        var inProgress = memberLog.inProgress();
        var isGood =
                inProgress == null
                        ? isSame(memberLog.onDisk(), found)
                                && recovery.ballot().equals(memberLog.ballotOnDisk())
                        : isPartly(memberLog, inProgress, recovery, found);
        if (!isGood || !hasValidBase(memberLog, recovery)) {
            throw new Violation(
                    getClass(),
                    "%s had %s and the log up to %s on its disk, but recovers %s"
                            .formatted(
                                    member,
                                    memberLog.ballotOnDisk(),
                                    memberLog.onDisk().idAt(memberLog.onDisk().lastIndex()),
                                    recovery));
        }
    }

    private static boolean hasValidBase(MemberLog memberLog, RecoveredLog recovery) {
        var base = recovery.log().previous().index();
        var write = memberLog.inProgress();
        var reset = write == null ? null : write.reset();
        return (memberLog.base().index() <= base && base <= memberLog.purged().index())
                || (reset != null && base == reset.index());
    }

    private boolean isPartly(
            MemberLog memberLog, LogWrite write, RecoveredLog recovery, EntryTerms found) {
        var hasOldBallot = recovery.ballot().equals(memberLog.ballotOnDisk());
        var hasNewBallot = Objects.equals(recovery.ballot(), write.ballot());
        var isBefore = isSame(memberLog.onDisk(), found);
        if (isBefore) {
            return hasOldBallot || hasNewBallot;
        }
        var reset = write.reset();
        var changed =
                reset == null ? new EntryTerms(memberLog.onDisk()) : groupLogs.logThrough(reset);
        changed.truncateAfter(write.keepThrough());
        for (var entry : write.entries()) {
            if (changed.lastIndex() == found.lastIndex()) {
                break;
            }
            changed.append(entry.id().term());
        }
        return isSame(changed, found) && (write.ballot() == null || hasNewBallot);
    }

    private static boolean isSame(EntryTerms one, EntryTerms other) {
        if (one.lastIndex() != other.lastIndex()) {
            return false;
        }
        for (var index = 1L; index <= one.lastIndex(); index++) {
            if (one.termAt(index) != other.termAt(index)) {
                return false;
            }
        }
        return true;
    }
}

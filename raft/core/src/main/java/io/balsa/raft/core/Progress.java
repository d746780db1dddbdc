package io.balsa.raft.core;

import io.balsa.raft.core.FollowerProgress.Phase;

/// A leader's knowledge of one follower's log, and what is in flight to it (§5.3, Figure 2
/// `nextIndex` and `matchIndex`).
///
/// The leader first probes a follower, with one message at a time, to find where both logs agree.
/// Then it sends entries without waiting, within the limits. A follower that needs purged entries
/// gets a snapshot (§7). A follower that lost acknowledged entries is isolated.
final class Progress {
    private static final long LONG_AGO = Long.MIN_VALUE;
    private static final int TIMES_STUCK_MAX = 4;

    /// The messages with entries that are in flight to this follower.
    private final PendingBytes inFlight = new PendingBytes();

    private final FollowerLogTrust.Unproven unproven = new FollowerLogTrust.Unproven();
    private Phase phase = Phase.PROBING;

    /// The single message, or snapshot request, of the present phase was sent.
    private boolean isProbeSent;

    private long matched;
    private long next;
    private long notifiedCommit;
    private long acknowledgedStamp = Message.NO_STAMP;
    private long heardAt;
    private long lastProgressAt;
    private int timesStuck;

    /// The stamp of the last message, and that stamp when `matched` last increased.
    private long sentStamp = Message.NO_STAMP;

    private long matchedStamp = Message.NO_STAMP;

    /// Answers to messages up to this stamp are ignored, because the follower has lost what they
    /// acknowledge.
    private long lostStamp = Message.NO_STAMP;

    private boolean isReadmitted;
    private DiskState disk = DiskState.WRITABLE;

    Progress(long next, long now) {
        this.next = next;
        heardAt = now;
    }

    long matched() {
        return matched;
    }

    long next() {
        return next;
    }

    /// The leader's latest stamp that this follower has answered. It proves that the follower
    /// followed then. None before its first answer.
    long acknowledgedStamp() {
        return acknowledgedStamp;
    }

    /// When this follower last sent a new answer. A new follower counts as heard at first. This
    /// does not prove who leads; for that there is [#acknowledgedStamp].
    long heardAt() {
        return heardAt;
    }

    /// Does an answer to a message with this stamp count?
    boolean accepts(long stamp) {
        return phase != Phase.ISOLATED && (lostStamp == Message.NO_STAMP || stamp > lostStamp);
    }

    /// The follower has answered. Returns false if the answer must be ignored.
    ///
    /// @param needed an unproven follower must have the log up to here, and what it acknowledged
    boolean onResponse(Message.Acknowledgement response, long needed, long now) {
        var lost = Math.max(needed, matched);
        var isAccepted =
                accepts(response.stamp()) && unproven.onResponse(response, sentStamp, lost);
        if (isAccepted && response.stamp() > acknowledgedStamp) {
            acknowledgedStamp = response.stamp();
            heardAt = now;
        }
        return isAccepted;
    }

    FollowerLogTrust.Unproven unproven() {
        return unproven;
    }

    /// May this follower have lost something? Then its answers count for no quorum.
    boolean isUnproven() {
        return unproven.isActive();
    }

    /// The follower reports whether its disk accepts writes.
    void onDisk(DiskState disk) {
        this.disk = disk;
    }

    /// Does its disk accept writes, according to its last answer?
    boolean canWrite() {
        return disk == DiskState.WRITABLE;
    }

    /// Messages have this stamp from now on.
    void onStamp(long stamp) {
        sentStamp = stamp;
    }

    boolean isReadyFor(long bytes, Limits limits) {
        return switch (phase) {
            case PROBING -> !isProbeSent;
            case REPLICATING -> hasCapacityFor(bytes, limits);
            case SNAPSHOT, ISOLATED -> false;
        };
    }

    /// May this many more bytes be sent? If nothing is in flight, one message is always allowed.
    private boolean hasCapacityFor(long bytes, Limits limits) {
        return inFlight.isEmpty()
                || (inFlight.size() < limits.inFlightMessagesMax()
                        && inFlight.bytes() + bytes <= limits.inFlightBytesMax());
    }

    /// Is it known where both logs agree?
    boolean isReplicating() {
        return phase == Phase.REPLICATING;
    }

    /// Must something be sent, although there are no new entries?
    boolean wantsProbe() {
        return phase == Phase.PROBING && !isProbeSent;
    }

    /// Would the next message have to begin with an entry at or before `index`?
    boolean wantsEntriesUpTo(long index) {
        return next <= index && (wantsProbe() || phase == Phase.REPLICATING);
    }

    void onSent(long lastIndex, long bytes, long now) {
        if (inFlight.isEmpty()) {
            lastProgressAt = now;
        }
        if (phase == Phase.PROBING) {
            isProbeSent = true;
        } else if (lastIndex >= next) {
            inFlight.add(lastIndex, bytes);
            next = lastIndex + 1;
        }
    }

    boolean needsCommitNotice(long commit) {
        return phase == Phase.REPLICATING && notifiedCommit < commit;
    }

    void onNotified(long commit) {
        notifiedCommit = Math.max(notifiedCommit, commit);
    }

    /// The follower has the leader's log on disk up to `index`.
    void onMatched(long index, long now) {
        if (index <= matched && phase != Phase.PROBING) {
            return;
        }
        matched = Math.max(matched, index);
        matchedStamp = sentStamp;
        lastProgressAt = now;
        if (phase == Phase.PROBING) {
            phase = Phase.REPLICATING;
            isProbeSent = false;
            next = matched + 1;
        } else {
            next = Math.max(next, matched + 1);
        }
        if (inFlight.arrive(matched)) {
            timesStuck = 0;
        }
    }

    /// The follower does not have the entry at `rejected`, and may agree at `agreeing`. If it had
    /// acknowledged that entry, it has lost it, or the answer is old; then it is not asked again at
    /// once.
    void onConflict(long rejected, long agreeing) {
        var isProbing = phase == Phase.PROBING;
        var isStale = rejected <= matched || (isProbing && rejected != next - 1);
        if (isStale || !getsEntries()) {
            return;
        }
        probeFrom(
                isProbing ? Math.max(matched, Math.min(agreeing, rejected - 1)) + 1 : matched + 1);
    }

    /// Messages in flight may be lost: find out again where the follower is.
    void probe() {
        if (getsEntries()) {
            probeFrom(phase == Phase.PROBING ? next : matched + 1);
        }
    }

    private boolean getsEntries() {
        return phase == Phase.PROBING || phase == Phase.REPLICATING;
    }

    /// The follower is unreachable: send no entries until it answers a heartbeat.
    void pause() {
        if (getsEntries()) {
            probe();
            isProbeSent = true;
            lastProgressAt = LONG_AGO;
        }
    }

    private void probeFrom(long index) {
        enter(Phase.PROBING);
        next = index;
    }

    private void enter(Phase phase) {
        this.phase = phase;
        isProbeSent = false;
        inFlight.clear();
    }

    /// Does the follower know that both logs agree only up to `index`, less than it has
    /// acknowledged, with nothing in flight that would tell it more? That happens after a restart
    /// or a search for another leader. Until it is told, it cannot learn what is committed.
    boolean hasForgotten(long index) {
        return index < matched && phase == Phase.REPLICATING && inFlight.isEmpty();
    }

    /// Has something been in flight for longer than `patience` without an answer? The patience
    /// doubles each time, because sending again makes a slow follower slower.
    boolean isStuck(long now, long timeout) {
        return (isProbeSent || !inFlight.isEmpty())
                && lastProgressAt <= now - (timeout << timesStuck);
    }

    FollowerProgress describe() {
        var counts = acknowledgedStamp != Message.NO_STAMP && !isUnproven();
        return new FollowerProgress(
                matched, phase, inFlight.size(), inFlight.bytes(), acknowledgedStamp, counts, disk);
    }

    /// The messages in flight seem to be lost.
    void onStuck() {
        timesStuck = Math.min(timesStuck + 1, TIMES_STUCK_MAX);
        isProbeSent = false;
        probe();
    }

    // ---- Snapshots instead of purged entries (§7) ----

    boolean awaitsSnapshot() {
        return phase == Phase.SNAPSHOT;
    }

    /// The follower needs a snapshot.
    void awaitSnapshot() {
        enter(Phase.SNAPSHOT);
    }

    /// Must a snapshot be requested, for the first time or because nothing has happened for long?
    /// Not while the follower's disk accepts no writes.
    boolean wantsSnapshot() {
        return phase == Phase.SNAPSHOT && !isProbeSent && canWrite();
    }

    void onSnapshotRequested(long now) {
        isProbeSent = true;
        lastProgressAt = now;
    }

    /// The follower has everything that was purged, so it can get entries.
    void onCaughtUpWithPurged() {
        enter(Phase.REPLICATING);
        timesStuck = 0;
    }

    /// Sending the snapshot failed: after a pause, find out again where the follower is.
    void onSnapshotFailed(long now) {
        if (phase == Phase.SNAPSHOT) {
            enter(Phase.PROBING);
            isProbeSent = true;
            lastProgressAt = now;
        }
    }

    // ---- Lost entries ----

    /// Does the follower deny an entry that it had acknowledged before a message with this stamp
    /// was sent? That proves that it lost the entry. Within a term, a follower never drops an entry
    /// that its leader has, and message order cannot explain it.
    boolean deniesAcknowledgedEntry(long rejected, long stamp) {
        return rejected <= matched && stamp > matchedStamp;
    }

    boolean isIsolated() {
        return phase == Phase.ISOLATED;
    }

    /// Nothing that this follower has said so far counts any more.
    void isolate() {
        enter(Phase.ISOLATED);
        resetAcknowledgements();
        unproven.forget();
    }

    private void resetAcknowledgements() {
        matched = 0;
        acknowledgedStamp = Message.NO_STAMP;
    }

    /// Has this leader accepted the follower again?
    boolean isReadmitted() {
        return isReadmitted;
    }

    /// The follower starts again with what it has.
    void readmit(long next) {
        resetAcknowledgements();
        lostStamp = sentStamp;
        isReadmitted = true;
        probeFrom(next);
    }
}

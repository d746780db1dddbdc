package io.balsa.raft.core;

import io.balsa.raft.model.DiskState;
import io.balsa.raft.model.FollowerProgress;
import io.balsa.raft.model.FollowerProgress.Phase;

/// A leader's view of one follower's log, and of what is in flight to it (§5.3, Figure 2
/// `nextIndex` and `matchIndex`).
///
/// The leader first probes a follower, one message at a time, to find where the logs match. Then it
/// pipelines entries within the flow control limits. A follower that needs purged entries gets a
/// snapshot (§7). A follower that lost acknowledged entries is isolated.
final class Progress {
    private static final long LONG_AGO = Long.MIN_VALUE;
    private static final int TIMES_STUCK_MAX = 4;

    /// The messages with entries that are in flight to this follower.
    private final PendingBytes inFlight = new PendingBytes();

    private final FollowerLogTrust.Unproven unproven = new FollowerLogTrust.Unproven();
    private Phase phase = Phase.PROBING;

    /// The current phase's single probe, or snapshot request, was sent.
    private boolean isProbeSent;

    private long matched;

    /// The follower has had the log up to here, at least in memory. Not below `matched`.
    private long received;

    private long next;
    private long notifiedCommit;
    private long acknowledgedStamp = Message.NO_STAMP;
    private long heardAt;
    private long lastProgressAt;
    private int timesStuck;

    /// The stamp of the last message, and that stamp when `matched` last increased.
    private long sentStamp = Message.NO_STAMP;

    private long matchedStamp = Message.NO_STAMP;

    /// Responses to messages up to this stamp are ignored, because the follower has lost what they
    /// acknowledge.
    private long lostStamp = Message.NO_STAMP;

    private boolean isReadmitted;
    private Readiness readiness = Readiness.DEFAULT;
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

    /// The latest stamp that this follower has acknowledged, which proves that it followed this
    /// leader then. None before its first response.
    long acknowledgedStamp() {
        return acknowledgedStamp;
    }

    /// When the last fresh response from this follower arrived; initially, when it was added. This
    /// does not confirm leadership: [#acknowledgedStamp] does.
    long heardAt() {
        return heardAt;
    }

    /// Whether a response to a message with this stamp counts.
    boolean accepts(long stamp) {
        return phase != Phase.ISOLATED && (lostStamp == Message.NO_STAMP || stamp > lostStamp);
    }

    /// Processes a response. Returns false if it must be ignored.
    ///
    /// @param needed an unproven follower must have the log up to here, and all that it
    ///   acknowledged
    boolean onResponse(Message.Acknowledgement response, long needed, long now) {
        var lost = Math.max(needed, matched);
        var isAccepted =
                accepts(response.stamp()) && unproven.onResponse(response, sentStamp, lost);
        if (isAccepted && response.stamp() >= acknowledgedStamp) {
            readiness = response.readiness();
        } else if (isAccepted
                && response.stamp() == Message.NO_STAMP
                && !response.readiness().applies()) {
            readiness = response.readiness(); // It has received a snapshot, which it must restore.
        }
        if (isAccepted && response.stamp() > acknowledgedStamp) {
            acknowledgedStamp = response.stamp();
            heardAt = now;
        }
        return isAccepted;
    }

    FollowerLogTrust.Unproven unproven() {
        return unproven;
    }

    /// Whether this follower may have lost data. Its responses then count towards no quorum.
    boolean isUnproven() {
        return unproven.isActive();
    }

    Readiness readiness() {
        return readiness;
    }

    /// The follower reports whether its disk accepts writes.
    void onDisk(DiskState disk) {
        this.disk = disk;
    }

    /// Whether its disk accepts writes, according to its last response.
    boolean canWrite() {
        return disk == DiskState.WRITABLE;
    }

    /// Messages have this stamp from now on.
    void onStamp(long stamp) {
        sentStamp = stamp;
    }

    /// A follower without room would drop the entries. Its next response to a heartbeat says when
    /// that has changed.
    boolean isReadyFor(long bytes, Limits limits) {
        if (bytes > 0 && readiness.roomBytes() == 0) {
            return false;
        }
        return switch (phase) {
            case PROBING -> !isProbeSent;
            case REPLICATING -> hasCapacityFor(bytes, limits);
            case SNAPSHOT, ISOLATED -> false;
        };
    }

    /// Whether this many more bytes may be sent. If nothing is in flight, one message is always
    /// allowed.
    private boolean hasCapacityFor(long bytes, Limits limits) {
        return inFlight.isEmpty()
                || (inFlight.size() < limits.inFlightMessagesMax()
                        && inFlight.bytes() + bytes
                                <= Math.min(limits.inFlightBytesMax(), readiness.roomBytes()));
    }

    /// Whether the point where the logs match is known.
    boolean isReplicating() {
        return phase == Phase.REPLICATING;
    }

    /// Whether a probe must be sent even without new entries.
    boolean wantsProbe() {
        return phase == Phase.PROBING && !isProbeSent;
    }

    /// Whether the next message would have to start with an entry at or before `index`.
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
        onReceived(matched, now);
    }

    /// The follower has the leader's log in memory up to `index`. It repeats this while its disk is
    /// slow, which is progress only if nothing is missing.
    void onBuffered(long index, long now) {
        if (getsEntries() && (index > received || index >= next - 1)) {
            onReceived(index, now);
        }
    }

    private void onReceived(long index, long now) {
        received = Math.max(received, index);
        lastProgressAt = now;
        if (phase == Phase.PROBING) {
            phase = Phase.REPLICATING;
            isProbeSent = false;
            next = received + 1;
        } else {
            next = Math.max(next, received + 1);
        }
        if (inFlight.arrive(received)) {
            timesStuck = 0;
        }
    }

    /// The follower lacks the entry at `rejected`, and may match at `agreeing`. If it had
    /// acknowledged that entry, it has lost it or the response is stale; then it is not probed
    /// again immediately.
    void onConflict(long rejected, long agreeing) {
        var isProbing = phase == Phase.PROBING;
        var isStale = rejected <= matched || (isProbing && rejected != next - 1);
        if (isStale || !getsEntries()) {
            return;
        }
        var agreed = Math.max(matched, Math.min(agreeing, rejected - 1));
        received = Math.min(received, agreed); // A crash loses what was only in memory.
        probeFrom((isProbing ? agreed : received) + 1);
    }

    /// Messages in flight may be lost: probes the follower again.
    void probe() {
        if (getsEntries()) {
            probeFrom(phase == Phase.PROBING ? next : received + 1);
        }
    }

    private boolean getsEntries() {
        return phase == Phase.PROBING || phase == Phase.REPLICATING;
    }

    /// The follower is unreachable: sends no entries until it responds to a heartbeat.
    void pause() {
        if (getsEntries()) {
            probe();
            isProbeSent = true;
            lastProgressAt = LONG_AGO;
        } else if (awaitsSnapshot()) {
            // The transfer may have ended. If the follower is dead, the next one fails.
            isProbeSent = false;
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

    /// Whether the follower reports a match only up to `index`, below what it has acknowledged,
    /// with nothing in flight that would correct that. This happens after a restart or a failed
    /// campaign. Until it is probed, it cannot advance its commit index.
    boolean hasForgotten(long index) {
        return index < matched && phase == Phase.REPLICATING && inFlight.isEmpty();
    }

    private boolean awaitsAcknowledgement() {
        return !inFlight.isEmpty() || (phase == Phase.REPLICATING && received > matched);
    }

    /// Whether a message has been in flight for longer than `timeout` without a response. The
    /// timeout backs off exponentially, because resending makes a slow follower slower.
    boolean isStuck(long now, long timeout) {
        return (isProbeSent || awaitsAcknowledgement())
                && lastProgressAt <= now - (timeout << timesStuck);
    }

    FollowerProgress describe() {
        var counts = acknowledgedStamp != Message.NO_STAMP && !isUnproven();
        return new FollowerProgress(
                matched,
                phase,
                inFlight.size(),
                inFlight.bytes(),
                acknowledgedStamp,
                counts,
                disk,
                readiness.applies(),
                readiness.priority());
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

    /// Whether a snapshot must be requested, for the first time or after a stall. Not while the
    /// follower's disk is unwritable.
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

    /// Sending the snapshot failed: probes the follower again after a pause.
    void onSnapshotFailed(long now) {
        if (phase == Phase.SNAPSHOT) {
            enter(Phase.PROBING);
            isProbeSent = true;
            lastProgressAt = now;
        }
    }

    // ---- Lost entries ----

    /// Whether the follower rejects an entry that it had acknowledged before the message with this
    /// stamp was sent. That proves that it lost the entry: within a term, a follower never
    /// truncates an entry that its leader has, and reordering cannot explain it.
    boolean deniesAcknowledgedEntry(long rejected, long stamp) {
        return rejected <= matched && stamp > matchedStamp;
    }

    boolean isIsolated() {
        return phase == Phase.ISOLATED;
    }

    /// Discards all of this follower's acknowledgements.
    void isolate() {
        enter(Phase.ISOLATED);
        resetAcknowledgements();
        unproven.forget();
    }

    private void resetAcknowledgements() {
        matched = 0;
        received = 0;
        acknowledgedStamp = Message.NO_STAMP;
    }

    /// Whether this leader has readmitted the follower.
    boolean isReadmitted() {
        return isReadmitted;
    }

    /// Restarts replication from whatever the follower has.
    void readmit(long next) {
        resetAcknowledgements();
        lostStamp = sentStamp;
        isReadmitted = true;
        probeFrom(next);
    }
}

package io.balsa.raft.node.loop;

import io.balsa.raft.core.Limits;
import io.balsa.raft.core.Raft;
import io.balsa.raft.model.Role;
import io.balsa.raft.node.apply.Applier;
import io.balsa.raft.node.options.NodeLimits;

/// Collects the proposals that reach a leader into batches: see docs/design/consensus.md. Runs on
/// the event loop only, unless stated otherwise.
final class ProposalBatcher {
    /// How long proposals may wait for this member's disk.
    private static final long DISK_NANOS_MAX = 1_000_000;

    /// How long they may then wait for the rest of the replication round. With distant members, a
    /// round takes longer than batching is worth.
    private static final long ROUND_NANOS_MAX = 250_000;

    /// A busy leader's rounds take longer, and each costs every member a write and several
    /// wake-ups. So both limits grow with the commands in flight, and with the bytes that wait.
    private static final long NANOS_PER_COMMAND = 100_000;

    private static final long NANOS_PER_BYTE = 10;
    private static final long BUSY_NANOS_MAX = 4_000_000;

    /// A larger batch waits only for the disk: its per-message overhead is negligible, and
    /// pipelining such batches keeps more members busy.
    private static final long SMALL_BYTES_MAX = 128 << 10;

    private final Raft raft;
    private final Limits limits;
    private final DiskWriter writer;
    private final Applier<?> applier;
    private volatile boolean suppressesWakeUps;
    private boolean isOn;
    private long until = Long.MAX_VALUE;

    /// When the first waiting proposal arrived, and since when the disk has been idle.
    private long since;

    private long idleSince;
    private boolean isDiskBusy;
    private long commandsInFlight;
    private long waitNanosMin;

    ProposalBatcher(Raft raft, Limits limits, DiskWriter writer, Applier<?> applier) {
        this.raft = raft;
        this.limits = limits;
        this.writer = writer;
        this.applier = applier;
    }

    /// Whether a small batch is waiting until more is written or applied. New proposals then need
    /// not wake the event loop, which polls on its own. Can be called on any thread.
    boolean suppressesWakeUps() {
        return suppressesWakeUps;
    }

    /// Whether proposals are being held back.
    boolean isOn() {
        return isOn;
    }

    /// The time of the next check.
    long deadline() {
        return until;
    }

    /// Checks which batches are in flight. Called before the loop drains new proposals, so that
    /// they include those of callers whose previous command just completed.
    ///
    /// @param waitNanosMin how long proposals wait for a batch in flight, at least
    void poll(long waitNanosMin) {
        this.waitNanosMin = waitNanosMin;
        isDiskBusy = !writer.isIdle();
        commandsInFlight = pending();
    }

    private long pending() {
        return Math.max(0, raft.lastEntry().index() - applier.completedIndex());
    }

    /// Whether this many proposals, with `bytes` in total, should wait at time `now`. Call it in
    /// every iteration for as long as it returns true.
    ///
    /// While a batch is in flight, the next one grows. Sending it in parts would only create more
    /// messages, each of which wakes every member. The wait is short, so that one slow member does
    /// not delay the group.
    boolean holdsBack(long now, int proposals, long bytes) {
        var isSmall = bytes + proposals * NodeLimits.ENTRY_BYTES < SMALL_BYTES_MAX;
        if (proposals > 0
                && proposals < limits.messageEntriesMax()
                && bytes < limits.messageBytesMax()
                && raft.role() instanceof Role.Leader) {
            if (!isOn) {
                isOn = true;
                since = now;
                idleSince = Long.MAX_VALUE;
            }
            until = waitUntil(now, isSmall, busyNanos(bytes));
            if (now < until) {
                suppressWakeUps(now, isSmall);
                return true;
            }
        }
        isOn = false;
        suppressesWakeUps = false;
        until = Long.MAX_VALUE;
        return false;
    }

    private long busyNanos(long bytes) {
        var nanos = NANOS_PER_COMMAND * commandsInFlight + NANOS_PER_BYTE * bytes;
        return Math.max(waitNanosMin, Math.min(nanos, BUSY_NANOS_MAX));
    }

    /// Followers' disks are probably busy while this one is, and callers whose commands are just
    /// completing will propose again.
    private long waitUntil(long now, boolean isSmall, long busyNanos) {
        if (isDiskBusy) {
            return since + Math.max(DISK_NANOS_MAX, busyNanos);
        }
        idleSince = Math.min(idleSince, now);
        return commandsInFlight > 0 && isSmall
                ? Math.max(idleSince + ROUND_NANOS_MAX, since + busyNanos)
                : now;
    }

    /// From now on the apply lane wakes the event loop. If it has just finished, the event loop
    /// polls again immediately.
    private void suppressWakeUps(long now, boolean isSmall) {
        suppressesWakeUps = isSmall;
        if (isSmall && commandsInFlight > 0 && pending() == 0) {
            until = now;
        }
    }
}

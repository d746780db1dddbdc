package io.balsa.raft.core;

import static java.util.Objects.requireNonNull;

import io.balsa.raft.model.Ballot;
import io.balsa.raft.model.EntryId;
import io.balsa.raft.model.MemberId;

import org.jspecify.annotations.Nullable;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.stream.Collectors;

/// One member of a [TraceCluster]. The script decides when its disk writes finish.
final class TraceMember {
    private final MemberId id;
    private final TraceCluster cluster;
    private final ArrayDeque<Effect.Persist> diskQueue = new ArrayDeque<>();
    private @Nullable Raft raft;
    private boolean isDiskSlow;
    private int runs;
    private long seenCommit;

    private Ballot ballot = Ballot.NONE;
    private RaftLog log = emptyLog();
    private @Nullable SnapshotMetadata snapshot;

    TraceMember(MemberId id, TraceCluster cluster) {
        this.id = id;
        this.cluster = cluster;
    }

    private static RaftLog emptyLog() {
        return new RaftLog(PersistedState.NONE, _ -> 0);
    }

    void start() {
        var base = log.base().index();
        var onDisk = log.slice(base, log.lastIndex());
        raft =
                new Raft(
                        cluster.config(id),
                        new PersistedState(ballot, onDisk, snapshot),
                        _ -> 10,
                        TraceCluster.random(id, runs++));
        raft.start(cluster.now());
        seenCommit = 0;
    }

    boolean isRunning() {
        return raft != null;
    }

    /// Loses all unfinished writes, and everything in memory.
    void crash() {
        raft = null;
        diskQueue.clear();
        cluster.dropAllOf(id);
    }

    /// Restarts with an empty disk.
    void wipe() {
        crash();
        ballot = Ballot.NONE;
        log = emptyLog();
        snapshot = null;
        start();
    }

    /// Restarts with a log that ends at `index`, as from an old copy of its disk.
    void revert(long index) {
        crash();
        log.truncateAfter(index);
        start();
    }

    /// Restarts after its log was corrupted and removed. The snapshot is intact.
    void loseLog() {
        crash();
        ballot = ballot.withCorruption(log.lastEntry());
        log = emptyLog();
        if (snapshot != null) {
            log.reset(snapshot);
        }
        start();
    }

    /// Takes a snapshot after all committed entries.
    void saveSnapshot() {
        var index = raft().commitIndex();
        var membership = log.memberships().committed(index);
        var saved = new SnapshotMetadata(new EntryId(log.termAt(index), index), membership);
        snapshot = saved;
        step(new Event.SnapshotSaved(saved));
    }

    /// The latest snapshot of this member, as another member receives it after this many terms.
    Event snapshotReceived(long termsAgo) {
        return new Event.SnapshotReceived(
                id, raft().term() - termsAgo, requireNonNull(snapshot, "no snapshot of " + id));
    }

    long deadline() {
        return raft().deadline();
    }

    Raft raft() {
        return requireNonNull(raft, "member " + id + " is down");
    }

    long termOnDisk(long index) {
        return log.termAt(index);
    }

    boolean hasMembershipAt(long index) {
        return !log.memberships().between(index - 1, index).isEmpty();
    }

    /// The commit index of this member up to which the test has checked entries.
    long seenCommit() {
        return seenCommit;
    }

    void seeCommit(long index) {
        seenCommit = index;
    }

    void step(Event... events) {
        for (var event : events) {
            raft().step(cluster.now(), event);
        }
        raft().effects().forEach(this::execute);
        if (!isDiskSlow) {
            finishWrites();
        }
    }

    private void execute(Effect effect) {
        switch (effect) {
            case Effect.Persist persist -> diskQueue.add(persist);
            case Effect.Send send -> cluster.send(id, send);
            case Effect.Purge purge -> {
                cluster.tell(id + " " + effect);
                log.purge(purge.through().index());
            }
            default -> cluster.tell(id + " " + effect);
        }
    }

    void slowDisk() {
        isDiskSlow = true;
    }

    /// Finishes all writes.
    void finishWrites() {
        while (!diskQueue.isEmpty()) {
            var persist = diskQueue.removeFirst();
            write(persist);
            persist.then().forEach(send -> cluster.send(id, send));
            step(new Event.Persisted(persist.sequence()));
        }
    }

    private void write(Effect.Persist persist) {
        var parts = new ArrayList<String>();
        if (persist.ballot() != null) {
            ballot = persist.ballot();
            parts.add(ballot.toString());
        }
        if (persist.snapshot() != null) {
            snapshot = persist.snapshot();
            log.reset(snapshot);
            parts.add("snapshot " + snapshot.last());
        }
        if (persist.log() != null) {
            var entries = persist.log().entries();
            log.truncateAfter(entries.previous().index());
            log.append(entries);
            parts.add("entries " + entries);
        }
        if (!parts.isEmpty()) {
            cluster.tell(id + " persists " + String.join(", ", parts));
        }
    }

    String membershipStatus() {
        return raft == null
                ? id + " is down"
                : "%s %s %s %s"
                        .formatted(
                                id,
                                raft.membershipStatus(),
                                raft.membershipEntry().id(),
                                raft.membership());
    }

    @Override
    public String toString() {
        if (raft == null) {
            return id + " is down; on disk " + ballot + " last=" + log.lastEntry();
        }
        var matched =
                raft.matched().entrySet().stream()
                        .map(follower -> follower.getKey() + ":" + follower.getValue())
                        .collect(Collectors.joining(" "));
        return "%s %s term=%d last=%s commit=%d%s"
                .formatted(
                        id,
                        raft.role(),
                        raft.term(),
                        raft.lastEntry(),
                        raft.commitIndex(),
                        matched.isEmpty() ? "" : " matched=" + matched);
    }
}

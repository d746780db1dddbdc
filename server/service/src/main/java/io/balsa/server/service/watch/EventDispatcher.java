package io.balsa.server.service.watch;

import static io.balsa.server.service.watch.JobStack.once;

import io.balsa.kv.store.model.Bytes;
import io.balsa.kv.store.model.KeyRange;
import io.balsa.kv.store.mvcc.CompactedRevisionException;
import io.balsa.kv.store.mvcc.KeyChangeLog;
import io.balsa.server.service.watch.WatchEvent.EventEncoder;
import io.balsa.server.service.watch.Watcher.State;

import org.jspecify.annotations.Nullable;

import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;
import java.util.random.RandomGenerator;

/// Reads changes from the change log, and sends them to the watches of one owner.
///
/// Most watches are up to date ("synced" in etcd), and read the tail of the log together. Watches
/// that start in the past or had a slow client catch up in groups. Each group reads the log
/// independently, a little per round, so it does not delay the others. A paused watch keeps only
/// its next revision, and no events.
///
/// Anything that touches many watches runs as one of the owner's [JobStack]. Confined to one
/// thread.
final class EventDispatcher {
    /// About how many changes a group reads in one round. A revision is never split.
    private static final int ROUND_CHANGES = 1_000;

    /// The maximum number of groups that catch up at once. Other watches that are far behind wait.
    private static final int GROUPS_MAX = 8;

    /// The maximum number of waiting watches that one round examines.
    private static final int GROUP_WATCHERS_MAX = 10_000;

    /// The keys of [#span] are truncated to this length, so that they are cheap to compare.
    private static final int SPAN_KEY_BYTES_MAX = 128;

    private final KeyChangeLog log;
    private final EventEncoder encoder;
    private final long responseBytesMax;
    private final JobStack jobs;
    private final RandomGenerator random;
    private final WatcherGroup upToDate;
    private final Queue<WatcherGroup> behind = new ArrayDeque<>();
    private final Queue<Watcher> waiting = new ArrayDeque<>();
    private KeyRange span = KeyRange.ALL;

    // What is left to do in this round.
    private int watchersLeft;
    private int groupsLeft;

    /// @param responseBytesMax a watch is cancelled if its events for one revision exceed this
    EventDispatcher(
            KeyChangeLog log,
            EventEncoder encoder,
            long responseBytesMax,
            JobStack jobs,
            RandomGenerator random) {
        this.log = log;
        this.encoder = encoder;
        this.responseBytesMax = responseBytesMax;
        this.jobs = jobs;
        this.random = random;
        this.upToDate = new WatcherGroup(log.lastRevision() + 1, random);
    }

    /// Adds a watch that is up to date.
    ///
    /// @return false if it is not up to date: then call [#catchUp]
    boolean add(Watcher watcher) {
        if (upToDate.isEmpty()) {
            skipTo(log.lastRevision() + 1);
        }
        if (watcher.next < upToDate.next) {
            return false;
        }
        addUpToDate(watcher);
        return true;
    }

    private void addUpToDate(Watcher watcher) {
        var keys = widened(watcher.options().keys());
        span = upToDate.isEmpty() ? keys : union(span, keys);
        upToDate.add(watcher);
    }

    /// A range with short keys that contains `keys`.
    private static KeyRange widened(KeyRange keys) {
        var first = shortened(keys.key());
        if (keys.isUnbounded()) {
            return KeyRange.from(first);
        }
        var last = keys.isSingle() ? first : shortened(keys.end());
        return new KeyRange(first, KeyRange.prefix(last).end());
    }

    private static Bytes shortened(Bytes key) {
        return key.size() <= SPAN_KEY_BYTES_MAX
                ? key
                : Bytes.copyOf(key.buffer().slice(0, SPAN_KEY_BYTES_MAX));
    }

    private static KeyRange union(KeyRange one, KeyRange other) {
        var first = one.key().compareTo(other.key()) <= 0 ? one : other;
        var last = RangeTree.compareEnds(one, other) >= 0 ? one : other;
        return new KeyRange(first.key(), last.end());
    }

    /// A range that contains the keys of all watches that are up to date, or null if there are
    /// none.
    @Nullable KeyRange span() {
        return upToDate.isEmpty() ? null : span;
    }

    /// Sends a watch the changes that it has missed, until it is up to date.
    void catchUp(Watcher watcher) {
        waiting.add(watcher);
    }

    void remove(Watcher watcher) {
        if (watcher.group != null) {
            watcher.group.remove(watcher);
        }
    }

    /// The revision that all watches which are up to date have reached.
    long revision() {
        return upToDate.next - 1;
    }

    /// Whether every unpaused watch has reached the end of the log.
    boolean isDone() {
        return behind.isEmpty() && waiting.isEmpty() && (upToDate.isEmpty() || isAtEnd());
    }

    private boolean isAtEnd() {
        return upToDate.next > log.lastRevision();
    }

    /// Skips the changes before `revision`, which match no up-to-date watch.
    void skipTo(long revision) {
        upToDate.next = Math.max(upToDate.next, revision);
    }

    /// Starts the jobs that let every group read its next changes.
    void startRound() {
        if (!waiting.isEmpty() || !behind.isEmpty()) {
            jobs.start(
                    once(this::regroup),
                    once(() -> groupsLeft = behind.size()),
                    this::advanceNextGroup);
        }
        if (upToDate.isEmpty()) {
            skipTo(log.lastRevision() + 1);
        } else {
            read(upToDate, Long.MAX_VALUE);
        }
    }

    /// Splits the waiting watches into a group that is near the end of the log and a group that is
    /// far behind, so that the former need not wait for the latter.
    private void regroup() {
        var near = new WatcherGroup(upToDate.next, random);
        var far = new WatcherGroup(upToDate.next, random);
        watchersLeft = Math.min(waiting.size(), GROUP_WATCHERS_MAX);
        jobs.start(
                () -> assignNext(near, far),
                once(() -> List.of(near, far).forEach(this::keepUnlessEmpty)));
    }

    private boolean assignNext(WatcherGroup near, WatcherGroup far) {
        if (watchersLeft-- == 0) {
            return false;
        }
        var watcher = waiting.remove();
        if (watcher.state != State.ENDED) {
            var isNear = watcher.next >= upToDate.next - ROUND_CHANGES;
            if (isNear || behind.size() < GROUPS_MAX) {
                var group = isNear ? near : far;
                group.next = Math.min(group.next, watcher.next);
                group.add(watcher);
            } else {
                waiting.add(watcher);
            }
        }
        return true;
    }

    private void keepUnlessEmpty(WatcherGroup group) {
        if (!group.isEmpty()) {
            behind.add(group);
        }
    }

    private boolean advanceNextGroup() {
        if (groupsLeft-- == 0) {
            return false;
        }
        var group = behind.remove();
        jobs.start(
                once(() -> read(group, upToDate.next)),
                () -> group.next >= upToDate.next && joinNext(group),
                once(() -> keepUnlessEmpty(group)));
        return true;
    }

    private boolean joinNext(WatcherGroup group) {
        var watcher = group.poll();
        if (watcher != null) {
            addUpToDate(watcher);
            watcher.stream.onUpToDate(watcher);
        }
        return watcher != null;
    }

    /// Starts to send a group its next changes.
    ///
    /// @param end the revision before which the group stops
    private void read(WatcherGroup group, long end) {
        try {
            var last = log.lastRevision();
            var revisions = log.since(group.next, ROUND_CHANGES);
            if (!revisions.isEmpty() && revisions.getLast().revision() >= end) {
                revisions = revisions.stream().takeWhile(each -> each.revision() < end).toList();
            }
            if (revisions.isEmpty()) { // The first revision has no changes.
                group.next = Math.max(group.next, Math.min(end, last + 1));
            } else {
                new EventDelivery(group, revisions, encoder, this::offer, jobs).start();
            }
        } catch (CompactedRevisionException compacted) {
            var revision = compacted.compactedRevision();
            jobs.start(() -> dissolveNext(group, revision), once(() -> group.next = revision));
        }
    }

    /// Starts sending events, or pauses the watch if its client is not ready. A paused watch reads
    /// them again later.
    private void offer(Watcher watcher, EventBatch all, long revision) {
        var options = watcher.options();
        var events = all.select(watcher.next, options.filter());
        if (events == null) {
            return;
        }
        var stream = watcher.stream;
        var bytes = events.revisionBytesMax(options.previous());
        if (bytes > responseBytesMax) {
            if (stream.isPermitted(watcher)) {
                stream.endAsTooLarge(watcher, bytes);
            }
        } else if (!stream.client().isReady()) {
            remove(watcher);
            stream.enter(watcher, State.PAUSED);
        } else if (events.encodeNext(options.previous())) {
            jobs.start(
                    () -> events.encodeNext(options.previous()),
                    once(() -> stream.send(watcher, events, revision)));
        } else {
            stream.send(watcher, events, revision);
        }
    }

    /// Removes a watch from a group whose next changes are compacted. The watch is cancelled,
    /// unless it starts after the compaction.
    private boolean dissolveNext(WatcherGroup group, long compactedRevision) {
        var watcher = group.poll();
        if (watcher == null) {
            return false;
        }
        if (watcher.next < compactedRevision) {
            watcher.stream.endAsCompacted(watcher, compactedRevision);
        } else {
            watcher.stream.enter(watcher, State.CATCHING_UP);
            catchUp(watcher);
        }
        return true;
    }
}

package io.balsa.server.kernel.watch;

import static io.balsa.base.check.Check.check;

import io.balsa.kv.store.model.Bytes;
import io.balsa.kv.store.model.KeyRange;
import io.balsa.kv.store.mvcc.KeyChangeLog;
import io.balsa.server.kernel.watch.JobStack.Job;
import io.balsa.server.kernel.watch.WatchEvent.EventEncoder;
import io.balsa.server.kernel.watch.Watcher.State;

import org.jspecify.annotations.Nullable;

import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.Executor;
import java.util.random.RandomGenerator;

/// Reads changes from the change log, and sends them to the watches of one owner.
///
/// Most watches are up to date ("synced" in etcd), and read the tail of the log together. Watches
/// that start in the past or had a slow client catch up in groups. Each group reads the log
/// independently, a little per round, so it does not delay the others. A paused watch keeps only
/// its next revision, and no events.
///
/// Each group has a [GroupReader]. A group that is behind is in the queue `behind`, or is reading
/// and counted in `readingGroups`. After a read, its watches join those that are up to date if it
/// has reached them.
///
/// Anything that touches many watches runs as one of the owner's [JobStack]. Confined to one
/// thread.
final class EventDispatcher {

    /// The maximum number of groups that catch up at once. Other watches that are far behind wait.
    private static final int GROUPS_MAX = 8;

    /// The maximum number of waiting watches that one round examines.
    private static final int GROUP_WATCHERS_MAX = 10_000;

    /// The keys of [#span] are truncated to this length, so that they are cheap to compare.
    private static final int SPAN_KEY_BYTES_MAX = 128;

    private final KeyChangeLog log;
    private final GroupReader.Tools tools;
    private final JobStack jobs;
    private final RandomGenerator random;
    private final WatcherGroup upToDate;
    private final GroupReader upToDateReader;
    private final Queue<GroupReader> behind = new ArrayDeque<>();
    private final Queue<Watcher> waiting = new ArrayDeque<>();
    private KeyRange span = KeyRange.ALL;

    /// The groups that are behind and not in [#behind], because they are reading.
    private int readingGroups;

    /// How many waiting watches may find a group now. The others wait for a group to finish a read.
    private int unexamined;

    /// @param hub runs a task as a request of the owner; any thread may call it
    EventDispatcher(
            KeyChangeLog log,
            EventEncoder encoder,
            DiskReads disk,
            RandomGenerator random,
            JobStack jobs,
            Executor hub) {
        this.log = log;
        this.tools = new GroupReader.Tools(log, encoder, disk, jobs, hub, this::catchUp);
        this.jobs = jobs;
        this.random = random;
        this.upToDate = new WatcherGroup(log.lastRevision() + 1, random);
        this.upToDateReader = new GroupReader(upToDate, null, tools, _ -> {});
    }

    /// Adds a watch that is up to date.
    ///
    /// @return false if it is not up to date: then call [#catchUp]
    boolean add(Watcher watcher) {
        if (upToDate.isEmpty()) {
            skipTo(log.lastRevision() + 1);
        }
        if (watcher.next < upToDate.next || watcher.next <= log.compactedRevision()) {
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
        unexamined = waiting.size();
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

    /// Whether every unpaused watch has reached the end of the log, or waits for the disk.
    boolean isDone() {
        return behind.isEmpty()
                && unexamined == 0
                && (upToDate.isEmpty() || isAtEnd() || awaitsDisk());
    }

    /// Whether the watches that are up to date wait for the disk, so that new changes are of no
    /// use.
    boolean awaitsDisk() {
        return upToDateReader.isReading();
    }

    private boolean isAtEnd() {
        return upToDate.next > log.lastRevision();
    }

    /// Skips the changes before `revision`, which match no up-to-date watch.
    void skipTo(long revision) {
        upToDate.next = Math.max(upToDate.next, revision);
    }

    /// Starts the jobs that let every group read its next changes: first the one that is up to
    /// date.
    void startRound() {
        if (unexamined > 0 || !behind.isEmpty()) {
            jobs.start(new CatchUpRound());
        }
        if (upToDate.isEmpty()) {
            skipTo(log.lastRevision() + 1);
        } else if (!awaitsDisk() && !isAtEnd()) {
            upToDateReader.start();
        }
    }

    /// Puts the waiting watches into groups, and then lets each group that is behind read once.
    ///
    /// It makes a group that is near the end of the log and one that is far behind, so that the
    /// former need not wait for the latter. A group starts no earlier than its watches: otherwise
    /// it could keep running into a compaction that ends none of them.
    private final class CatchUpRound implements Job {
        private sealed interface Phase {}

        private record Starting() implements Phase {}

        private record Grouping(int watchersLeft) implements Phase {}

        private record Reading(int groupsLeft) implements Phase {}

        private record Done() implements Phase {}

        private final WatcherGroup near = new WatcherGroup(Long.MAX_VALUE, random);
        private final WatcherGroup far = new WatcherGroup(Long.MAX_VALUE, random);
        private Phase phase = new Starting();

        @Override
        public boolean step() {
            phase =
                    switch (phase) {
                        case Starting() -> startGrouping();
                        case Grouping(var left) -> left > 0 ? groupNext(left) : startReading();
                        case Reading(var left) -> left > 0 ? readNext(left) : new Done();
                        case Done() -> phase;
                    };
            return !(phase instanceof Done);
        }

        private Phase startGrouping() {
            var count = Math.min(unexamined, GROUP_WATCHERS_MAX);
            unexamined -= count;
            return new Grouping(count);
        }

        private Phase groupNext(int left) {
            var watcher = waiting.remove();
            if (watcher.state != State.ENDED) {
                var isNear = watcher.next >= upToDate.next - GroupReader.ROUND_CHANGES;
                if (isNear || behind.size() + readingGroups < GROUPS_MAX) {
                    var group = isNear ? near : far;
                    group.next = Math.min(group.next, watcher.next);
                    group.add(watcher);
                } else {
                    waiting.add(watcher);
                }
            }
            return new Grouping(left - 1);
        }

        private Phase startReading() {
            for (var group : List.of(near, far)) {
                if (!group.isEmpty()) {
                    behind.add(
                            new GroupReader(
                                    group, upToDate, tools, EventDispatcher.this::afterRead));
                }
            }
            return new Reading(behind.size());
        }

        private Phase readNext(int left) {
            readingGroups++;
            behind.remove().start();
            return new Reading(left - 1);
        }
    }

    private void afterRead(GroupReader reader) {
        check(readingGroups > 0, "a group that has read was counted as reading");
        readingGroups--;
        unexamined = waiting.size();
        jobs.start(() -> joinNext(reader));
    }

    /// Moves one watch of a group that has reached those that are up to date. Any other group
    /// queues for the next round. Returns whether more steps remain.
    private boolean joinNext(GroupReader reader) {
        var group = reader.group();
        var watcher = group.next >= upToDate.next ? group.poll() : null;
        if (watcher != null) {
            addUpToDate(watcher);
            watcher.stream.onUpToDate(watcher);
        } else if (!group.isEmpty()) {
            behind.add(reader);
        }
        return watcher != null;
    }
}

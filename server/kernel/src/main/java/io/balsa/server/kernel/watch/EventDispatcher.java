package io.balsa.server.kernel.watch;

import static io.balsa.server.kernel.watch.JobStack.once;

import io.balsa.kv.store.model.Bytes;
import io.balsa.kv.store.model.KeyRange;
import io.balsa.kv.store.model.RevisionChanges;
import io.balsa.kv.store.model.RevisionChanges.PagedChanges;
import io.balsa.kv.store.model.ValueUnavailableException;
import io.balsa.kv.store.mvcc.KeyChangeLog;
import io.balsa.kv.store.mvcc.KeyChangeLog.CompactedRevisionException;
import io.balsa.server.kernel.request.RequestFailure;
import io.balsa.server.kernel.watch.EventBatch.SharedPin;
import io.balsa.server.kernel.watch.WatchEvent.EventEncoder;
import io.balsa.server.kernel.watch.Watcher.State;

import org.jspecify.annotations.Nullable;

import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;

/// Reads changes from the change log, and sends them to the watches of one owner.
///
/// Most watches are up to date ("synced" in etcd), and read the tail of the log together. Watches
/// that start in the past or had a slow client catch up in groups. Each group reads the log
/// independently, a little per round, so it does not delay the others. A paused watch keeps only
/// its next revision, and no events.
///
/// A group whose changes or values are on the disk leaves the round while another thread reads
/// them. Only this is read here, one block per step: values that are evicted just before they are
/// encoded, the few that a watch wants of a revision that is too large to load, and the keys of a
/// [LargeDelivery].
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
    private final DiskReads disk;
    private final Executor hub;
    private final JobStack jobs;
    private final RandomGenerator random;
    private final WatcherGroup upToDate;
    private final Queue<WatcherGroup> behind = new ArrayDeque<>();
    private final Queue<Watcher> waiting = new ArrayDeque<>();
    private KeyRange span = KeyRange.ALL;

    /// The groups that are behind and not in [#behind], because they are reading.
    private int readingGroups;

    private boolean isUpToDateReading;

    /// How many waiting watches may find a group now. The others wait for a group to finish a read.
    private int unexamined;

    // What is left to do in this round.
    private int watchersLeft;
    private int groupsLeft;

    /// @param hub runs a task as a request of the owner; any thread may call it
    EventDispatcher(
            KeyChangeLog log,
            EventEncoder encoder,
            DiskReads disk,
            RandomGenerator random,
            JobStack jobs,
            Executor hub) {
        this.log = log;
        this.encoder = encoder;
        this.disk = disk;
        this.hub = hub;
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
                && (upToDate.isEmpty() || isAtEnd() || isUpToDateReading);
    }

    /// Whether the watches that are up to date wait for the disk, so that new changes are of no
    /// use.
    boolean awaitsDisk() {
        return isUpToDateReading;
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
        if (unexamined > 0 || !behind.isEmpty()) {
            jobs.start(
                    once(this::regroup),
                    once(() -> groupsLeft = behind.size()),
                    this::advanceNextGroup);
        }
        if (upToDate.isEmpty()) {
            skipTo(log.lastRevision() + 1);
        } else if (!isUpToDateReading && !isAtEnd()) {
            isUpToDateReading = true;
            new Read(upToDate).start();
        }
    }

    /// Splits the waiting watches into a group that is near the end of the log and a group that is
    /// far behind, so that the former need not wait for the latter. A group starts no earlier than
    /// its watches: otherwise it could keep running into a compaction that ends none of them.
    private void regroup() {
        var near = new WatcherGroup(Long.MAX_VALUE, random);
        var far = new WatcherGroup(Long.MAX_VALUE, random);
        watchersLeft = Math.min(unexamined, GROUP_WATCHERS_MAX);
        unexamined -= watchersLeft;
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
            if (isNear || behind.size() + readingGroups < GROUPS_MAX) {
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
        readingGroups++;
        new Read(behind.remove()).start();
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

    private void offer(Watcher watcher, EventBatch all, long revision) {
        var events = all.select(watcher.next, watcher.options().filter());
        if (events != null) {
            offerSelected(watcher, events, revision);
        }
    }

    /// Starts sending events, or pauses the watch if its client is not ready. A paused watch reads
    /// them again later.
    private void offerSelected(Watcher watcher, EventBatch events, long revision) {
        var previous = watcher.options().previous();
        if (previous && events.isLarge(true) && events.lacksPrevious()) {
            // A large response cannot be taken back once it has begun.
            watcher.stream.endAsCompacted(watcher, revision + 1);
        } else if (!watcher.stream.client().isReadyFor(events.sendingBytes(previous))) {
            remove(watcher);
            watcher.stream.enter(watcher, State.PAUSED);
        } else if (sendStep(watcher, events, revision)) {
            jobs.start(() -> sendStep(watcher, events, revision));
        }
    }

    /// Encodes the next event, and sends all after the last. Returns whether more steps remain.
    private static boolean sendStep(Watcher watcher, EventBatch events, long revision) {
        var previous = watcher.options().previous();
        try {
            if (!events.isLarge(previous) && events.encodeNext(previous)) {
                return true;
            }
            watcher.stream.send(watcher, events, revision);
        } catch (ValueUnavailableException damaged) {
            if (damaged.isLost() && watcher.state != State.ENDED) {
                watcher.stream.endAsCompacted(watcher, revision + 1);
            } else {
                watcher.stream.fail(RequestFailure.of(damaged));
            }
        }
        return false;
    }

    /// Sends one group its next changes. Every path through it ends in [#finish].
    private final class Read {
        private final WatcherGroup group;
        private final long from;
        private final SharedPin pin = disk.pin();

        Read(WatcherGroup group) {
            this.group = group;
            this.from = group.next;
        }

        void start() {
            if (log.isInMemory(from)) {
                fetch().run();
                return;
            }
            read(this::fetch);
        }

        /// Runs `task` on another thread. It returns how the hub's thread continues.
        private void read(Supplier<Runnable> task) {
            disk.execute(task, next -> hub.execute(() -> resume(next)));
        }

        /// The group of the watches that are up to date skips ahead whenever it is empty.
        private void resume(Runnable next) {
            if (group.next == from) {
                next.run();
            } else {
                finish();
            }
        }

        /// Runs on any thread, and returns how the hub's thread continues. As in etcd, a compaction
        /// does not overtake the watches that are up to date.
        private Runnable fetch() {
            try {
                var last = log.lastRevision();
                var recent = isBehind() ? null : log.sinceIfInMemory(from, ROUND_CHANGES);
                var revisions = recent != null ? recent : log.since(from, ROUND_CHANGES);
                return () -> collect(revisions, last);
            } catch (CompactedRevisionException compacted) {
                var revision = compacted.compactedRevision();
                return () ->
                        dissolve(
                                revision,
                                watcher -> watcher.stream.endAsCompacted(watcher, revision));
            } catch (ValueUnavailableException damaged) {
                return () -> fail(from, damaged);
            }
        }

        private void fail(long revision, ValueUnavailableException damaged) {
            dissolve(revision + 1, watcher -> watcher.stream.fail(RequestFailure.of(damaged)));
        }

        /// A group that is behind stops where the watches that are up to date begin.
        private void collect(List<RevisionChanges> found, long last) {
            var end = isBehind() ? upToDate.next : Long.MAX_VALUE;
            var revisions =
                    found.isEmpty() || found.getLast().revision() < end
                            ? found
                            : found.stream().takeWhile(each -> each.revision() < end).toList();
            if (revisions.isEmpty()) { // The first revision has no changes.
                group.next = Math.max(from, Math.min(end, last + 1));
                finish();
                return;
            }
            if (revisions.getFirst().list() instanceof PagedChanges changes) {
                sendLarge(revisions.getFirst().revision(), changes);
                return;
            }
            var delivery = new EventDelivery(group, revisions, encoder, pin, jobs);
            jobs.start(delivery::collect, once(() -> load(delivery, last)));
        }

        private void sendLarge(long revision, PagedChanges changes) {
            var delivery = new LargeDelivery(group, revision, changes, encoder, pin, jobs);
            jobs.start(
                    once(() -> delivery.send(EventDispatcher.this::offerSelected)),
                    once(() -> {
                        var failure = delivery.failure();
                        if (failure != null) {
                            fail(revision, failure);
                        } else {
                            group.next = revision + 1;
                            finish();
                        }
                    }));
        }

        /// A watch that joins the group meanwhile may want other events, so they are collected
        /// again. The values that were read are kept, so that this ends even without a cache.
        private void load(EventDelivery delivery, long last) {
            if (!delivery.needsLoading()) {
                send(delivery);
                return;
            }
            var additions = group.additions();
            read(() -> {
                delivery.load();
                return () -> {
                    if (group.additions() == additions) {
                        send(delivery);
                    } else {
                        collect(delivery.loadedRevisions(), last);
                    }
                };
            });
        }

        private void send(EventDelivery delivery) {
            jobs.start(once(() -> delivery.send(EventDispatcher.this::offer)), once(this::finish));
        }

        /// Empties a group whose next changes cannot be read.
        ///
        /// @param revision the watches that start here or later try again in another group
        /// @param end ends any other watch
        private void dissolve(long revision, Consumer<Watcher> end) {
            jobs.start(
                    () -> dissolveNext(revision, end),
                    once(() -> group.next = revision),
                    once(this::finish));
        }

        private boolean dissolveNext(long revision, Consumer<Watcher> end) {
            var watcher = group.poll();
            if (watcher == null) {
                return false;
            }
            if (watcher.next < revision) {
                end.accept(watcher);
            } else {
                watcher.stream.enter(watcher, State.CATCHING_UP);
                catchUp(watcher);
            }
            return true;
        }

        private void finish() {
            disk.unpin(pin);
            if (!isBehind()) {
                isUpToDateReading = false;
                return;
            }
            readingGroups--;
            unexamined = waiting.size();
            jobs.start(
                    () -> group.next >= upToDate.next && joinNext(group),
                    once(() -> keepUnlessEmpty(group)));
        }

        private boolean isBehind() {
            return !group.equals(upToDate);
        }
    }
}

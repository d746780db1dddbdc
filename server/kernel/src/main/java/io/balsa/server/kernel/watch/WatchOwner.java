package io.balsa.server.kernel.watch;

import static io.balsa.server.kernel.watch.EventDispatcher.JobStack.once;

import static java.util.Objects.requireNonNull;
import static java.util.Objects.requireNonNullElseGet;

import io.balsa.kv.store.model.Bytes;
import io.balsa.kv.store.model.KeyRange;
import io.balsa.kv.store.mvcc.KeyChangeLog;
import io.balsa.server.kernel.request.admission.Pacer;
import io.balsa.server.kernel.runtime.memory.Ledger;
import io.balsa.server.kernel.runtime.memory.Ledger.Account;
import io.balsa.server.kernel.runtime.memory.Ledger.Classification;
import io.balsa.server.kernel.runtime.memory.Ledger.Classification.Reserve;
import io.balsa.server.kernel.runtime.memory.Reservation;
import io.balsa.server.kernel.watch.EventBatch.DiskReads;
import io.balsa.server.kernel.watch.EventDispatcher.JobStack;
import io.balsa.server.kernel.watch.EventDispatcher.JobStack.Job;
import io.balsa.server.kernel.watch.WatchEvent.EventEncoder;
import io.balsa.server.kernel.watch.WatchHub.WatchLimits;
import io.balsa.server.kernel.watch.WatchStream.WatchOptions;

import org.jspecify.annotations.Nullable;

import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.SequencedSet;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.random.RandomGenerator;

/// The requests and watches of one principal, across all its streams.
///
/// It works in rounds: handle requests, send the next changes, report progress. A round can be
/// suspended after any step, and takes as many time slices as it needs.
final class WatchOwner {
    /// The maximum number of requests to handle before the next changes are sent.
    private static final int REQUESTS_PER_ROUND = 1_000;

    final Object principal;

    /// Whether the hub has been notified of new requests.
    final AtomicBoolean isSignalled = new AtomicBoolean();

    /// Its open streams. Changed only while the hub's map of owners locks its entry.
    int streams;

    private final Queue<Job> requests = new ConcurrentLinkedQueue<>();

    // Only the hub's thread uses the fields below.
    final JobStack jobs = new JobStack();
    final EventDispatcher dispatcher;

    /// When it may be served next: see [OwnerQueue].
    long dueNanos;

    boolean isQueued;

    /// The requests that it has not been charged for.
    int unpaidRequests;

    private final SequencedSet<WatchStream> awaitingProgress = new LinkedHashSet<>();
    private int requestsLeft;
    private int streamsLeft;

    /// @param hub queues a request of an owner, and wakes the hub
    WatchOwner(
            Object principal,
            KeyChangeLog log,
            EventEncoder encoder,
            DiskReads disk,
            RandomGenerator random,
            BiConsumer<WatchOwner, Job> hub) {
        this.principal = principal;
        this.dispatcher =
                new EventDispatcher(
                        log, encoder, disk, random, jobs, task -> hub.accept(this, once(task)));
    }

    /// Queues a request. May be called from any thread.
    void submit(Job request) {
        requests.add(request);
    }

    /// Does the next step of the current round, or of a new one.
    ///
    /// @return false if that was the end of the round
    boolean step() {
        if (jobs.isEmpty()) {
            requestsLeft = REQUESTS_PER_ROUND;
            jobs.start(
                    this::startRequest,
                    once(dispatcher::startRound),
                    once(() -> streamsLeft = awaitingProgress.size()),
                    this::reportProgress);
        }
        jobs.step();
        return !jobs.isEmpty();
    }

    private boolean startRequest() {
        var request = requestsLeft-- > 0 ? requests.poll() : null;
        if (request != null) {
            unpaidRequests++;
            jobs.start(request);
        }
        return request != null;
    }

    private boolean reportProgress() {
        if (streamsLeft-- == 0 || awaitingProgress.isEmpty()) {
            return false;
        }
        var stream = awaitingProgress.removeFirst();
        if (!stream.sendProgress(dispatcher.revision())) {
            awaitingProgress.add(stream);
        }
        return true;
    }

    /// Reports the progress of a stream as soon as its watches have sent everything.
    void awaitProgress(WatchStream stream) {
        awaitingProgress.add(stream);
    }

    boolean hasWork() {
        return !jobs.isEmpty() || !requests.isEmpty() || !dispatcher.isDone();
    }

    /// The keys whose changes may give it work, or null if there are none.
    @Nullable KeyRange interest() {
        if (dispatcher.awaitsDisk()) {
            return null;
        }
        return awaitingProgress.isEmpty() ? dispatcher.span() : KeyRange.ALL;
    }

    /// The owners that are waiting for changes. It reads the log once for all of them, so a change
    /// costs nothing for an owner that watches other keys.
    ///
    /// An owner is indexed by a single range that spans all its watches, so no owner can make this
    /// shared lookup expensive.
    static final class IdleOwners {
        /// About how many changes one step reads.
        private static final int STEP_CHANGES = 64;

        private final KeyChangeLog log;
        private final Consumer<WatchOwner> onChange;
        private final RangeTree<Set<WatchOwner>> byKeys;
        private final Map<WatchOwner, KeyRange> keysOf = new LinkedHashMap<>();

        /// No idle owner has a change to send before this revision.
        private long next;

        /// @param onChange receives an owner that is no longer idle
        IdleOwners(KeyChangeLog log, RandomGenerator random, Consumer<WatchOwner> onChange) {
            this.log = log;
            this.byKeys = new RangeTree<>(random);
            this.onChange = onChange;
        }

        boolean isEmpty() {
            return keysOf.isEmpty();
        }

        /// Adds an owner that has sent all changes.
        void add(WatchOwner owner, KeyRange keys) {
            var first = owner.dispatcher.revision() + 1;
            next = isEmpty() ? first : Math.min(next, first);
            keysOf.put(owner, keys);
            byKeys.computeIfAbsent(keys, LinkedHashSet::new).add(owner);
        }

        /// Removes an owner if it is idle, and advances it past the changes that did not match it.
        void remove(WatchOwner owner) {
            var keys = keysOf.remove(owner);
            if (keys != null) {
                byKeys.removeIf(keys, owners -> owners.remove(owner) && owners.isEmpty());
                owner.dispatcher.skipTo(next);
            }
        }

        boolean hasWork() {
            return !isEmpty() && next <= log.lastRevision();
        }

        /// Reads the next changes, and wakes the owners that they may match. Changes that are not
        /// in memory wake all that may need them, because each owner reads the disk at its own
        /// expense.
        void step() {
            var last = log.lastRevision();
            var revisions = log.sinceIfInMemory(next, STEP_CHANGES);
            if (revisions == null) {
                skipIfLarge();
                return;
            }
            if (revisions.isEmpty()) { // The first revision has no changes.
                next = Math.max(next, last + 1);
            }
            for (var changes : revisions) {
                changes.list().forEach(change -> wake(change.key()));
                next = changes.revision() + 1;
            }
        }

        private void skipIfLarge() {
            var bounds = log.boundsIfLarge(next);
            if (bounds == null) {
                wakeAll();
                return;
            }
            keysOf.entrySet().stream()
                    .filter(each -> bounds.overlaps(each.getValue()))
                    .map(Map.Entry::getKey)
                    .toList()
                    .forEach(this::wake);
            next++;
        }

        private void wakeAll() {
            List.copyOf(keysOf.keySet()).forEach(this::wake);
        }

        private void wake(Bytes key) {
            for (var found = byKeys.next(key, null);
                    found != null;
                    found = byKeys.next(key, null)) {
                List.copyOf(found.value()).forEach(this::wake);
            }
        }

        private void wake(WatchOwner owner) {
            remove(owner);
            onChange.accept(owner);
        }
    }

    /// The run queue of owners that have work, ordered by least recent time use. An owner with
    /// competitors is charged for its time, and waits while it is over its rate.
    static final class OwnerQueue {
        /// How long an owner is served before the next one is chosen.
        static final long SLICE_NANOS = 500_000;

        /// The maximum charge for one slice. Anything longer is a JVM or scheduling pause, which is
        /// not the owner's fault.
        private static final long CHARGE_NANOS_MAX = 4 * SLICE_NANOS;

        /// About what a request costs outside the hub: the event loop reads it, and sends its
        /// response.
        private static final long REQUEST_NANOS = 150_000;

        /// The maximum credit that an idle owner accumulates.
        private static final long CREDIT_NANOS_MAX = 100_000_000;

        private final Queue<WatchOwner> owners =
                new PriorityQueue<>((one, other) -> Long.signum(one.dueNanos - other.dueNanos));
        private final Pacer pacer = new Pacer(CREDIT_NANOS_MAX);
        private final int price;
        private final Predicate<WatchOwner> hasCompetitors;

        /// @param price an owner with competitors gets `1 / price` of the time
        OwnerQueue(int price, Predicate<WatchOwner> hasCompetitors) {
            this.price = price;
            this.hasCompetitors = hasCompetitors;
        }

        /// Adds an owner that is not in the queue.
        void add(WatchOwner owner, long now) {
            owner.dueNanos = now + pacer.pauseNanos(owner.principal, now);
            owner.isQueued = true;
            owners.add(owner);
        }

        /// Removes the next owner, or returns null if none may be served now.
        @Nullable WatchOwner poll(long now) {
            if (nanosToNext(now) > 0) {
                return null;
            }
            var owner = owners.remove();
            owner.isQueued = false;
            return owner;
        }

        /// The time until an owner may be served.
        long nanosToNext(long now) {
            var first = owners.peek();
            if (first == null) {
                return Long.MAX_VALUE;
            }
            var debt = first.dueNanos - now;
            return debt > 0 && hasCompetitors.test(first) ? debt : 0;
        }

        /// Charges an owner that is not in the queue for the slice that has just ended.
        void charge(WatchOwner owner, long start, long now) {
            if (hasCompetitors.test(owner)) {
                var ofRequests = (price - 1L) * owner.unpaidRequests * REQUEST_NANOS;
                var ofSlice = price * Math.min(now - start, CHARGE_NANOS_MAX);
                pacer.charge(owner.principal, ofSlice + ofRequests, start);
            }
            owner.unpaidRequests = 0;
        }
    }

    /// Counts watches, and rejects those over the [WatchLimits] or their owner's share of the
    /// [Ledger].
    static final class WatchBudget {
        private record Connection(Object owner, Object connection) {}

        private static final class Watches {
            final Reservation memory;
            int count;

            Watches(Reservation memory) {
                this.memory = memory;
            }
        }

        private final Ledger ledger;
        private volatile WatchLimits limits;
        private final Map<Object, Integer> ofOwners = new HashMap<>();
        private final Map<Connection, Watches> ofConnections = new HashMap<>();
        private long watches;

        WatchBudget(WatchLimits limits, Ledger ledger) {
            this.ledger = ledger;
            this.limits = limits;
        }

        /// Changes the limits for later watches. Any thread may call it.
        void reload(WatchLimits changed) {
            limits = changed;
        }

        long watches() {
            return watches;
        }

        /// Whether any other owner has a watch.
        boolean hasOthersThan(Object owner) {
            return ofOwners.size() > (ofOwners.containsKey(owner) ? 1 : 0);
        }

        /// Counts one more watch. Returns an error message if that exceeds a limit, otherwise null.
        @Nullable String add(Object owner, Object connection, WatchOptions options) {
            var key = new Connection(owner, connection);
            var others = requireNonNullElseGet(ofConnections.get(key), () -> none(owner));
            if (others.count >= limits.connectionWatchesMax()) {
                return "balsa: this connection has %d watches, and may not have more"
                        .formatted(others.count);
            }
            if (!others.memory.add(Watcher.bytes(options))) {
                return "balsa: "
                        + ledger.exceededBy("the watches")
                        + ": cancel some, or use another member";
            }
            others.count++;
            ofConnections.put(key, others);
            ofOwners.merge(owner, 1, Integer::sum);
            watches++;
            return null;
        }

        private Watches none(Object owner) {
            var call = new Classification(owner, true, Reserve.NONE);
            return new Watches(ledger.newPayer(call).budget(Account.WATCHES).reservation());
        }

        void remove(Object owner, Object connection, WatchOptions options) {
            var key = new Connection(owner, connection);
            var others = requireNonNull(ofConnections.get(key));
            others.memory.shrink(Watcher.bytes(options));
            if (--others.count == 0) {
                ofConnections.remove(key);
            }
            ofOwners.computeIfPresent(owner, (_, count) -> count == 1 ? null : count - 1);
            watches--;
        }
    }
}

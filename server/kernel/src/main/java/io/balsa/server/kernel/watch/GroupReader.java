package io.balsa.server.kernel.watch;

import static io.balsa.base.check.Check.check;

import static java.util.Objects.requireNonNull;

import io.balsa.kv.store.model.RevisionChanges;
import io.balsa.kv.store.model.RevisionChanges.PagedChanges;
import io.balsa.kv.store.model.ValueUnavailableException;
import io.balsa.kv.store.mvcc.KeyChangeLog;
import io.balsa.kv.store.mvcc.KeyChangeLog.CompactedRevisionException;
import io.balsa.server.kernel.request.RequestFailure;
import io.balsa.server.kernel.watch.EventBatch.SharedPin;
import io.balsa.server.kernel.watch.WatchEvent.EventEncoder;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.Supplier;

/// Sends one [WatcherGroup] its next changes, one read of the change log at a time.
///
/// A read is a path through the [State]s. Each step takes one transition, and the reader leaves its
/// owner's round only while it is `Idle` or `OnDisk`:
///
/// ```text
/// Idle ─► Started ─► Fetched ─► Collecting ─► Loaded ─► Sending ─► Idle
///            │        │  ▲                       │
///            │        │  └── a watch has joined ─┘
///            │        └─► SendingLarge ─► Idle
///            ▼                 │
///        Dissolving ◄──────────┘   then Idle
/// ```
///
/// `Fetched` and `Loaded` may be reached through `OnDisk`. Values in memory need no `Loaded`.
///
/// The disk is read on another thread. Only this is read on the hub's, one block per step: values
/// that are evicted just before they are encoded, the few that a watch wants of a revision that is
/// too large to load, and the keys of a [LargeDelivery].
///
/// **Invariant.** Every read holds one pin, and releases it when it becomes `Idle`.
final class GroupReader {
    /// About how many changes a group reads in one round. A revision is never split.
    static final int ROUND_CHANGES = 1_000;

    private sealed interface State {}

    private record Idle() implements State {}

    private record Started() implements State {}

    /// Another thread reads changes or values, and then supplies the next state.
    private record OnDisk() implements State {}

    /// @param last the end of the log before it was read
    private record Fetched(List<RevisionChanges> revisions, long last) implements State {}

    /// It finds the events that the group's watches want.
    private record Collecting(EventDelivery delivery, long last) implements State {}

    /// @param additions [WatcherGroup#additions] before the values were read
    private record Loaded(EventDelivery delivery, long last, long additions) implements State {}

    /// The jobs of a delivery run. They finish before this reader's next step.
    private record Sending() implements State {}

    /// Like [Sending], for a revision that is too large for memory.
    private record SendingLarge(LargeDelivery delivery, long revision) implements State {}

    /// It empties a group whose next changes cannot be read.
    ///
    /// @param revision the watches that start here or later try again in another group
    /// @param end ends any other watch
    private record Dissolving(long revision, Consumer<Watcher> end) implements State {}

    /// What all readers of one owner work with.
    ///
    /// @param hub runs a task as a request of the owner; any thread may call it
    /// @param retry takes a watch that needs another group
    record Tools(
            KeyChangeLog log,
            EventEncoder encoder,
            DiskReads disk,
            JobStack jobs,
            Executor hub,
            Consumer<Watcher> retry) {}

    private final WatcherGroup group;
    private final @Nullable WatcherGroup ahead;
    private final Tools tools;
    private final JobStack jobs;
    private final Consumer<GroupReader> onIdle;

    private State state = new Idle();
    private @Nullable SharedPin pin;

    /// The group's next revision when the read began.
    private long from;

    /// @param ahead the group of the watches that are up to date, where this one stops; null if
    ///   this is that group
    /// @param onIdle is called at the end of each read
    GroupReader(
            WatcherGroup group,
            @Nullable WatcherGroup ahead,
            Tools tools,
            Consumer<GroupReader> onIdle) {
        this.group = group;
        this.ahead = ahead;
        this.tools = tools;
        this.jobs = tools.jobs;
        this.onIdle = onIdle;
    }

    WatcherGroup group() {
        return group;
    }

    boolean isReading() {
        return !(state instanceof Idle);
    }

    /// Begins a read.
    void start() {
        check(!isReading(), "a group reads the log once at a time");
        from = group.next;
        pin = tools.disk.pin();
        jobs.start(this::step);
        state = new Started();
    }

    private boolean step() {
        var next =
                switch (state) {
                    case Started() -> tools.log.isInMemory(from) ? fetch() : onDisk(this::fetch);
                    case Fetched(var revisions, var last) -> collect(revisions, last);
                    case Collecting(var delivery, var last) ->
                            delivery.collect() ? state : load(delivery, last);
                    case Loaded(var delivery, var last, var additions) ->
                            group.additions() == additions
                                    ? send(delivery)
                                    : new Fetched(delivery.loadedRevisions(), last);
                    case Sending() -> new Idle();
                    case SendingLarge(var delivery, var revision) -> afterLarge(delivery, revision);
                    case Dissolving(var revision, var end) -> dissolveNext(revision, end);
                    case Idle _, OnDisk _ ->
                            throw new IllegalStateException("no step is due: " + state);
                };
        return enter(next);
    }

    /// Returns whether the next step is due now.
    private boolean enter(State next) {
        state = next;
        if (next instanceof Idle) {
            tools.disk.unpin(requireNonNull(pin));
            pin = null;
            onIdle.accept(this);
        }
        return !(next instanceof Idle || next instanceof OnDisk);
    }

    /// Runs `task` on another thread.
    private State onDisk(Supplier<State> task) {
        tools.disk.execute(task, tools.hub, this::resume);
        return new OnDisk();
    }

    /// The group of the watches that are up to date skips ahead whenever it is empty.
    private void resume(State next) {
        check(state instanceof OnDisk, "only a group that waits for the disk is resumed");
        if (enter(group.next == from ? next : new Idle())) {
            jobs.start(this::step);
        }
    }

    /// Runs on any thread. As in etcd, a compaction does not overtake the watches that are up to
    /// date.
    private State fetch() {
        var log = tools.log;
        try {
            var last = log.lastRevision();
            var recent = ahead != null ? null : log.sinceIfInMemory(from, ROUND_CHANGES);
            return new Fetched(recent != null ? recent : log.since(from, ROUND_CHANGES), last);
        } catch (CompactedRevisionException compacted) {
            var revision = compacted.compactedRevision();
            return new Dissolving(
                    revision, watcher -> watcher.stream.endAsCompacted(watcher, revision));
        } catch (ValueUnavailableException damaged) {
            return failed(from, damaged);
        }
    }

    private static State failed(long revision, ValueUnavailableException damaged) {
        return new Dissolving(
                revision + 1, watcher -> watcher.stream.fail(RequestFailure.of(damaged)));
    }

    /// A group that is behind stops where the watches that are up to date begin.
    private State collect(List<RevisionChanges> found, long last) {
        var end = ahead != null ? ahead.next : Long.MAX_VALUE;
        var revisions =
                found.isEmpty() || found.getLast().revision() < end
                        ? found
                        : found.stream().takeWhile(each -> each.revision() < end).toList();
        if (revisions.isEmpty()) { // The first revision has no changes.
            group.next = Math.max(from, Math.min(end, last + 1));
            return new Idle();
        }
        var first = revisions.getFirst();
        check(first.revision() >= from, "a group never reads a revision twice");
        var held = requireNonNull(pin);
        if (first.list() instanceof PagedChanges changes) {
            var delivery =
                    new LargeDelivery(group, first.revision(), changes, tools.encoder, held, jobs);
            delivery.send(this::offerSelected);
            return new SendingLarge(delivery, first.revision());
        }
        return new Collecting(new EventDelivery(group, revisions, tools.encoder, held, jobs), last);
    }

    /// A watch that joins the group meanwhile may want other events, so they are collected again.
    /// The values that were read are kept, so that this ends even without a cache.
    private State load(EventDelivery delivery, long last) {
        if (!delivery.needsLoading()) {
            return send(delivery);
        }
        var loaded = new Loaded(delivery, last, group.additions());
        return onDisk(() -> {
            delivery.load();
            return loaded;
        });
    }

    private State send(EventDelivery delivery) {
        delivery.send(this::offer);
        return new Sending();
    }

    private State afterLarge(LargeDelivery delivery, long revision) {
        var failure = delivery.failure();
        if (failure != null) {
            return failed(revision, failure);
        }
        group.next = revision + 1;
        return new Idle();
    }

    private State dissolveNext(long revision, Consumer<Watcher> end) {
        var watcher = group.poll();
        if (watcher == null) {
            group.next = revision;
            return new Idle();
        }
        if (watcher.next < revision) {
            end.accept(watcher);
        } else {
            watcher.stream.enter(watcher, Watcher.State.CATCHING_UP);
            tools.retry.accept(watcher);
        }
        return state;
    }

    // ---- One watch ----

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
            group.remove(watcher);
            watcher.stream.enter(watcher, Watcher.State.PAUSED);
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
            if (damaged.isLost() && watcher.state != Watcher.State.ENDED) {
                watcher.stream.endAsCompacted(watcher, revision + 1);
            } else {
                watcher.stream.fail(RequestFailure.of(damaged));
            }
        }
        return false;
    }
}

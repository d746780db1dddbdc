package io.balsa.server.kernel.watch;

import static io.balsa.server.kernel.watch.JobStack.once;

import io.balsa.kv.store.model.KeyRange;
import io.balsa.kv.store.model.RevisionChanges;
import io.balsa.kv.store.model.RevisionChanges.KeyChange;
import io.balsa.kv.store.model.ValueUnavailableException;
import io.balsa.server.kernel.watch.EventBatch.SharedPin;
import io.balsa.server.kernel.watch.WatchEvent.EventEncoder;
import io.balsa.server.kernel.watch.WatcherGroup.WatcherList;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.IdentityHashMap;
import java.util.List;

/// Sends a run of consecutive revisions to one group of watches, in small steps.
///
/// It first collects the events that some watch wants, and sorts them by key. Then it visits each
/// watched key or range that has events once, and slices them out of the sorted list. So it needs
/// memory only for the events and one batch, however many ranges contain them.
final class EventDelivery {
    /// Roughly how many bytes one delivery sends across all watches of the group. A ready client
    /// can accept that much, so the watches of its stream stay together and share reads and
    /// encodings. A revision is never split.
    private static final long BYTES_MAX = 768 << 10;

    /// Receives the events of a watch.
    interface Receiver {
        /// May remove this watch from the group, but no other.
        ///
        /// @param revision the last revision of the delivery
        void send(Watcher watcher, EventBatch events, long revision);
    }

    private final WatcherGroup group;
    private final List<RevisionChanges> revisions;
    private final EventEncoder encoder;
    private final SharedPin pin;
    private final JobStack jobs;

    /// Whether any watch gets previous key-values.
    private final boolean previous;

    /// In log order while they are collected, then in key order.
    private final List<WatchEvent> events = new ArrayList<>();

    /// The size of the events, and of what is sent to all watches.
    private long eventBytes;

    private long bytes;
    private boolean areLoaded = true;
    private int revisionIndex;
    private int changeIndex;

    /// The first event of the key that is being visited.
    private int keyIndex;

    private @Nullable KeyRange lastRange;

    /// The last batch and its bounds, because overlapping ranges often have the same events.
    private @Nullable EventBatch batch;

    private int batchFrom;
    private int batchEnd;

    /// @param revisions at least one, starting at the group's next revision
    EventDelivery(
            WatcherGroup group,
            List<RevisionChanges> revisions,
            EventEncoder encoder,
            SharedPin pin,
            JobStack jobs) {
        this.group = group;
        this.revisions = revisions;
        this.encoder = encoder;
        this.pin = pin;
        this.previous = group.wantsPrevious();
        this.jobs = jobs;
    }

    /// Whether the collected events should be loaded before they are sent. Those of a large
    /// revision are read one by one instead.
    boolean needsLoading() {
        return !isLarge() && !areLoaded;
    }

    private boolean isLarge() {
        return eventBytes > EventBatch.ENCODED_BYTES_MAX;
    }

    /// Reads the values of the collected events. Runs on another thread, while the delivery waits.
    void load() {
        for (var event : events) {
            try {
                event.load();
            } catch (ValueUnavailableException _) {
                // Sending the event fails again, and then only for the watches that need it.
            }
        }
    }

    /// The collected revisions with the loaded values, for a delivery that replaces this one.
    List<RevisionChanges> loadedRevisions() {
        var loaded = new IdentityHashMap<KeyChange, KeyChange>();
        events.forEach(event -> loaded.put(event.logged(), event.change()));
        return revisions.subList(0, revisionIndex).stream()
                .map(each ->
                        new RevisionChanges(
                                each.revision(),
                                each.list().stream()
                                        .map(change -> loaded.getOrDefault(change, change))
                                        .toList()))
                .toList();
    }

    /// Starts to send the collected events.
    void send(Receiver receiver) {
        jobs.start(
                once(() -> events.sort(Comparator.comparing(WatchEvent::key))),
                () -> visit(receiver),
                once(() -> group.next = lastRevision() + 1));
    }

    private long lastRevision() {
        return revisions.get(revisionIndex - 1).revision();
    }

    /// Collects the next event, and returns whether more follow. If a watch joins the group before
    /// the events are sent, they are incomplete.
    boolean collect() {
        var changes = revisions.get(revisionIndex).list();
        var event = new WatchEvent(changes.get(changeIndex++), events.size(), encoder);
        var size = event.bytes(previous);
        // Once over the limit, counting the watches would be slow and pointless.
        var watchers = bytes >= BYTES_MAX ? 1 : group.count(event.key(), BYTES_MAX / size + 1);
        if (watchers > 0) {
            add(event);
            eventBytes += size;
            bytes += size * watchers;
        }
        if (changeIndex < changes.size()) {
            return true;
        }
        changeIndex = 0;
        return ++revisionIndex < revisions.size() && bytes < BYTES_MAX;
    }

    /// A cached previous value is kept without a look at the watches, which would cost more.
    private void add(WatchEvent event) {
        var before = event.change().previous();
        if (previous
                && before != null
                && (before.isLoaded() || group.mayWantPrevious(event.key()))) {
            event.requirePrevious();
        }
        areLoaded &= event.isLoaded();
        events.add(event);
    }

    /// Serves the next range that contains the current key, or else the watches of the key itself.
    /// Ranges are sorted by their first key, so each is found at the first event that it contains.
    private boolean visit(Receiver receiver) {
        if (keyIndex == events.size()) {
            return false;
        }
        var key = events.get(keyIndex).key();
        var range = group.nextRange(key, lastRange);
        if (range != null) {
            lastRange = range.keys();
            send(range.value(), endOf(range.keys()), receiver);
            return true;
        }
        var end = keyIndex + 1;
        while (end < events.size() && events.get(end).key().equals(key)) {
            end++;
        }
        var watchers = group.ofKey(key);
        if (watchers != null) {
            send(watchers, end, receiver);
        }
        keyIndex = end;
        return true;
    }

    /// The first event after a range that contains the current key.
    private int endOf(KeyRange range) {
        var low = keyIndex + 1;
        var high = events.size();
        while (low < high) {
            var middle = (low + high) >>> 1;
            if (range.contains(events.get(middle).key())) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        return low;
    }

    private void send(WatcherList watchers, int end, Receiver receiver) {
        var cut = batch;
        if (cut == null || batchFrom != keyIndex || batchEnd != end) {
            if (cut != null && isLarge()) {
                cut.events().forEach(WatchEvent::forgetEncodings);
            }
            var some = new ArrayList<>(events.subList(keyIndex, end));
            some.sort(Comparator.comparingInt(WatchEvent::position));
            cut = new EventBatch(some, pin);
            batch = cut;
            batchFrom = keyIndex;
            batchEnd = end;
        }
        var shared = cut;
        jobs.start(watchers.forEach(watcher -> receiver.send(watcher, shared, lastRevision())));
    }
}

package io.balsa.server.kernel.watch;

import static io.balsa.server.kernel.watch.JobStack.once;

import io.balsa.kv.store.model.Bytes;
import io.balsa.kv.store.model.KeyRange;
import io.balsa.kv.store.model.RevisionChanges.PagedChanges;
import io.balsa.kv.store.model.ValueUnavailableException;
import io.balsa.server.kernel.watch.EventBatch.SelectedEvents;
import io.balsa.server.kernel.watch.EventBatch.SharedPin;
import io.balsa.server.kernel.watch.EventDelivery.Receiver;
import io.balsa.server.kernel.watch.JobStack.Job;
import io.balsa.server.kernel.watch.WatchEvent.EventEncoder;
import io.balsa.server.kernel.watch.WatchStream.WatchOptions;
import io.balsa.server.kernel.watch.WatchStream.WatchOptions.Filter;
import io.balsa.server.kernel.watch.WatcherGroup.WatcherList;

import org.jspecify.annotations.Nullable;

import java.util.EnumMap;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.SequencedMap;
import java.util.Set;

/// Sends one revision that is too large for memory to one group of watches, in small steps.
///
/// It reads the revision once, to find where the events of each watched key or range begin. Then it
/// selects these events, for one key or range at a time. So it needs memory for the watches, but
/// not for the events. It reads on the hub's thread, at most one block in a step.
final class LargeDelivery {
    private final WatcherGroup group;
    private final long revision;
    private final PagedChanges changes;
    private final EventEncoder encoder;
    private final SharedPin pin;
    private final JobStack jobs;
    private final SequencedMap<WatcherList, Span> spans = new LinkedHashMap<>();

    // Where the search is.
    private int index;
    private Bytes lastKey = Bytes.EMPTY;
    private @Nullable KeyRange lastRange;

    private @Nullable ValueUnavailableException failure;

    /// The indexes at which the first and the last run of the changes of some keys begin.
    private record Span(int first, int last) {}

    LargeDelivery(
            WatcherGroup group,
            long revision,
            PagedChanges changes,
            EventEncoder encoder,
            SharedPin pin,
            JobStack jobs) {
        this.group = group;
        this.revision = revision;
        this.changes = changes;
        this.encoder = encoder;
        this.pin = pin;
        this.jobs = jobs;
    }

    /// Starts to send the events.
    ///
    /// @param receiver gets only events that its watch wants
    void send(Receiver receiver) {
        jobs.start(reading(this::search), () -> sendNext(receiver));
    }

    /// Why it has not served all watches; null if it has.
    @Nullable ValueUnavailableException failure() {
        return failure;
    }

    private Job reading(Job job) {
        return () -> {
            try {
                return failure == null && job.step();
            } catch (ValueUnavailableException damaged) {
                failure = damaged;
                return false;
            }
        };
    }

    /// Notes the next range that contains the current key, or else the watches of the key itself.
    /// While the keys ascend, as those of a deleted range do, each range is found only once.
    private boolean search() {
        var key = changes.get(index).key();
        if (key.compareTo(lastKey) < 0) {
            lastRange = null;
        }
        lastKey = key;
        var range = group.nextRange(key, lastRange);
        var watchers = range != null ? range.value() : group.ofKey(key);
        if (watchers != null) {
            spans.merge(watchers, new Span(index, index), (old, _) -> new Span(old.first, index));
        }
        if (range != null) {
            lastRange = range.keys();
        }
        return range != null || ++index < changes.size();
    }

    private boolean sendNext(Receiver receiver) {
        var next = failure == null ? spans.pollFirstEntry() : null;
        if (next != null) {
            jobs.start(next.getKey().forEach(new Selections(next.getValue(), receiver)::serve));
        }
        return next != null;
    }

    /// The events of one key or range, which its watches share if they have the same filter.
    private final class Selections {
        private final Span span;
        private final Receiver receiver;
        private final Map<Filter, EventBatch> batches = new EnumMap<>(Filter.class);
        private final Set<Filter> selected = EnumSet.noneOf(Filter.class);

        Selections(Span span, Receiver receiver) {
            this.span = span;
            this.receiver = receiver;
        }

        void serve(Watcher watcher) {
            if (watcher.next > revision) {
                return;
            }
            var filter = watcher.options().filter();
            var offer = once(() -> offer(watcher, batches.get(filter)));
            if (selected.add(filter)) {
                var events = new SelectedEvents(changes, encoder);
                jobs.start(
                        reading(select(watcher.options(), events)),
                        once(() -> keep(filter, events)),
                        offer);
            } else {
                jobs.start(offer);
            }
        }

        private void keep(Filter filter, SelectedEvents events) {
            if (!events.isEmpty()) {
                batches.put(filter, new EventBatch(events.inMemoryIfFew(), pin));
            }
        }

        private Job select(WatchOptions options, SelectedEvents events) {
            var next = new int[] {span.first};
            return () -> {
                var change = changes.get(next[0]);
                var isWatched = options.keys().contains(change.key());
                if (isWatched && options.filter().passes(change)) {
                    events.select(next[0]);
                }
                return (isWatched || next[0] < span.last) && ++next[0] < changes.size();
            };
        }

        private void offer(Watcher watcher, @Nullable EventBatch events) {
            if (events != null && failure == null) {
                receiver.send(watcher, events, revision);
            }
        }
    }
}

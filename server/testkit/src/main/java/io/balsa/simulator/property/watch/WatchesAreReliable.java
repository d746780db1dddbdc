package io.balsa.simulator.property.watch;

import io.balsa.wire.etcd.Event;

import java.util.List;

/// A watch shows exactly the committed changes that match it, without gaps. It never skips
/// compacted revisions: it is cancelled instead. Only a previous key-value may be missing, once it
/// is compacted.
///
/// That the last events arrive too, after the faults end, is part of
/// [io.balsa.simulator.property.EveryoneIsServed].
public final class WatchesAreReliable implements WatchProperty {
    @Override
    public void onEvents(ObservedWatch watch, List<Event> events) {
        var due = watch.dueUpTo(EventId.of(events.getLast()).revision());
        if (!EventId.of(events).equals(EventId.of(due))) {
            watch.fail(
                    this, "shows %s instead of %s".formatted(EventId.of(events), EventId.of(due)));
            return;
        }
        for (var i = 0; i < events.size(); i++) {
            var shown = events.get(i);
            var isCompacted =
                    !shown.hasPrevKv() && EventId.of(shown).revision() <= watch.compactedRevision();
            var committed = isCompacted ? due.get(i).toBuilder().clearPrevKv().build() : due.get(i);
            if (!shown.equals(committed)) {
                watch.fail(this, "shows%n%sinstead of%n%s".formatted(shown, committed));
            }
        }
    }
}

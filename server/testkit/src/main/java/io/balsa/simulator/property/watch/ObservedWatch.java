package io.balsa.simulator.property.watch;

import io.balsa.simulator.network.CallObserver;
import io.balsa.simulator.world.World;
import io.balsa.wire.etcd.Event;
import io.balsa.wire.etcd.WatchResponse;

import java.util.HashSet;
import java.util.List;
import java.util.Set;

/// One watch on one stream, and what its member has sent for it so far.
final class ObservedWatch {
    private final World world;
    private final String name;
    private final ExpectedEvents expected;
    private final long firstRevision;
    private final Set<EventId> sent = new HashSet<>();
    private long revision;

    /// @param created the response that has confirmed the watch
    ObservedWatch(
            World world, CallObserver.Start call, ExpectedEvents expected, WatchResponse created) {
        var start = expected.request().getStartRevision();
        this.world = world;
        this.name =
                "watch %d of %s at %s"
                        .formatted(created.getWatchId(), call.client(), call.address());
        this.expected = expected;
        this.firstRevision = start == 0 ? created.getHeader().getRevision() + 1 : start;
        this.revision = firstRevision - 1;
    }

    /// The revision that it starts at.
    long firstRevision() {
        return firstRevision;
    }

    /// The revision up to which the member has claimed that it has sent everything.
    long revision() {
        return revision;
    }

    boolean hasSent(EventId event) {
        return sent.contains(event);
    }

    boolean hasSentEvents() {
        return !sent.isEmpty();
    }

    /// The events that it has yet to send, up to a revision.
    List<Event> dueUpTo(long last) {
        return expected.between(revision + 1, last);
    }

    /// The oldest revision that every member still has.
    long compactedRevision() {
        return expected.ledger().store().changes().compactedRevision();
    }

    /// The revision of the cluster.
    long latestRevision() {
        return expected.ledger().revision();
    }

    void advance(List<Event> events, long reached) {
        sent.addAll(EventId.of(events));
        revision = Math.max(revision, reached);
    }

    /// Reports that this watch violates a property.
    void fail(WatchProperty property, String what) {
        world.fail(property.getClass(), name + " " + what);
    }
}

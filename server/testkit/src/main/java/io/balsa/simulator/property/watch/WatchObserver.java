package io.balsa.simulator.property.watch;

import io.balsa.simulator.cluster.Ledger;
import io.balsa.simulator.cluster.SimulatedCluster;
import io.balsa.simulator.network.CallObserver;
import io.balsa.simulator.property.Property;
import io.balsa.simulator.world.World;
import io.balsa.wire.etcd.Event;
import io.balsa.wire.etcd.WatchCreateRequest;
import io.balsa.wire.etcd.WatchGrpc;
import io.balsa.wire.etcd.WatchRequest;
import io.balsa.wire.etcd.WatchResponse;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.TreeMap;

/// Follows one `Watch` stream, and has each response checked against the watch that it belongs to.
public final class WatchObserver implements CallObserver {
    /// The id in the response to a progress request.
    public static final long ALL_WATCHES = -1;

    /// One bug often violates several. The more specific ones come first.
    private static final List<WatchProperty> PROPERTIES =
            List.of(
                    new WatchesAreUnique(),
                    new WatchesAreOrdered(),
                    new WatchesAreAtomic(),
                    new WatchesAreResumable(),
                    new WatchesAreReliable(),
                    new WatchesAreBookmarkable());

    private final World world;
    private final Ledger ledger;
    private final Start call;

    /// A member confirms or rejects them in order.
    private final Queue<WatchCreateRequest> unconfirmed = new ArrayDeque<>();

    private final Map<Long, ObservedWatch> watches = new TreeMap<>();
    private final List<Event> fragments = new ArrayList<>();
    private boolean allowsFragments;

    private WatchObserver(SimulatedCluster cluster, Start call) {
        this.world = cluster.world();
        this.ledger = cluster.ledger();
        this.call = call;
    }

    /// Checks the streams of all clients from now on, and returns the properties that it checks.
    public static List<Property> observe(SimulatedCluster cluster) {
        var method = WatchGrpc.getWatchMethod().getFullMethodName();
        cluster.clientNetwork()
                .observe(call ->
                        call.method().equals(method) ? new WatchObserver(cluster, call) : null);
        return List.copyOf(PROPERTIES);
    }

    @Override
    public void onRequest(Object message) {
        if (message instanceof WatchRequest request && request.hasCreateRequest()) {
            unconfirmed.add(request.getCreateRequest());
            allowsFragments |= request.getCreateRequest().getFragment();
        }
    }

    @Override
    public void onSent(Object message) {
        var response = (WatchResponse) message;
        var watch = watches.get(response.getWatchId());
        if (response.getCreated()) {
            var expected = new ExpectedEvents(ledger, unconfirmed.remove());
            if (!response.getCanceled()) {
                watches.put(
                        response.getWatchId(), new ObservedWatch(world, call, expected, response));
            }
        } else if (response.getWatchId() == ALL_WATCHES) {
            watches.values().forEach(each -> advance(each, List.of(), response));
        } else if (watch == null) {
            world.fail(
                    WatchesAreReliable.class,
                    "%s has no watch %d at %s, but gets a response for it"
                            .formatted(call.client(), response.getWatchId(), call.address()));
        } else if (response.getCanceled()) {
            watches.remove(response.getWatchId());
            if (response.getCompactRevision() != 0) {
                PROPERTIES.forEach(each -> each.onCompacted(watch, response.getCompactRevision()));
            }
        } else {
            fragments.addAll(response.getEventsList());
            if (!(response.getFragment() && allowsFragments)) {
                advance(watch, fragments, response);
                fragments.clear();
            }
        }
    }

    private void advance(ObservedWatch watch, List<Event> events, WatchResponse response) {
        var revision = response.getHeader().getRevision();
        if (!events.isEmpty()) {
            PROPERTIES.forEach(each -> each.onEvents(watch, events));
        }
        PROPERTIES.forEach(each -> each.onProgress(watch, events, revision));
        watch.advance(events, revision);
    }
}

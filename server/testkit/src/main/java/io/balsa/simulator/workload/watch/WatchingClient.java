package io.balsa.simulator.workload.watch;

import static java.util.concurrent.TimeUnit.MILLISECONDS;

import io.balsa.simulator.cluster.SimulatedApiClient;
import io.balsa.simulator.property.watch.WatchObserver;
import io.balsa.simulator.workload.WorkloadContext;
import io.balsa.wire.etcd.WatchCancelRequest;
import io.balsa.wire.etcd.WatchProgressRequest;
import io.balsa.wire.etcd.WatchRequest;
import io.balsa.wire.etcd.WatchResponse;

import org.jspecify.annotations.Nullable;

import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/// A client with several watches on one stream. It creates and cancels watches, requests progress
/// notifications, and resumes all watches at any member when the stream ends.
final class WatchingClient {
    private static final int WATCHES_MAX = 4;
    private static final long PAUSE_MILLIS = 500;
    private static final long RECONNECT_MILLIS = 150;
    private static final long POLL_NANOS = MILLISECONDS.toNanos(50);
    private static final WatchRequest PROGRESS_REQUEST =
            WatchRequest.newBuilder()
                    .setProgressRequest(WatchProgressRequest.getDefaultInstance())
                    .build();

    private final WorkloadContext context;
    private final SimulatedApiClient client;
    private final Map<Long, WatchCursor> subscriptions = new TreeMap<>();

    /// The watches that the current stream has confirmed. A progress notification is about these.
    private final Set<Long> confirmed = new HashSet<>();

    private @Nullable ClientWatchCall stream;
    private long lastId;
    private boolean isActing = true;

    /// The revision that all watches must reach in the end; 0 while it is unknown.
    private long lastRevision;

    private boolean awaitsLastProgress;
    private boolean isDone;

    WatchingClient(WorkloadContext context, SimulatedApiClient client) {
        this.context = context;
        this.client = client;
    }

    void start() {
        subscribe();
        subscribe();
        connectLater();
        actLater();
    }

    private void connectLater() {
        stream = null;
        confirmed.clear();
        awaitsLastProgress = false;
        if (!isDone) {
            client.startAfter(context.drawNanos(RECONNECT_MILLIS), this::connect);
        }
    }

    private void connect() {
        stream = new ClientWatchCall(context, client, this::onResponse, this::connectLater);
        stream.open(isActing && context.oneIn(2));
        subscriptions.values().forEach(each -> send(each.createRequest()));
    }

    private void actLater() {
        client.startAfter(
                context.drawNanos(PAUSE_MILLIS),
                () -> {
                    if (isActing) {
                        act();
                        actLater();
                    }
                });
    }

    private void act() {
        if (context.oneIn(5)) {
            changeMember();
        } else if (subscriptions.size() == WATCHES_MAX) {
            unsubscribe(context.any(List.copyOf(subscriptions.keySet())));
        } else if (!context.oneIn(3)) {
            subscribe();
        }
        if (context.oneIn(2)) {
            send(PROGRESS_REQUEST);
        }
    }

    private void subscribe() {
        var subscription = new WatchCursor(context, ++lastId);
        subscriptions.put(lastId, subscription);
        send(subscription.createRequest());
    }

    private void unsubscribe(long id) {
        subscriptions.remove(id);
        send(
                WatchRequest.newBuilder()
                        .setCancelRequest(WatchCancelRequest.newBuilder().setWatchId(id))
                        .build());
    }

    private void send(WatchRequest request) {
        if (stream != null) {
            stream.send(request);
        }
    }

    private void changeMember() {
        if (stream != null) {
            stream.cancel();
        }
    }

    private void onResponse(WatchResponse response) {
        count(response);
        var id = response.getWatchId();
        var subscription = subscriptions.get(id);
        if (!response.getCancelReason().isEmpty()) {
            changeMember();
        } else if (id == WatchObserver.ALL_WATCHES) {
            subscriptions.forEach((each, its) -> {
                if (confirmed.contains(each)) {
                    its.onResponse(response);
                }
            });
            isDone |= awaitsLastProgress;
        } else if (subscription != null) {
            subscription.onResponse(response);
            if (response.getCanceled()) {
                confirmed.remove(id);
                send(subscription.createRequest());
            } else {
                confirmed.add(id);
            }
        }
    }

    private void count(WatchResponse response) {
        var revisions =
                response.getEventsList().stream()
                        .map(event -> event.getKv().getModRevision())
                        .distinct()
                        .count();
        countIf(revisions > 1, "several revisions in one response");
        countIf(revisions < response.getEventsCount(), "several events of one revision");
        countIf(response.getCompactRevision() != 0, "compacted");
        if (response.getCreated()) {
            var subscription = subscriptions.get(response.getWatchId());
            var ahead =
                    subscription == null
                            ? 0
                            : subscription.nextRevision() - 1 - response.getHeader().getRevision();
            countIf(ahead > 0, "started ahead of the member");
        } else if (revisions == 0 && !response.getCanceled()) {
            var isRequested = response.getWatchId() == WatchObserver.ALL_WATCHES;
            context.world()
                    .count(
                            isRequested
                                    ? "watches: requested progress"
                                    : "watches: periodic progress");
        }
    }

    private void countIf(boolean hasOccurred, String situation) {
        if (hasOccurred) {
            context.world().count("watches: " + situation);
        }
    }

    /// From now on, it only reads.
    void stopActing() {
        isActing = false;
        if (stream != null) {
            stream.readQuickly();
        }
    }

    /// Waits for all events up to `revision`, and only then requests a progress notification: any
    /// earlier request would wake a member that has forgotten the stream.
    void finishAt(long revision) {
        lastRevision = revision;
        client.startAfter(POLL_NANOS, this::poll);
    }

    private void poll() {
        if (isDone) {
            return;
        }
        if (stream != null && stream.isStranded()) {
            changeMember();
        } else if (stream != null && !awaitsLastProgress && behind().isEmpty()) {
            // The notification would wait for the watches that start in the future.
            subscriptions.entrySet().stream()
                    .filter(each ->
                            each.getValue().nextRevision() > context.ledger().revision() + 1)
                    .map(Map.Entry::getKey)
                    .toList()
                    .forEach(this::unsubscribe);
            awaitsLastProgress = true;
            send(PROGRESS_REQUEST);
        }
        client.startAfter(POLL_NANOS, this::poll);
    }

    private List<Long> behind() {
        return subscriptions.entrySet().stream()
                .filter(each -> !each.getValue().hasSeen(lastRevision))
                .map(Map.Entry::getKey)
                .toList();
    }

    Stream<String> pending() {
        if (isDone) {
            return Stream.empty();
        }
        return Stream.of(
                awaitsLastProgress
                        ? "a progress notification for " + client
                        : "the watches %s of %s to reach revision %d"
                                .formatted(behind(), client, lastRevision));
    }
}

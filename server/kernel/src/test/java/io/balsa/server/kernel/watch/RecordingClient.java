package io.balsa.server.kernel.watch;

import io.balsa.kv.store.model.RevisionChanges.KeyChange;
import io.balsa.server.kernel.request.RequestFailure;
import io.balsa.server.kernel.watch.WatchStream.WatchClient;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/// A client that records what it receives, and accepts a configurable number of responses.
final class RecordingClient implements WatchClient {
    /// The responses other than events, as text.
    final List<String> configured = new ArrayList<>();

    private final Map<Long, List<KeyChange>> shown = new HashMap<>();

    /// How many more responses with events it accepts.
    int capacity = Integer.MAX_VALUE;

    final List<EventBatch> batches = new ArrayList<>();
    int responses;
    int requestsDone;

    /// The events that a watch has received.
    List<KeyChange> shown(long watchId) {
        return shown.getOrDefault(watchId, List.of());
    }

    @Override
    public boolean isReady() {
        return capacity > 0;
    }

    @Override
    public void onCreated(long watchId, long revision) {
        configured.add("%d created at %d".formatted(watchId, revision));
    }

    @Override
    public void onRejected(String reason, long revision) {
        configured.add("rejected: " + reason);
    }

    @Override
    public void onEvents(Watcher watcher, EventBatch events, long revision) {
        capacity--;
        responses++;
        batches.add(events);
        var all = shown.computeIfAbsent(watcher.id(), _ -> new ArrayList<>());
        events.events().forEach(event -> all.add(event.change()));
    }

    @Override
    public void onProgress(long watchId, long revision) {
        configured.add("%d progressed to %d".formatted(watchId, revision));
    }

    @Override
    public void onCancelled(long watchId, String reason, long revision) {
        configured.add("%d cancelled%s".formatted(watchId, reason));
    }

    @Override
    public void onCompacted(long watchId, long compactedRevision) {
        configured.add("%d compacted at %d".formatted(watchId, compactedRevision));
    }

    @Override
    public void onRequestDone() {
        requestsDone++;
    }

    @Override
    public void onFailed(RequestFailure failure) {
        configured.add("failed: " + failure.reason());
    }

    @Override
    public void onStopped() {
        configured.add("stopped");
    }
}

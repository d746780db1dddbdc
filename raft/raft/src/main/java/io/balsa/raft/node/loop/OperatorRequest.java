package io.balsa.raft.node.loop;

import io.balsa.raft.core.Event;

import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;

/// A fire-and-forget operator request to the core. It is never dropped, and is queued at most once:
/// further calls before it is processed are coalesced.
public final class OperatorRequest {
    private final Inbox<?> inbox;
    private final Supplier<Event> event;
    private final AtomicBoolean isWaiting = new AtomicBoolean();

    /// @param event creates the event when it is processed
    public OperatorRequest(Inbox<?> inbox, Supplier<Event> event) {
        this.inbox = inbox;
        this.event = event;
    }

    /// Queues the request. Can be called on any thread.
    public void submit() {
        if (isWaiting.compareAndSet(false, true)) {
            inbox.put(new Inbox.Item.OperatorEvent<>(this));
        }
    }

    /// Called on the event loop. A later call queues the request again.
    Event take() {
        isWaiting.set(false);
        return event.get();
    }
}

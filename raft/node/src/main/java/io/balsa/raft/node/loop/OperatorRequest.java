package io.balsa.raft.node.loop;

import io.balsa.raft.core.Event;

import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;

/// A request of an operator to the core, without an answer. It is never dropped, and waits in the
/// inbox at most once: a repeated request before it was processed has no further effect.
public final class OperatorRequest {
    private final Inbox<?> inbox;
    private final Supplier<Event> event;
    private final AtomicBoolean isWaiting = new AtomicBoolean();

    /// @param event creates the event when it is processed
    public OperatorRequest(Inbox<?> inbox, Supplier<Event> event) {
        this.inbox = inbox;
        this.event = event;
    }

    /// Requests it. Can be called on any thread.
    public void give() {
        if (isWaiting.compareAndSet(false, true)) {
            inbox.put(new Inbox.Item.OperatorEvent<>(this));
        }
    }

    /// Called on the event loop. A later request needs another turn.
    Event take() {
        isWaiting.set(false);
        return event.get();
    }
}

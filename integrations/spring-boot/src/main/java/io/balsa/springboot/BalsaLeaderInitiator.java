package io.balsa.springboot;

import io.balsa.client.LeaseState;
import io.balsa.client.recipes.Candidacy;
import io.balsa.client.recipes.Election;
import io.balsa.client.recipes.HeldLock;

import org.jspecify.annotations.Nullable;
import org.springframework.context.ApplicationEvent;
import org.springframework.context.SmartLifecycle;
import org.springframework.context.support.AbstractApplicationContext;
import org.springframework.integration.leader.event.OnGrantedEvent;
import org.springframework.integration.leader.event.OnRevokedEvent;

import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;

/// Campaigns for a role while the application runs, and publishes `OnGrantedEvent` and
/// `OnRevokedEvent`, whose context is a [Leadership].
///
/// Spring's own initiator polls its lock on the thread that calls the listeners, so a listener that
/// blocks would keep the application leading after another has taken over.
final class BalsaLeaderInitiator implements SmartLifecycle {
    private final AbstractApplicationContext context;
    private final Election election;
    private final String role;
    private volatile boolean isRunning;
    private @Nullable Candidacy candidacy;

    BalsaLeaderInitiator(AbstractApplicationContext context, Election election, String role) {
        this.context = context;
        this.election = election;
        this.role = role;
    }

    @Override
    public synchronized void start() {
        isRunning = true;
        candidacy = election.run(UUID.randomUUID().toString(), this::lead);
    }

    /// The thread is interrupted when the term is over.
    private void lead(HeldLock held) {
        var end = new CountDownLatch(1);
        var leadership = new Leadership(role, held, end);
        var granted = new OnGrantedEvent(this, leadership, role);
        try {
            for (var listener : EventListeners.of(context, granted)) {
                if (!isOver(held)) {
                    EventListeners.call(listener, granted);
                }
            }
            if (!isOver(held)) { // A listener may have consumed the interrupt.
                end.await();
            }
        } catch (InterruptedException over) {
            // Lost, or the application stops.
        }
        end.countDown();
        publishToAllAtOnce(new OnRevokedEvent(this, leadership, role));
    }

    private boolean isOver(HeldLock held) {
        return held.state() == LeaseState.LOST || !isRunning;
    }

    /// No listener waits for another to learn that it must stop. Returns when all have returned.
    private void publishToAllAtOnce(ApplicationEvent event) {
        var calls =
                EventListeners.of(context, event).stream()
                        .map(listener ->
                                CompletableFuture.runAsync(
                                        () -> EventListeners.call(listener, event),
                                        call -> new Thread(call, "balsa-revoked").start()));
        CompletableFuture.allOf(calls.toArray(CompletableFuture[]::new)).join();
    }

    @Override
    public synchronized void stop() {
        isRunning = false;
        if (candidacy != null) {
            candidacy.close();
        }
    }

    @Override
    public boolean isRunning() {
        return isRunning;
    }
}

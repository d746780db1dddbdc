package io.balsa.springboot;

import static java.util.concurrent.TimeUnit.NANOSECONDS;

import io.balsa.client.recipes.Candidacy;
import io.balsa.client.recipes.Election;
import io.balsa.client.recipes.HeldLock;

import org.jspecify.annotations.Nullable;
import org.springframework.context.ApplicationEvent;
import org.springframework.context.SmartLifecycle;
import org.springframework.context.support.AbstractApplicationContext;
import org.springframework.integration.leader.event.OnGrantedEvent;
import org.springframework.integration.leader.event.OnRevokedEvent;

import java.time.Duration;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;

/// Campaigns for a role while the application runs, and publishes `OnGrantedEvent` and
/// `OnRevokedEvent`, whose context is a [Leadership].
///
/// Spring's own initiator polls its lock on the thread that calls the listeners, so a listener that
/// blocks would keep the application leading after another has taken over.
final class BalsaLeaderInitiator implements SmartLifecycle {
    /// An interrupted listener gets this fraction of the TTL to return. A leader that is cut off
    /// learns of its loss a tenth of the TTL before another can lead.
    private static final int GRACE_SHARE = 50;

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

    /// The thread is interrupted when the term is over. It calls no listener itself, because one
    /// may ignore that.
    private void lead(HeldLock held) {
        var end = new CountDownLatch(1);
        var leadership = new Leadership(role, held, end);
        var granted = new CompletableFuture<Void>();
        var granting = new Thread(() -> grant(leadership, granted), "balsa-granted");
        granting.start();
        try {
            end.await();
        } catch (InterruptedException over) {
            end.countDown(); // Lost, or the application stops.
        }
        granting.interrupt();
        var revoked = new OnRevokedEvent(this, leadership, role);
        if (!hasEndedWithin(granting, held.ttl().dividedBy(GRACE_SHARE))) {
            publishToAllAtOnce(revoked);
            granted.join(); // What the late listener starts must be stopped too.
        }
        publishToAllAtOnce(revoked);
    }

    private void grant(Leadership leadership, CompletableFuture<Void> done) {
        var event = new OnGrantedEvent(this, leadership, role);
        try {
            for (var listener : EventListeners.of(context, event)) {
                if (leadership.isLeader()) {
                    EventListeners.call(listener, event);
                }
            }
        } finally {
            done.complete(null);
        }
    }

    private static boolean hasEndedWithin(Thread thread, Duration time) {
        try {
            NANOSECONDS.timedJoin(thread, time.toNanos());
        } catch (InterruptedException again) {
            // The application stops, after a loss.
        }
        return !thread.isAlive();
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

    /// On another thread, so that Spring's shutdown timeout applies: a listener may be blocked, or
    /// be the one that ends the application.
    @Override
    public void stop(Runnable done) {
        var stopping =
                new Thread(
                        () -> {
                            try {
                                stop();
                            } finally {
                                done.run();
                            }
                        },
                        "balsa-resigning");
        stopping.setDaemon(true);
        stopping.start();
    }

    @Override
    public boolean isRunning() {
        return isRunning;
    }
}

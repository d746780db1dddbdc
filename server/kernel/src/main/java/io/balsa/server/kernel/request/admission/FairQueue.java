package io.balsa.server.kernel.request.admission;

import static java.util.concurrent.CompletableFuture.completedFuture;

import io.balsa.server.kernel.request.RequestFailure;
import io.balsa.server.kernel.runtime.Scheduler;
import io.balsa.wire.v1.Reason;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;
import java.util.SequencedSet;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongSupplier;

/// A semaphore with fair queuing: owners are served round-robin, and so are the connections of one
/// owner. The requests of one connection get their permits in FIFO order.
///
/// However many requests an owner has queued, another owner waits only for those in flight, which
/// [Limits#ownerUnitsMax] bounds. Cancelled and timed-out requests are dropped when they reach the
/// head of the queue. An owner without requests takes no memory.
///
/// Thread-safe. Futures are completed outside the lock, on the thread that releases a permit.
public final class FairQueue {
    private final Limits limits;
    private final LongSupplier nanoClock;

    // Guarded by this.
    private final Map<Object, Owner> owners = new HashMap<>();

    /// Owners whose next request waits only for [Limits#permitsMax]. The first one is next.
    private final SequencedSet<Owner> ready = new LinkedHashSet<>();

    private int permits;

    /// The limits of a queue.
    ///
    /// @param permitsMax the maximum number of in-flight requests across all owners
    /// @param ownerUnitsMax the maximum total units of an owner's in-flight requests. A larger
    ///   request runs alone
    /// @param ownerWaitingMax the maximum queued units of an owner. Beyond it, the newest request
    ///   of the owner's longest connection queue is dropped
    /// @param timeoutNanos how long a request may be queued
    public record Limits(
            int permitsMax, int ownerUnitsMax, int ownerWaitingMax, long timeoutNanos) {}

    public FairQueue(Limits limits, LongSupplier nanoClock) {
        this.limits = limits;
        this.nanoClock = nanoClock;
    }

    /// Completes when the request is admitted, usually immediately. Fails with a [RequestFailure]
    /// if it is dropped.
    public CompletableFuture<Permit> acquire(Requester requester, int units) {
        Waiter waiter;
        List<Runnable> outcomes;
        synchronized (this) {
            var owner = owners.computeIfAbsent(requester.owner(), Owner::new);
            if (owner.waiting == 0 && permits < limits.permitsMax && hasCapacity(owner, units)) {
                return completedFuture(new Permit(owner, units));
            }
            waiter = new Waiter(requester, units, nanoClock.getAsLong(), new CompletableFuture<>());
            owner.add(waiter);
            outcomes = dispatch(owner);
            while (owner.waiting > 1 && owner.waitingUnits > limits.ownerWaitingMax) {
                var last = owner.removeFromLongest();
                outcomes.add(() -> last.turn.completeExceptionally(overloaded()));
                outcomes.addAll(dispatch(owner));
            }
        }
        outcomes.forEach(Runnable::run);
        return requester.cancellation().interrupts(waiter.turn);
    }

    private boolean hasCapacity(Owner owner, int units) {
        return owner.units == 0 || units <= limits.ownerUnitsMax - owner.units;
    }

    /// Grants the permits that are available after the state of `changed` has changed.
    private List<Runnable> dispatch(Owner changed) {
        var outcomes = new ArrayList<Runnable>(0);
        review(changed);
        while (permits < limits.permitsMax && !ready.isEmpty()) {
            var owner = ready.removeFirst();
            if (owner.waiting > 0 && hasCapacity(owner, owner.next().units)) {
                outcomes.add(serve(owner, owner.removeNext()));
            }
            review(owner);
        }
        return outcomes;
    }

    private Runnable serve(Owner owner, Waiter waiter) {
        if (waiter.requester.cancellation().isCancelled()) {
            return () -> waiter.turn.completeExceptionally(RequestFailure.cancelled());
        }
        if (nanoClock.getAsLong() - waiter.sinceNanos > limits.timeoutNanos) {
            return () -> waiter.turn.completeExceptionally(overloaded());
        }
        var permit = new Permit(owner, waiter.units);
        return () -> {
            if (!waiter.turn.complete(permit)) {
                permit.release();
            }
        };
    }

    private void review(Owner owner) {
        if (owner.waiting > 0 && hasCapacity(owner, owner.next().units)) {
            ready.add(owner);
        } else if (owner.waiting == 0 && owner.units == 0) {
            owners.remove(owner.key, owner);
        }
    }

    private static RequestFailure overloaded() {
        return RequestFailure.dropped(
                Reason.OVERLOADED,
                "too many requests from this client are queued on this member:"
                        + " reduce concurrency and retry");
    }

    /// The number of owners with requests that wait or are in progress.
    public synchronized int owners() {
        return owners.size();
    }

    /// The right to do some work. It must be released.
    public final class Permit {
        private final Owner owner;
        private final int units;
        private boolean isCounted = true;

        private Permit(Owner owner, int units) {
            this.owner = owner;
            this.units = units;
            owner.units += units;
            permits++;
        }

        /// Admits the next request. Call it once.
        public void release() {
            release(units);
        }

        /// Releases the permit to other owners immediately, and to this owner after a pause.
        ///
        /// @param timer runs short tasks
        public void releaseAfter(long pauseNanos, Scheduler timer) {
            if (pauseNanos <= 0) {
                release();
                return;
            }
            release(0);
            timer.schedule(() -> release(units), pauseNanos);
        }

        private void release(int ownerUnits) {
            List<Runnable> outcomes;
            synchronized (FairQueue.this) {
                permits -= isCounted ? 1 : 0;
                isCounted = false;
                owner.units -= ownerUnits;
                outcomes = dispatch(owner);
            }
            outcomes.forEach(Runnable::run);
        }
    }

    private record Waiter(
            Requester requester, int units, long sinceNanos, CompletableFuture<Permit> turn) {}

    private static final class Owner {
        final Object key;

        /// The waiting requests by connection. The first connection is next.
        final SequencedMap<Object, Deque<Waiter>> connections = new LinkedHashMap<>();

        int waiting;
        long waitingUnits;
        int units;

        Owner(Object key) {
            this.key = key;
        }

        void add(Waiter waiter) {
            connections
                    .computeIfAbsent(waiter.requester.connection(), _ -> new ArrayDeque<>())
                    .add(waiter);
            waiting++;
            waitingUnits += waiter.units;
        }

        Waiter next() {
            return connections.firstEntry().getValue().getFirst();
        }

        Waiter removeNext() {
            var first = connections.pollFirstEntry();
            var waiter = first.getValue().removeFirst();
            if (!first.getValue().isEmpty()) {
                connections.put(first.getKey(), first.getValue());
            }
            waiting--;
            waitingUnits -= waiter.units;
            return waiter;
        }

        Waiter removeFromLongest() {
            var longest =
                    Collections.max(connections.values(), Comparator.comparingInt(Deque::size));
            var waiter = longest.removeLast();
            if (longest.isEmpty()) {
                connections.remove(waiter.requester.connection());
            }
            waiting--;
            waitingUnits -= waiter.units;
            return waiter;
        }
    }
}

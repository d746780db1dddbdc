package io.balsa.scenarios.chaos;

import io.balsa.client.BalsaClient;
import io.balsa.client.Bytes;
import io.balsa.client.CallFailure;
import io.balsa.client.KeptLease;
import io.balsa.client.KeyRange;
import io.balsa.client.LeaseState;
import io.balsa.client.RangeQuery;
import io.balsa.scenarios.Polling;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

/// Clients that each attach a key to a lease for a few seconds at a time. While a client holds its
/// lease by its own clock, the key must exist. At the end, no lease or key may remain.
final class LeaseHolders implements AutoCloseable {
    private static final int HOLDERS = 3;
    private static final String PREFIX = "held-";
    private static final Duration TTL = Duration.ofSeconds(5);
    private static final long PAUSE_MILLIS = 50;

    /// How often a client reads its key before it starts over.
    private static final int CHECKS = 100;

    private final BalsaClient client;
    private final List<Thread> threads = new ArrayList<>();
    private final Queue<String> violations = new ConcurrentLinkedQueue<>();
    private final AtomicInteger held = new AtomicInteger();
    private final AtomicInteger lost = new AtomicInteger();
    private volatile boolean isStopped;

    /// @param client a client of all members
    LeaseHolders(BalsaClient client) {
        this.client = client;
        for (var number = 0; number < HOLDERS; number++) {
            var name = PREFIX + number + "-";
            threads.add(Thread.ofPlatform().name(name).start(() -> holdRepeatedly(name)));
        }
    }

    private void holdRepeatedly(String name) {
        try {
            for (var count = 0; !isStopped; count++) {
                try {
                    hold(name + count, count % 2 == 0);
                } catch (CallFailure _) {
                    TimeUnit.MILLISECONDS.sleep(PAUSE_MILLIS);
                }
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }

    /// @param vanishes whether the client finally lets its lease expire, as if it had crashed
    private void hold(String key, boolean vanishes) throws InterruptedException {
        try (var lease = client.leases().keepAlive(TTL)) {
            client.keys().put(key, "", lease.id());
            held.incrementAndGet();
            for (var check = 0; check < CHECKS && !isStopped && exists(key, lease); check++) {
                TimeUnit.MILLISECONDS.sleep(PAUSE_MILLIS);
            }
            if (vanishes) {
                lease.stop();
            }
        }
    }

    /// Reads the key. The lease is checked afterwards, so it was still held during the read.
    private boolean exists(String key, KeptLease lease) {
        boolean exists;
        try {
            exists = client.keys().text(key).isPresent();
        } catch (CallFailure _) {
            return true;
        }
        if (lease.state() == LeaseState.LOST) {
            lost.incrementAndGet();
            return false;
        }
        if (!exists) {
            violations.add(key + " is gone, and its lease is " + lease.state());
        }
        return exists;
    }

    /// Stops the clients, waits for their leases to expire, and returns the violations.
    List<String> violations() throws Exception {
        isStopped = true;
        for (var thread : threads) {
            thread.join();
        }
        Polling.untilTrue("all leases and their keys are gone", this::isAllGone);
        System.out.printf("%s leases were held, %s of them lost%n", held, lost);
        return List.copyOf(violations);
    }

    private boolean isAllGone() {
        var keys = KeyRange.startingWith(Bytes.of(PREFIX));
        try {
            return client.leases().list().isEmpty()
                    && client.keys().range(RangeQuery.of(keys)).keyValues().isEmpty();
        } catch (CallFailure _) {
            return false;
        }
    }

    @Override
    public void close() {
        isStopped = true;
    }
}

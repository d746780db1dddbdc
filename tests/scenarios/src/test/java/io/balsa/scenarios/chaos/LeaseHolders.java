package io.balsa.scenarios.chaos;

import com.google.protobuf.ByteString;

import io.balsa.client.BalsaClient;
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

/// Clients that each keep a key with a lease, for some seconds at a time. While a client holds its
/// lease, by its own clock, its key is there. In the end, no lease and no key is left.
final class LeaseHolders implements AutoCloseable {
    private static final int HOLDERS = 3;
    private static final String PREFIX = "held-";
    private static final Duration TTL = Duration.ofSeconds(5);
    private static final long PAUSE_MILLIS = 50;

    /// How often a client looks at its key before it begins anew.
    private static final int LOOKS = 100;

    private final BalsaClient client;
    private final List<Thread> threads = new ArrayList<>();
    private final Queue<String> wrong = new ConcurrentLinkedQueue<>();
    private final AtomicInteger held = new AtomicInteger();
    private final AtomicInteger lost = new AtomicInteger();
    private volatile boolean isOver;

    /// @param client goes to any member
    LeaseHolders(BalsaClient client) {
        this.client = client;
        for (var number = 0; number < HOLDERS; number++) {
            var name = PREFIX + number + "-";
            threads.add(Thread.ofPlatform().name(name).start(() -> holdAgainAndAgain(name)));
        }
    }

    private void holdAgainAndAgain(String name) {
        try {
            for (var count = 0; !isOver; count++) {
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

    /// @param vanishes whether the client leaves its lease to the group in the end, as if it had
    ///   died
    private void hold(String key, boolean vanishes) throws InterruptedException {
        try (var lease = client.leases().keepAlive(TTL)) {
            client.keys().put(key, "", lease.id());
            held.incrementAndGet();
            for (var look = 0; look < LOOKS && !isOver && isThere(key, lease); look++) {
                TimeUnit.MILLISECONDS.sleep(PAUSE_MILLIS);
            }
            if (vanishes) {
                lease.stop();
            }
        }
    }

    /// Looks for the key. The lease is asked afterwards, so it was held when the key was read.
    private boolean isThere(String key, KeptLease lease) {
        boolean isThere;
        try {
            isThere = client.keys().text(key).isPresent();
        } catch (CallFailure _) {
            return true;
        }
        if (lease.state() == LeaseState.LOST) {
            lost.incrementAndGet();
            return false;
        }
        if (!isThere) {
            wrong.add(key + " is gone, and its lease is " + lease.state());
        }
        return isThere;
    }

    /// What is wrong, once all clients have stopped and the group has ended their leases.
    List<String> wrong() throws Exception {
        isOver = true;
        for (var thread : threads) {
            thread.join();
        }
        Polling.untilTrue("no lease and no key of theirs is left", this::isAllGone);
        System.out.printf("%s leases were held, %s of them lost%n", held, lost);
        return List.copyOf(wrong);
    }

    private boolean isAllGone() {
        var keys = KeyRange.startingWith(ByteString.copyFromUtf8(PREFIX));
        try {
            return client.leases().list().isEmpty()
                    && client.keys().range(RangeQuery.of(keys)).keyValues().isEmpty();
        } catch (CallFailure _) {
            return false;
        }
    }

    @Override
    public void close() {
        isOver = true;
    }
}

package io.balsa.scenarios;

import static org.assertj.core.api.Assertions.assertThat;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.concurrent.TimeUnit.MILLISECONDS;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import tools.jackson.databind.JsonNode;

import java.net.InetAddress;
import java.net.Socket;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;

/// Five clients contend for a lock while the leader, a holder and a waiter die.
@Tag("nightly")
class SharedLockIT {
    private static final int CLIENTS = 5;
    private static final int ACQUISITIONS_PER_FAULT = 15;
    private static final String NAME = MemberHttpClient.base64("lock");

    /// Longer than the lock can be held by a dead client.
    private static final Duration REQUEST_TIMEOUT = Duration.ofSeconds(70);

    @RegisterExtension private final Cluster cluster = new Cluster();

    private final AtomicInteger holders = new AtomicInteger();
    private final AtomicInteger overlaps = new AtomicInteger();
    private final List<Long> fencingTokens = new CopyOnWriteArrayList<>();

    @Test
    void theLockIsExclusiveAndKeepsChangingHands() throws Exception {
        cluster.start(3, _ -> {});
        cluster.awaitLeader();
        var clients = new ArrayList<BackgroundLoop>();
        for (var i = 1; i <= CLIENTS; i++) {
            var member = i % 3 + 1;
            var lease = 1_000 + i;
            grant(member, lease, 600);
            clients.add(cluster.repeat(_ -> acquireAndRelease(member, lease)));
        }
        awaitProgress("without faults");

        var leader = cluster.awaitLeader();
        leader.kill();
        awaitProgress("without the leader");
        leader.start();
        abandonTheLock();
        awaitProgress("after its holder died");
        abandonAWait();
        awaitProgress("after a waiter died");

        for (var client : clients) {
            client.stop();
        }
        assertThat(overlaps).as("times that two clients held the lock").hasValue(0);
        assertThat(fencingTokens).isSorted().doesNotHaveDuplicates();
    }

    private void acquireAndRelease(int member, int lease) throws Exception {
        var held = call(member, "/v3/election/campaign", lockRequest(lease)).get("leader");
        if (holders.incrementAndGet() > 1) {
            overlaps.incrementAndGet();
        }
        fencingTokens.add(held.get("rev").asLong());
        MILLISECONDS.sleep(5);
        holders.decrementAndGet();
        call(member, "/v3/lock/unlock", "{\"key\":%s}".formatted(held.get("key")));
    }

    /// Acquires the lock, and neither releases it nor renews its lease.
    private void abandonTheLock() throws Exception {
        grant(1, 7, 15);
        call(1, "/v3/lock/lock", lockRequest(7));
    }

    /// Closes the connection while waiting. If the lock was granted already, its lease expires.
    private void abandonAWait() throws Exception {
        grant(2, 8, 15);
        var body = lockRequest(8);
        var request =
                "POST /v3/lock/lock HTTP/1.1\r\nHost: 127.0.0.1\r\nContent-Length: %d\r\n\r\n%s"
                        .formatted(body.length(), body);
        try (var socket =
                new Socket(InetAddress.getLoopbackAddress(), cluster.member(2).clientPort())) {
            socket.getOutputStream().write(request.getBytes(UTF_8));
            MILLISECONDS.sleep(20);
        }
    }

    private void awaitProgress(String when) throws Exception {
        var target = fencingTokens.size() + ACQUISITIONS_PER_FAULT;
        cluster.await("the lock changes hands " + when, () -> fencingTokens.size() >= target);
    }

    private void grant(int member, int lease, int ttlSeconds) throws Exception {
        call(member, "/v3/lease/grant", "{\"ID\":%d,\"TTL\":%d}".formatted(lease, ttlSeconds));
    }

    private static String lockRequest(int lease) {
        return "{\"name\":\"%s\",\"lease\":%d}".formatted(NAME, lease);
    }

    /// Tries the members in turn, beginning with `first`, until the request succeeds.
    private JsonNode call(int first, String path, String body) throws Exception {
        var next = new AtomicInteger(first - 1);
        return Polling.until(
                "a response to %s %s".formatted(path, body),
                () -> {
                    var http = cluster.member(next.getAndIncrement() % 3 + 1).http();
                    return http.withTimeout(REQUEST_TIMEOUT).post(path, body).json();
                });
    }
}

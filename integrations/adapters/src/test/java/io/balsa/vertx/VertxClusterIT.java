package io.balsa.vertx;

import static org.assertj.core.api.Assertions.assertThat;

import static java.util.concurrent.TimeUnit.SECONDS;

import io.balsa.client.BalsaClient;
import io.balsa.client.Bytes;
import io.balsa.client.Condition;
import io.balsa.client.KeyRange;
import io.balsa.embedded.EmbeddedMember;
import io.balsa.embedded.MemberOptions;
import io.balsa.raft.testkit.contract.Polling;
import io.balsa.vertx.example.Greeter;
import io.vertx.core.Vertx;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;

/// What Vert.x's own tests leave out.
class VertxClusterIT {
    private static final String CLUSTER = "shop/";

    private static EmbeddedMember start(Path directory) throws IOException {
        return EmbeddedMember.start(
                MemberOptions.standalone(directory)
                        .withClientPort("127.0.0.1:0")
                        .with("internal.log_segment_bytes", "" + (4 << 20)));
    }

    private static Vertx join(EmbeddedMember member) throws Exception {
        var manager = new VertxCluster(member.client(), CLUSTER, Duration.ofSeconds(3));
        return Vertx.builder()
                .withClusterManager(manager)
                .buildClustered()
                .toCompletionStage()
                .toCompletableFuture()
                .get(60, SECONDS);
    }

    @Test
    void aLockThatArrivesAfterItsNodeHasLeftIsReleased(@TempDir Path directory) throws Exception {
        try (var member = start(directory)) {
            var keys = member.client().keys();
            var node = join(member);
            node.sharedData()
                    .getLock("x")
                    .toCompletionStage()
                    .toCompletableFuture()
                    .get(60, SECONDS);
            var all = KeyRange.startingWith(CLUSTER);
            var before = keys.range(all).count();
            node.sharedData().getLockWithTimeout("x", 600_000);
            Polling.until("it waits", () -> keys.range(all).count() > before);

            node.close().toCompletionStage().toCompletableFuture().get(60, SECONDS);

            Polling.until("no key is left", () -> keys.range(all).count() == 0);
        }
    }

    @Test
    void aNodeRegistersAgainAfterLosingItsLease(@TempDir Path directory) throws Exception {
        try (var member = start(directory)) {
            var keys = member.client().keys();
            var here = join(member);
            var there = join(member);
            var received = new AtomicInteger();
            there.eventBus().consumer("orders", order -> received.incrementAndGet());
            var subscriptions = KeyRange.startingWith(CLUSTER + "subscriptions/orders/");
            Polling.until("it listens", () -> keys.range(subscriptions).count() == 1);

            var lease = keys.range(subscriptions).keyValues().get(0).lease();
            member.client().leases().revoke(lease);
            assertThat(keys.range(subscriptions).keyValues())
                    .noneMatch(keyValue -> keyValue.lease() == lease);

            Polling.until("it is back", () -> keys.range(subscriptions).count() == 1);
            here.eventBus().send("orders", "Ada");
            Polling.until("the message arrives", () -> received.get() == 1);
            for (var node : new Vertx[] {here, there}) {
                node.close().toCompletionStage().toCompletableFuture().get(60, SECONDS);
            }
            assertThat(keys.range(KeyRange.startingWith(CLUSTER)).count()).isZero();
        }
    }

    @Test
    void theDocumentedExampleLeavesNoKeys(@TempDir Path directory) throws Exception {
        try (var member = start(directory)) {
            Greeter.main(new String[] {member.endpoint().orElseThrow()});

            var left = member.client().keys().range(KeyRange.startingWith(CLUSTER));
            assertThat(left.origin().revision()).isGreaterThan(1);
            assertThat(left.count()).isZero();
        }
    }

    @Test
    void anEntryIsWrittenAlthoughItsLeaseEndsBeforeTheWrite(@TempDir Path directory)
            throws Exception {
        try (var member = start(directory);
                var other = BalsaClient.of(member.endpoint().orElseThrow())) {
            var client = member.client();
            var map = new KeysMap<String, String>(client.asyncKeys(), client.asyncLeases(), "m/");
            var attempts = new AtomicInteger();
            Function<Bytes, Condition[]> endsTheFirstLease =
                    key -> {
                        if (attempts.incrementAndGet() == 1) {
                            other.leases().list().forEach(other.leases()::revoke);
                        }
                        return KeysMap.ifAbsent(key);
                    };

            var isWritten = map.put("pears", "1", 600_000, endsTheFirstLease);

            assertThat(isWritten.get(60, SECONDS)).isTrue();
            assertThat(map.get("pears").get(60, SECONDS)).isEqualTo("1");
        }
    }

    @Test
    void aPutDoesNotReadThePreviousValue(@TempDir Path directory) throws Exception {
        try (var member = start(directory)) {
            var keys = member.client().keys();
            var node = join(member);
            var map = node.sharedData().<String, String>getAsyncMap("stock").await();
            map.put("pears", "1").await();
            var entry = keys.range(KeyRange.startingWith(CLUSTER + "maps/stock/")).first();
            keys.put(entry.orElseThrow().key(), Bytes.of("?cannot be decoded"));

            map.put("pears", "2").await();

            assertThat(map.get("pears").await()).isEqualTo("2");
            node.close().toCompletionStage().toCompletableFuture().get(60, SECONDS);
        }
    }

    /// As after a restore, the lease is alive but has other keys.
    @Test
    void aNodeRepairsItsKeysAndIgnoresOthers(@TempDir Path directory) throws Exception {
        try (var member = start(directory)) {
            var keys = member.client().keys();
            keys.put(CLUSTER + "subscriptions/README", "not a subscription");
            keys.put(CLUSTER + "subscriptions/orders/README", "not a subscription");
            var node = join(member);
            var received = new AtomicInteger();
            node.eventBus().consumer("orders", order -> received.incrementAndGet());
            var subscriptions = KeyRange.startingWith(CLUSTER + "subscriptions/orders/");
            Polling.until("it listens", () -> keys.range(subscriptions).count() == 2);
            var nodes = KeyRange.startingWith(CLUSTER + "nodes/");
            var lease = keys.range(nodes).keyValues().get(0).lease();

            keys.delete(nodes);
            keys.put(CLUSTER + "subscriptions/returns/old/1", "", lease);

            Polling.until("it is back", () -> keys.range(nodes).count() == 1);
            Polling.until(
                    "the old subscription is gone",
                    () -> keys.get(CLUSTER + "subscriptions/returns/old/1").isEmpty());
            node.eventBus().send("orders", "Ada");
            Polling.until("the message arrives", () -> received.get() == 1);
            node.close().toCompletionStage().toCompletableFuture().get(60, SECONDS);
        }
    }
}

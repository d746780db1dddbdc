package io.balsa.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.balsa.client.BalsaClient;
import io.balsa.client.KeyRange;
import io.balsa.spring.example.Checkout;
import io.balsa.testkit.TestCluster;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.springframework.integration.leader.Context;
import org.springframework.integration.leader.DefaultCandidate;
import org.springframework.integration.support.leader.LockRegistryLeaderInitiator;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

class BalsaLockRegistryIT {
    @RegisterExtension final TestCluster cluster = new TestCluster();

    private BalsaLockRegistry registry(BalsaClient client) {
        return new BalsaLockRegistry(client.recipes().withTtl(Duration.ofSeconds(60)), "locks/");
    }

    @Test
    @SuppressWarnings("LockNotBeforeTry") // The test asserts between lock and unlock.
    void oneThreadOfAllProcessesHasALock() throws Exception {
        var endpoint = TestCluster.endpoint(cluster.alone());
        var here = registry(cluster.keep(BalsaClient.of(endpoint))).obtain("a");
        var there = registry(cluster.keep(BalsaClient.of(endpoint))).obtain("a");
        here.lock();
        assertThat(here.tryLock()).isTrue();
        assertThat(there.tryLock()).isFalse();
        assertThatThrownBy(there::unlock).isInstanceOf(IllegalMonitorStateException.class);

        here.unlock();
        var next =
                CompletableFuture.supplyAsync(() -> {
                    there.lock();
                    there.unlock();
                    return true;
                });
        here.unlock();
        assertThat(next.get(60, TimeUnit.SECONDS)).isTrue();
    }

    @Test
    void aLeaderStepsDownWhenItsKeyIsDeleted() throws Exception {
        var client = cluster.keep(BalsaClient.of(TestCluster.endpoint(cluster.alone())));
        var leader = initiator(client, "first");
        TestCluster.await(() -> isLeader(leader));
        var rival = client.recipes().lock("locks/role").acquireAsync();
        var queue = KeyRange.startingWith("locks/role/");
        TestCluster.await(() -> client.keys().range(queue).count() == 2);

        client.keys()
                .delete(
                        KeyRange.of(
                                client.recipes()
                                        .election("locks/role")
                                        .leader()
                                        .orElseThrow()
                                        .key()));

        rival.get(60, TimeUnit.SECONDS);
        TestCluster.await(() -> !isLeader(leader));
    }

    @Test
    void keysThatArePrefixesOfEachOtherAreDifferentLocks() throws Exception {
        var endpoint = TestCluster.endpoint(cluster.alone());
        var here = registry(cluster.keep(BalsaClient.of(endpoint)));
        var there = registry(cluster.keep(BalsaClient.of(endpoint)));

        assertThat(here.obtain("orders/42").tryLock()).isTrue();

        assertThat(there.obtain("orders").tryLock()).isTrue();
        here.obtain("orders/42").unlock();
    }

    @Test
    void theDocumentedExampleReleasesItsLock() throws Exception {
        var endpoint = TestCluster.endpoint(cluster.alone());

        Checkout.main(new String[] {endpoint});

        var keys = cluster.keep(BalsaClient.of(endpoint)).keys();
        assertThat(keys.text("orders/42")).contains("paid");
        assertThat(keys.range(KeyRange.startingWith("locks/")).count()).isZero();
    }

    /// Spring's own election works with these locks.
    @Test
    void springElectsALeader() throws Exception {
        var endpoint = TestCluster.endpoint(cluster.alone());
        var first = initiator(endpoint, "first");
        TestCluster.await(() -> isLeader(first));
        var second = initiator(endpoint, "second");
        assertThat(isLeader(second)).isFalse();

        first.stop();
        TestCluster.await(() -> isLeader(second));
        assertThat(isLeader(first)).isFalse();
    }

    private LockRegistryLeaderInitiator initiator(String endpoint, String id) {
        return initiator(cluster.keep(BalsaClient.of(endpoint)), id);
    }

    private LockRegistryLeaderInitiator initiator(BalsaClient client, String id) {
        var registry = registry(client);
        var initiator = new LockRegistryLeaderInitiator(registry, new DefaultCandidate(id, "role"));
        initiator.start();
        cluster.keep(initiator::stop);
        return initiator;
    }

    private static boolean isLeader(LockRegistryLeaderInitiator initiator) {
        Context context = initiator.getContext();
        return context != null && context.isLeader();
    }
}

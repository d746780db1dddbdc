package io.balsa.server.recipes;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.client.BalsaClient;
import io.balsa.client.ClientOptions;
import io.balsa.client.LeaseState;
import io.balsa.client.recipes.HeldLock;
import io.balsa.kv.store.KvStore.StoreContent;
import io.balsa.server.VirtualMembers;
import io.balsa.server.kernel.restore.RestoredStore;
import io.balsa.server.kernel.snapshot.SnapshotFile.Progress;
import io.balsa.simulator.cluster.SimulatedCluster;
import io.balsa.simulator.cluster.SimulatedServer;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/// One client outlives several clusters that have the same address and the same id.
class RecipesAfterARestoreTest {
    private static final Duration RECONNECTION = Duration.ofSeconds(3);

    @RegisterExtension final VirtualMembers members = new VirtualMembers();

    private SimulatedServer member = members.alone();
    private final BalsaClient client =
            members.client().javaClient(ClientOptions.of(member.address()));

    @Test
    void tokensGrowWhenABackupIsRestoredTwiceOrAfterANewerOne() throws Exception {
        var older = backup();
        var tokens = new ArrayList<>(List.of(nextToken()));
        restore(older, true);
        tokens.add(nextToken());
        var newer = backup();

        for (var backup : List.of(older, newer, newer, older)) {
            restore(backup, true);
            tokens.add(nextToken());
        }

        assertThat(tokens).isSorted().doesNotHaveDuplicates();
    }

    /// Without a bump, as in etcd, only the lower revision shows that writes were lost.
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void cachesAndHoldersForgetWhatTheBackupLacks(boolean isBumped) throws Exception {
        put("a/kept", "saved");
        var backup = backup();
        var cache = members.await(client.recipes().cacheAsync("a/"));
        put("a/kept", "lost");
        put("a/new", "lost");
        var held = lock();
        members.advance(RECONNECTION);

        restore(backup, isBumped);

        assertThat(cache.state().keyValues().values())
                .map(keyValue -> keyValue.name() + "=" + keyValue.text())
                .containsExactly("a/kept=saved");
        assertThat(held.state()).isEqualTo(LeaseState.LOST);
    }

    @Test
    void aCacheNoticesALossBetweenItsSnapshotAndItsWatch() throws Exception {
        var backup = backup();
        put("a/new", "lost");
        var opened = client.recipes().cacheAsync("a/");
        var cache = members.await(opened);

        restore(backup, false);

        assertThat(cache.get("a/new")).isEmpty();
    }

    private StoreContent backup() {
        return member.running().replica().content();
    }

    private void restore(StoreContent backup, boolean isBumped) throws Exception {
        members.cluster().decommission(member);
        member = members.add(VirtualMembers.settings(1, 1, Map.of()));
        var options = new RestoredStore.Options(!isBumped, null, Duration.ZERO, false);
        member.restore(
                new RestoredStore(backup, options, Progress.IGNORED),
                new TreeMap<>(Map.of(member.id(), SimulatedCluster.peerAddress(1))));
        member.start();
        members.advance(RECONNECTION);
    }

    private void put(String key, String value) {
        members.await(client.asyncKeys().put(key, value));
    }

    /// Its TTL is so long that no renewal reveals the loss.
    private HeldLock lock() {
        return members.await(
                client.recipes().withTtl(Duration.ofHours(1)).lock("l").acquireAsync());
    }

    private long nextToken() {
        var held = lock();
        members.await(held.release());
        return held.fencingToken();
    }
}

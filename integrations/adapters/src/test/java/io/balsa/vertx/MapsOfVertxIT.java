package io.balsa.vertx;

import io.vertx.core.Future;
import io.vertx.core.spi.cluster.ClusterManager;
import io.vertx.tests.shareddata.ClusteredAsyncMapTest;

import org.junit.ClassRule;
import org.junit.Test;

import java.util.stream.IntStream;

/// Vert.x's own tests, with this cluster manager.
public class MapsOfVertxIT extends ClusteredAsyncMapTest {
    @ClassRule public static final MemberRule MEMBER = new MemberRule();

    private final String cluster = MemberRule.cluster();

    @Override
    protected ClusterManager getClusterManager() {
        return MEMBER.manager(cluster);
    }

    @Test
    public void anEntryMayLiveShorterThanItsWriteTakes() {
        var map = getVertx().sharedData().<Integer, String>getAsyncMap("brief").await();
        var puts = IntStream.range(0, 100).mapToObj(key -> map.put(key, "value", 1)).toList();

        Future.all(puts).await();
    }
}

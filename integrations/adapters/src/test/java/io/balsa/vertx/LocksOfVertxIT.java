package io.balsa.vertx;

import io.vertx.core.spi.cluster.ClusterManager;
import io.vertx.tests.shareddata.ClusteredAsynchronousLockTest;

import org.junit.ClassRule;
import org.junit.Test;

/// Vert.x's own tests, with this cluster manager.
@SuppressWarnings("JUnitMethodInvoked") // Overriding a test enables it.
public class LocksOfVertxIT extends ClusteredAsynchronousLockTest {
    @ClassRule public static final MemberRule MEMBER = new MemberRule();

    private final String cluster = MemberRule.cluster();

    @Override
    protected ClusterManager getClusterManager() {
        return MEMBER.manager(cluster);
    }

    /// Vert.x ignores this test and the next, unless a cluster manager enables them.
    @Test
    @Override
    public void testLockReleasedForClosedNode() throws Exception {
        super.testLockReleasedForClosedNode();
    }

    @Test
    @Override
    public void testLockReleasedForKilledNode() throws Exception {
        super.testLockReleasedForKilledNode();
    }

    /// Replaces Vert.x's test, which gives a release only 10 ms to reach the disk.
    @Test
    @Override
    public void testReleaseTwice() {
        var first = getVertx().sharedData().getLock("twice").await();
        var second = getVertx().sharedData().getLockWithTimeout("twice", 60_000);

        first.release();
        var held = second.await();
        first.release();

        var third = getVertx().sharedData().getLockWithTimeout("twice", 200);
        assertTrue(third.map(false).otherwise(true).await());
        held.release();
    }
}

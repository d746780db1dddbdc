package io.balsa.vertx;

import io.vertx.core.eventbus.DeliveryOptions;
import io.vertx.core.spi.cluster.ClusterManager;
import io.vertx.tests.eventbus.ClusteredEventBusTest;

import org.junit.Assert;
import org.junit.ClassRule;
import org.junit.Test;

/// Vert.x's own tests, with this cluster manager.
public class EventBusOfVertxIT extends ClusteredEventBusTest {
    @ClassRule public static final MemberRule MEMBER = new MemberRule();

    private final String cluster = MemberRule.cluster();

    @Override
    protected ClusterManager getClusterManager() {
        return MEMBER.manager(cluster);
    }

    /// Replaces Vert.x's test, which gives two nodes only 500 ms to discover each other and
    /// connect.
    @Test
    @Override
    public void testLocalOnlyDoesNotApplyToReplies() {
        startNodes(2);
        var localOnly = new DeliveryOptions().setLocalOnly(true);
        vertices[1]
                .eventBus()
                .consumer(ADDRESS1, ping -> ping.reply("pong", localOnly))
                .completion()
                .await();

        var longTimeout = new DeliveryOptions().setSendTimeout(60_000);
        Assert.assertEquals(
                "pong",
                vertices[0].eventBus().request(ADDRESS1, "ping", longTimeout).await().body());
    }
}

package io.balsa.vertx;

import io.vertx.core.spi.cluster.ClusterManager;
import io.vertx.tests.ha.ComplexHATest;

import org.junit.ClassRule;

/// Vert.x's own tests, with this cluster manager.
public class ManyNodesOfVertxIT extends ComplexHATest {
    @ClassRule public static final MemberRule MEMBER = new MemberRule();

    private final String cluster = MemberRule.cluster();

    @Override
    protected ClusterManager getClusterManager() {
        return MEMBER.manager(cluster);
    }
}

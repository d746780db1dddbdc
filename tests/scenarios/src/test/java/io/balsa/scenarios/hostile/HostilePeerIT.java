package io.balsa.scenarios.hostile;

import static org.assertj.core.api.Assertions.assertThat;

import static java.util.concurrent.TimeUnit.MILLISECONDS;

import io.balsa.scenarios.BackgroundLoop;
import io.balsa.scenarios.Cluster;
import io.balsa.scenarios.MemberProcess;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.util.concurrent.ConcurrentLinkedQueue;

/// A non-member connects to the peer port. It sends an implausible term, tries to forge log lines,
/// and occupies all connection slots while the members restart with a shared secret.
@Tag("nightly")
class HostilePeerIT {
    private static final int NON_MEMBER = 9;
    private static final String TERM_OUT_OF_RANGE = "term is between 0 and 2^62";
    private static final int CONNECTIONS_PER_PORT = 300;

    @RegisterExtension private final Cluster cluster = new Cluster();

    private record Leadership(int leader, long term) {}

    @BeforeEach
    void startCluster() throws IOException {
        cluster.start(3, member -> member.set("raft.transport", "tcp"));
    }

    @Test
    void forgedMessagesChangeNothing() throws Exception {
        var before = awaitLeadership();
        var first = new HostilePeer(cluster.member(1));

        for (var member : cluster.members()) {
            assertThat(new HostilePeer(member).sendHeartbeat(NON_MEMBER, Long.MAX_VALUE))
                    .contains(TERM_OUT_OF_RANGE);
        }
        assertThat(first.sendHeartbeat(2, Long.MAX_VALUE)).contains(TERM_OUT_OF_RANGE);
        assertUndisturbed(before);

        for (var member : cluster.members()) {
            new HostilePeer(member).sendHeartbeat(NON_MEMBER, before.term() + 5);
        }
        assertUndisturbed(before);

        assertThat(first.advertise(NON_MEMBER, "there:1\r\n23:59:59.999 ERROR forged\033[2K"))
                .contains("advertises an address that is not host:port");
        for (var member : cluster.members()) {
            assertThat(member.log()).doesNotContainPattern("(?m)^23:59:59.999 ERROR forged");
        }
    }

    @Test
    void aSharedSecretLocksOutNonMembers() throws Exception {
        cluster.awaitLeader();
        var secret = cluster.directory().resolve("secret");
        Files.writeString(secret, "0123456789abcdef0123456789abcdef\n");
        var floods = cluster.members().stream().map(this::occupyConnections).toList();

        for (var member : cluster.members()) {
            member.kill();
        }
        for (var member : cluster.members()) {
            member.set("cluster.secret_file", secret).start();
        }
        var before = awaitLeadership();
        assertThat(cluster.member(1).http().put("key", "other")).isTrue();
        for (var flood : floods) {
            flood.stop();
        }

        var follower = new HostilePeer(cluster.member(before.leader() % 3 + 1));
        assertThat(follower.sendHeartbeat(before.leader(), before.term() + 1))
                .contains("has no shared secret");
        assertUndisturbed(before);
    }

    /// Keeps opening connections to the peer port, and closes the oldest.
    private BackgroundLoop occupyConnections(MemberProcess member) {
        var held = new ConcurrentLinkedQueue<Socket>();
        cluster.closeAfterTest(() -> {
            for (var socket : held) {
                socket.close();
            }
        });
        return cluster.repeat(_ -> {
            try {
                held.add(new Socket(InetAddress.getLoopbackAddress(), member.peerPort()));
                if (held.size() > CONNECTIONS_PER_PORT) {
                    held.remove().close();
                }
            } catch (IOException _) {
                // The member is restarting.
            }
            MILLISECONDS.sleep(10);
        });
    }

    private void assertUndisturbed(Leadership before) throws Exception {
        assertThat(cluster.member(1).http().put("key", "value")).isTrue();
        assertThat(awaitLeadership()).isEqualTo(before);
    }

    private Leadership awaitLeadership() throws Exception {
        var leader = cluster.awaitLeader();
        return new Leadership(leader.id(), cluster.awaitState(leader).term());
    }
}

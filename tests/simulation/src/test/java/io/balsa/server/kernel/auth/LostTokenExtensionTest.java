package io.balsa.server.kernel.auth;

import static org.assertj.core.api.Assertions.assertThat;

import static java.time.Duration.ofMillis;

import io.balsa.server.VirtualMembers;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import java.util.Map;

class LostTokenExtensionTest {
    @RegisterExtension final VirtualMembers members = new VirtualMembers();

    private final RootLogin root = new RootLogin(members);

    /// The leader's response to the first extension is lost, so its outcome stays unknown for long.
    @Test
    void doesNotHoldUpTheNextOnes() {
        var servers =
                members.three(
                        Map.of("auth.token_ttl_secs", "2", "raft.election_timeout_ms", "5000"));
        var leader = members.leader(servers);
        var follower = members.followers(servers).getFirst();
        root.enable(follower);
        var token = root.logIn(follower);
        members.advance(ofMillis(1_400));
        assertThat(root.isAccepted(follower, token)).isTrue();

        members.cluster().peers().cut(leader.id(), follower.id());
        members.advance(ofMillis(1_200));
        members.heal();
        for (var use = 0; use < 20; use++) {
            assertThat(root.isAccepted(follower, token)).isTrue();
            members.advance(ofMillis(100));
        }

        assertThat(root.isAccepted(leader, token)).isTrue();
    }
}

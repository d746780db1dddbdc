package io.balsa.server.service.auth;

import static org.assertj.core.api.Assertions.assertThat;

import static java.time.Duration.ofMillis;

import io.balsa.server.VirtualMembers;

import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.util.Map;

class LostTokenExtensionTest {
    @RegisterExtension final VirtualMembers members = new VirtualMembers();

    private final RootLogin root = new RootLogin(members);

    /// Each partition is shorter than an election timeout. One of them drops the first proposal.
    @ParameterizedTest
    @ValueSource(ints = {0, 400, 800, 1_200, 1_600})
    void isProposedAgainAtTheNextPoll(int delayMillis) {
        var servers = members.three(Map.of("auth.token_ttl_secs", "8"));
        var follower = members.followers(servers).getFirst();
        root.enable(follower);
        var token = root.logIn(follower);
        members.advance(ofMillis(4_500));
        assertThat(root.isAccepted(follower, token)).isTrue();

        members.advance(ofMillis(delayMillis));
        members.separate(follower);
        members.advance(ofMillis(400));
        members.heal();
        members.advance(ofMillis(5_500 - delayMillis));

        assertThat(root.isAccepted(members.leader(servers), token)).isTrue();
    }
}

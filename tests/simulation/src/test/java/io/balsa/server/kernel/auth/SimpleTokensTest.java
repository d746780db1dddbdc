package io.balsa.server.kernel.auth;

import static com.google.protobuf.ByteString.copyFromUtf8;

import static org.assertj.core.api.Assertions.assertThat;

import static java.time.Duration.ofSeconds;

import io.balsa.server.StreamReader;
import io.balsa.server.VirtualMembers;
import io.balsa.simulator.cluster.SimulatedServer;
import io.balsa.wire.etcd.WatchCreateRequest;
import io.balsa.wire.etcd.WatchGrpc;
import io.balsa.wire.etcd.WatchRequest;
import io.balsa.wire.etcd.WatchResponse;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import java.util.List;
import java.util.Map;

class SimpleTokensTest {
    private static final long TTL = 40;

    @RegisterExtension final VirtualMembers members = new VirtualMembers();

    private final RootLogin root = new RootLogin(members);
    private List<SimulatedServer> servers;
    private SimulatedServer issuer;
    private SimulatedServer other;
    private String token;

    @BeforeEach
    void logIn() {
        servers =
                members.three(Map.of("auth.token_ttl_secs", "" + TTL, "snapshot.entries_max", "3"));
        issuer = servers.getFirst();
        other = servers.getLast();
        members.advance(ofSeconds(1)); // The entries with the quotas must not count as writes.
        root.enable(issuer);
        token = root.logIn(issuer);
    }

    @Test
    void aTokenThatIsUsedBrieflyExpiresAndWritesNothing() {
        var index = issuer.state().appliedIndex();
        assertThat(root.isAccepted(issuer, token)).isTrue();

        members.advance(ofSeconds(TTL + 2));

        assertThat(servers).noneMatch(server -> root.isAccepted(server, token));
        assertThat(issuer.state().appliedIndex()).isEqualTo(index);
    }

    @Test
    void aTokenLivesAtEveryMemberForOneTtlAfterItsLastUse() {
        use(3, TTL - 1);
        members.advance(ofSeconds(TTL - 1));
        assertThat(root.isAccepted(other, token)).isTrue();

        members.advance(ofSeconds(TTL + 2));
        assertThat(servers).noneMatch(server -> root.isAccepted(server, token));
    }

    @Test
    void aTokenInConstantUseWritesTwoEntriesPerTtl() {
        var index = issuer.state().appliedIndex();

        use(3 * TTL, 1);

        assertThat(issuer.state().appliedIndex() - index).isBetween(5L, 6L);
    }

    @Test
    void aTokenInUseSurvivesARestartOfAllMembers() {
        use(10, TTL / 4);

        servers.forEach(SimulatedServer::crash);
        servers.forEach(SimulatedServer::start);
        servers.forEach(members::awaitLeader);

        assertThat(servers).allMatch(server -> root.isAccepted(server, token));
    }

    @Test
    void anOpenStreamKeepsItsTokenInUse() {
        var watch = new StreamReader<WatchRequest, WatchResponse>(members);
        var _ = WatchGrpc.newStub(root.channel(issuer, token)).watch(watch);
        var create = WatchCreateRequest.newBuilder().setKey(copyFromUtf8("a"));
        watch.send(WatchRequest.newBuilder().setCreateRequest(create).build());

        members.advance(ofSeconds(3 * TTL));
        assertThat(root.isAccepted(other, token)).isTrue();

        watch.close();
        members.advance(ofSeconds(TTL + 2));
        assertThat(root.isAccepted(issuer, token)).isFalse();
    }

    @Test
    void aTokenDoesNotSurviveATimeWithoutAuthentication() {
        root.disableAndEnable(issuer, token);

        assertThat(servers).noneMatch(server -> root.isAccepted(server, token));
        assertThat(root.isAccepted(other, root.logIn(issuer))).isTrue();
    }

    @Test
    void aNewPasswordRevokesAnExtendedToken() {
        use(2, TTL - 1);

        root.setPasswordAgain(issuer, token);

        assertThat(servers).noneMatch(server -> root.isAccepted(server, token));
    }

    private void use(long times, long pauseSeconds) {
        for (var use = 0; use < times; use++) {
            members.advance(ofSeconds(pauseSeconds));
            assertThat(root.isAccepted(issuer, token)).isTrue();
        }
    }
}

package io.balsa.raft.net.socket;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.base.net.SocketFamily;
import io.balsa.base.text.RateLimitedLog;
import io.balsa.raft.model.GroupId;
import io.balsa.raft.model.MemberId;
import io.balsa.raft.net.SecretProofs;
import io.balsa.raft.net.TransportOptions.TransportLimits;
import io.balsa.raft.net.TransportOptions.TransportTiming;
import io.balsa.raft.net.protocol.SocketSettings;
import io.balsa.raft.net.protocol.SocketSettings.PeerTls;
import io.balsa.raft.net.protocol.SocketSettings.SocketEventLoop;
import io.balsa.raft.net.tcp.TcpProtocol;
import io.balsa.raft.peer.Identity;
import io.balsa.raft.peer.SharedSecret;
import io.balsa.tls.TlsPolicy.Verification;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.slf4j.helpers.NOPLogger;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

class MemberRoutesTest {
    private static final MemberId UNLISTED = MemberId.of(9);

    private final SocketEventLoop eventLoop = SocketEventLoop.open("test");
    private final Counters counters = new Counters();

    @AfterEach
    void close() throws Exception {
        eventLoop.close();
    }

    /// The connections of known members are never evicted, so a mere claim must not make one known.
    @ParameterizedTest
    @CsvSource({", false", "NONE, false", "SERVER, false", "MUTUAL, true", "ADDRESS, true"})
    @SuppressWarnings("NullAway") // No connection is opened.
    void onlyMutualTlsMakesAnUnlistedMemberKnown(Verification verification, boolean isKnown) {
        var tls = verification == null ? null : new PeerTls(null, null, verification);

        assertThat(routes(tls, null).isKnown(UNLISTED)).isEqualTo(isKnown);
    }

    @Test
    void theSecretMakesAnUnlistedMemberKnown() {
        assertThat(
                        routes(null, new SecretProofs(SharedSecret.of("0123456789abcdef")))
                                .isKnown(UNLISTED))
                .isTrue();
    }

    @Test
    void dialsNoFormerMemberWhenItsGroupLeaves() {
        var routes = routes(null, null);
        var group = GroupId.FIRST;
        routes.onAdvertised(MemberId.of(2), "127.0.0.1:1", "");
        routes.learn(book -> {
            book.join(group);
            book.setRemoved(group, Set.of(MemberId.of(2)));
            book.setMembership(group, new TreeMap<>(Map.of(MemberId.of(3), "127.0.0.1:1")));
        });

        routes.leave(group);

        assertThat(counters.statistics().peers()).containsOnlyKeys(MemberId.of(3));
    }

    private MemberRoutes routes(@Nullable PeerTls tls, @Nullable SecretProofs secret) {
        var self = new Identity(1, MemberId.of(1));
        var context =
                new ConnectionContext(
                        new Handshake(self, () -> "", () -> "", () -> "", secret),
                        new TcpProtocol(),
                        new SocketSettings(
                                eventLoop,
                                SocketFamily.TCP,
                                TransportLimits.DEFAULT,
                                TransportTiming.DEFAULT,
                                tls),
                        counters,
                        new FlushScheduler(eventLoop.loop()),
                        address -> List.of(),
                        new PlaintextPeers());
        return new MemberRoutes(
                context, new Receivers(), RateLimitedLog.everyMinute(NOPLogger.NOP_LOGGER));
    }
}

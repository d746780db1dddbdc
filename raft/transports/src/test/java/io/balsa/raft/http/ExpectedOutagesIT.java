package io.balsa.raft.http;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.raft.model.MemberId;
import io.balsa.raft.net.TransportOptions;
import io.balsa.raft.net.socket.SocketTransport;
import io.balsa.raft.peer.Identity;
import io.balsa.raft.peer.PeerAddress;

import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

import java.io.IOException;
import java.util.Map;

/// Checks that each protocol tells a process that is starting from one that rejects the caller.
class ExpectedOutagesIT {
    @RegisterExtension final CapturedLog log = new CapturedLog(SocketTransport.class);

    @ParameterizedTest
    @EnumSource
    void waitsForAProcessThatHasNotJoinedAndWarnsAboutAnotherCluster(TransportKind kind)
            throws IOException {
        var options = TransportOptions.DEFAULT;
        try (var joining = kind.open(Identity.NONE, Map.of(), options);
                var foreign = kind.open(new Identity(2, MemberId.of(3)), Map.of(), options);
                var _ =
                        kind.open(
                                new Identity(1, MemberId.of(1)),
                                Map.of(
                                        MemberId.of(2),
                                        addressOf(joining),
                                        MemberId.of(3),
                                        addressOf(foreign)),
                                options)) {
            log.await("waiting for member 2", "has not joined");
            log.await("member 3", "is unreachable");
            assertThat(log.with("waiting for member 3")).isEmpty();
        }
    }

    private static PeerAddress addressOf(SocketTransport transport) {
        return new PeerAddress("127.0.0.1", transport.port());
    }
}

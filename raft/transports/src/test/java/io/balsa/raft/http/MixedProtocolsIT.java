package io.balsa.raft.http;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.raft.model.MemberId;
import io.balsa.raft.net.TransportOptions;
import io.balsa.raft.net.socket.SocketTransport;
import io.balsa.raft.peer.Identity;
import io.balsa.raft.peer.PeerAddress;

import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.io.IOException;
import java.util.Map;

/// Checks that members with different protocols notice it, and that both sides log the name of the
/// setting.
@Timeout(120)
class MixedProtocolsIT {
    private static final MemberId ONE = MemberId.of(1);
    private static final MemberId TWO = MemberId.of(2);
    private static final String REMEDY = "give all members the same raft.transport";

    @RegisterExtension private final CapturedLog lines = new CapturedLog(SocketTransport.class);

    @ParameterizedTest
    @CsvSource({
        "GRPC, HTTP, HTTP/2",
        "GRPC, TCP, HTTP/2",
        "HTTP, GRPC, HTTP/1.1",
        "HTTP, TCP, HTTP/1.1",
        "TCP, GRPC, frames over TCP",
        "TCP, HTTP, frames over TCP"
    })
    void bothLogTheMismatch(TransportKind dialling, TransportKind listening, String heard)
            throws IOException {
        try (var two = open(listening, TWO, Map.of());
                var _ = open(dialling, ONE, Map.of(TWO, at(two)))) {
            lines.await("member 2 at", "is unreachable", REMEDY);
            lines.await("closed a connection to the peer port", "it speaks " + heard, REMEDY);

            assertThat(lines.with("waiting for member", REMEDY))
                    .as("a mismatch that is taken for a member that has not started yet")
                    .isEmpty();
        }
    }

    private static PeerAddress at(SocketTransport transport) {
        return new PeerAddress("127.0.0.1", transport.port());
    }

    private static SocketTransport open(
            TransportKind carrier, MemberId member, Map<MemberId, PeerAddress> others)
            throws IOException {
        return carrier.open(new Identity(1, member), others, TransportOptions.DEFAULT);
    }
}

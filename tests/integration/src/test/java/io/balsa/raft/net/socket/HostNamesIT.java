package io.balsa.raft.net.socket;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import static java.util.concurrent.CompletableFuture.completedFuture;

import com.google.protobuf.ByteString;

import io.balsa.raft.model.MemberId;
import io.balsa.raft.net.TransportOptions;
import io.balsa.raft.net.tcp.TcpProtocol;
import io.balsa.raft.peer.Identity;
import io.balsa.raft.peer.PeerAddress;
import io.balsa.raft.peer.PeerListener;

import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.io.IOException;
import java.net.InetAddress;
import java.util.Map;
import java.util.stream.Stream;

/// Requests to a host name with several addresses. The member listens on 127.0.0.1 only.
@Timeout(120)
class HostNamesIT {
    private static final PeerAddress LOOPBACK = PeerAddress.parse("127.0.0.1:0");
    private static final ByteString REQUEST = ByteString.copyFromUtf8("ab");

    @AutoClose private final SocketTransport member;
    private final PeerAddress name;

    HostNamesIT() throws IOException {
        var identity = new Identity(1, MemberId.of(1));
        member =
                SocketTransport.open(
                        new TcpProtocol(), identity, LOOPBACK, Map.of(), TransportOptions.DEFAULT);
        member.serve((request, _) -> completedFuture(request));
        name = new PeerAddress("members.example.com", member.port());
    }

    @Test
    void aCallTriesEachAddress() {
        try (var client = resolvingTo("::1 127.0.0.2 127.0.0.1")) {
            assertThat(client.call(name, REQUEST).join()).isEqualTo(REQUEST);
        }
    }

    @Test
    void aCallFailsOnceAllAddressesHave() {
        try (var client = resolvingTo("::1 127.0.0.2")) {
            assertThatThrownBy(client.call(name, REQUEST)::join)
                    .hasCauseInstanceOf(IOException.class);
        }
    }

    /// An address that does not respond prevents a founding, so it must count unless it can be the
    /// other address of a process that did.
    @ParameterizedTest
    @CsvSource({
        "::1 127.0.0.1, 0",
        "127.0.0.1 ::1, 0",
        "127.0.0.1 127.0.0.2, 1",
        "127.0.0.1 ::1 ::2, 2",
        "::1 127.0.0.1 127.0.0.2, 2"
    })
    void aSurveyLeavesOutOnlyTheFailuresOfASpareFamily(String addresses, int failures) {
        try (var client = resolvingTo(addresses)) {
            var calls = client.callEach(name, REQUEST).join();

            assertThat(calls.remove("127.0.0.1:" + name.port())).isCompletedWithValue(REQUEST);
            assertThat(calls.values())
                    .hasSize(failures)
                    .allSatisfy(call -> assertThat(call).isCompletedExceptionally());
        }
    }

    private static SocketClient resolvingTo(String addresses) {
        return new SocketClient(
                new TcpProtocol(),
                new PeerListener(LOOPBACK, false, false),
                TransportOptions.DEFAULT,
                _ -> Stream.of(addresses.split(" ")).map(InetAddress::ofLiteral).toList());
    }
}

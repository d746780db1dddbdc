package io.balsa.raft.transport.socket;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.raft.transport.PeerAddress;
import io.balsa.raft.transport.protocol.SocketFamily;
import io.balsa.raft.transport.socket.AddressBook.PossibleAddresses;

import org.junit.jupiter.api.Test;

import java.net.InetAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;

class DialerTest {
    private final Map<String, List<String>> zone = new ConcurrentHashMap<>();
    private final Dialer dialer =
            new Dialer(
                    PossibleAddresses.of(new PeerAddress("old", 1), new PeerAddress("new", 1)),
                    SocketFamily.TCP,
                    host ->
                            zone.getOrDefault(host, List.of()).stream()
                                    .map(InetAddress::ofLiteral)
                                    .toList(),
                    Runnable::run);

    @Test
    void triesEveryAddressOfEveryNameAndResolvesAgainInEachRound() {
        zone.put("new", List.of("10.0.0.2", "10.0.0.3"));
        assertThat(round())
                .containsExactly("cannot resolve the host name old", "10.0.0.2", "10.0.0.3");

        zone.putAll(Map.of("old", List.of("10.0.0.1"), "new", List.of("10.0.0.4")));
        assertThat(round()).containsExactly("10.0.0.1", "10.0.0.4");
    }

    /// A refused connection counts as a sign that the leader's process has ended.
    @Test
    void beginsARoundWithTheAddressThatLastWorked() {
        zone.putAll(Map.of("old", List.of("10.0.0.1"), "new", List.of("10.0.0.2", "10.0.0.3")));
        assertThat(round()).endsWith("10.0.0.3");

        dialer.onConnected();

        assertThat(round()).containsExactly("10.0.0.3", "10.0.0.2", "10.0.0.1");
    }

    private List<String> round() {
        var attempts = new ArrayList<String>();
        do {
            var next = new CompletableFuture<String>();
            dialer.next(
                    address -> next.complete(address.getHostString()),
                    failure -> next.complete(failure.reason()));
            attempts.add(next.join());
        } while (dialer.hasUntried());
        return attempts;
    }
}

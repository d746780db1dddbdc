package io.balsa.raft.net.socket;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.base.net.SocketFamily;
import io.balsa.raft.net.TransportOptions.TransportLimits;
import io.balsa.raft.net.TransportOptions.TransportTiming;
import io.balsa.raft.net.protocol.SocketSettings;
import io.balsa.raft.net.protocol.SocketSettings.SocketEventLoop;
import io.balsa.raft.net.socket.AddressBook.PossibleAddresses;
import io.balsa.raft.peer.PeerAddress;
import io.balsa.raft.peer.PeerListener;

import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

import java.net.InetAddress;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;

class DialerTest {
    private final Map<String, List<String>> zone = new ConcurrentHashMap<>();
    private final Map<String, List<PeerListener>> listeners = new HashMap<>();
    @AutoClose private final SocketEventLoop eventLoop = SocketEventLoop.open("test");
    private final Dialer dialer =
            new Dialer(
                    PossibleAddresses.of(new PeerAddress("old", 1), new PeerAddress("new", 1)),
                    address -> listeners.getOrDefault(address.host(), List.of()),
                    new SocketSettings(
                            eventLoop,
                            SocketFamily.TCP,
                            TransportLimits.DEFAULT,
                            TransportTiming.DEFAULT,
                            null),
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

    @Test
    void triesTheOtherListenersOfANameOnce() {
        zone.putAll(Map.of("old", List.of("10.0.0.1"), "other", List.of("10.0.0.5")));
        zone.put("new", List.of("10.0.0.2"));
        listeners.put(
                "old",
                List.of(
                        new PeerListener(new PeerAddress("other", 1), false, false),
                        new PeerListener(new PeerAddress("old", 1), false, true),
                        new PeerListener(new PeerAddress("socket", 1), true, false)));

        assertThat(round()).containsExactly("10.0.0.1", "10.0.0.5", "10.0.0.2");
    }

    private List<String> round() {
        var attempts = new ArrayList<String>();
        do {
            var next = new CompletableFuture<String>();
            dialer.next(
                    (address, sockets) -> next.complete(address.getHostString()),
                    failure -> next.complete(failure.reason()));
            attempts.add(next.join());
        } while (dialer.hasUntried());
        return attempts;
    }
}

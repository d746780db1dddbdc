package io.balsa.benchmarks.transport;

import io.balsa.benchmarks.transport.RoundTrips.Load;
import io.balsa.raft.model.MemberId;
import io.balsa.raft.transport.PeerAddress;
import io.balsa.raft.transport.socket.SocketTransport;

import java.util.List;
import java.util.Map;

/// Measures messages between two members over loopback in this process, for each protocol.
public final class TransportComparison {
    private static final long SECONDS_DEFAULT = 4;

    private static final List<Load> LOADS =
            List.of(
                    new Load(16, 1, 1),
                    new Load(300, 1, 1),
                    new Load(16, 1, 256),
                    new Load(300, 1, 256),
                    new Load(16, 64, 16),
                    new Load(300, 64, 16),
                    new Load(300, 1_000, 4));

    private TransportComparison() {}

    /// The optional argument is the number of seconds to warm up and to measure each load.
    public static void main(String[] arguments) throws Exception {
        var seconds = arguments.length == 0 ? SECONDS_DEFAULT : Long.parseLong(arguments[0]);
        System.out.println(
                "transport | payload | entries/message | in flight | messages/s |"
                        + " p50 µs | p99 µs | CPU/message µs | B/message | messages/frame");
        for (var load : LOADS) {
            for (var transportKind : TransportKind.values()) {
                measure(transportKind, load, seconds);
            }
        }
    }

    private static void measure(TransportKind transportKind, Load load, long seconds)
            throws Exception {
        try (var one = transportKind.open(MemberId.of(1));
                var two = transportKind.open(MemberId.of(2))) {
            var addresses = Map.of(MemberId.of(1), address(one), MemberId.of(2), address(two));
            one.updateAddresses(addresses);
            two.updateAddresses(addresses);
            var results = new RoundTrips(load, one, two).run(seconds);
            var sent = one.statistics().sent();
            System.out.printf(
                    "%s | %d | %d | %d | %s | %.1f%n",
                    transportKind,
                    load.payloadBytes(),
                    load.entriesPerMessage(),
                    load.inFlight(),
                    results,
                    (double) sent.messages() / sent.frames());
        }
    }

    private static PeerAddress address(SocketTransport transport) {
        return new PeerAddress("127.0.0.1", transport.port());
    }
}

package io.balsa.benchmarks.group.bare;

import io.balsa.benchmarks.group.contender.Contender;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.StandardSocketOptions;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.file.Path;
import java.util.ArrayList;

/// An upper bound for any Raft implementation. One writer sends batches of commands to two
/// followers over loopback, all three make them durable, and a command is applied and acknowledged
/// once two have it. It has none of Raft's safety: no terms, elections, recovery or flow control,
/// and followers apply commands before they are committed.
///
/// @param withLog whether commands go to Balsa's log; otherwise they go to a circular file without
///   checksums, which could not be recovered
public record BarePipeline(boolean withLog) implements Contender {
    @Override
    public String name() {
        return withLog ? "bare-log" : "bare";
    }

    @Override
    public String setUp() {
        return "ceiling without Raft: blocking sockets, "
                + (withLog
                        ? "the segmented log with its checksums"
                        : "O_DSYNC to a preallocated file, no checksums")
                + ", followers apply immediately, hash map";
    }

    @Override
    public Group start(Path directory) throws IOException {
        var sockets = new ArrayList<SocketChannel>();
        for (var number = 2; number <= 3; number++) {
            try (var listening = ServerSocketChannel.open()) {
                listening.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
                sockets.add(open(SocketChannel.open(listening.getLocalAddress())));
                var accepted = open(listening.accept());
                new BareFollower(accepted, journal(directory, number)).start();
            }
        }
        return new BareLeader(sockets, journal(directory, 1)).start();
    }

    private Journal journal(Path directory, int number) throws IOException {
        return withLog
                ? new SegmentedJournal(directory, number)
                : new PreallocatedJournal(directory, number);
    }

    private static SocketChannel open(SocketChannel socket) throws IOException {
        return socket.setOption(StandardSocketOptions.TCP_NODELAY, true);
    }
}

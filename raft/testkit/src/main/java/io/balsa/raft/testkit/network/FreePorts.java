package io.balsa.raft.testkit.network;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.BindException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/// Free ports on loopback, for members that must know each other's port before they start. If you
/// can, bind port 0 instead.
///
/// The ports are below the ephemeral range, so the system does not assign them before the member
/// starts. Each process reserves its own range while it runs, because builds run the tests of
/// several modules in parallel.
public final class FreePorts {
    private static final int FIRST = 20_000;
    private static final int BEYOND = 32_000;

    /// The number of ports of a process. It binds the first one to reserve the range.
    private static final int OWN = 400;

    private static @Nullable ServerSocket held;
    private static int lastTried;

    private FreePorts() {}

    /// A free port.
    ///
    /// @throws UncheckedIOException if there is none
    public static int one() {
        return choose(1).getFirst();
    }

    /// The addresses of `count` members as text, beginning with `1=127.0.0.1:`.
    ///
    /// @throws UncheckedIOException if there are not enough free ports
    public static String members(int count) {
        var ports = choose(count);
        return IntStream.rangeClosed(1, count)
                .mapToObj(id -> id + "=127.0.0.1:" + ports.get(id - 1))
                .collect(Collectors.joining(","));
    }

    /// `count` distinct free ports. Ports that were chosen before come last, because a member that
    /// is briefly down needs its own again.
    ///
    /// @throws UncheckedIOException if there are not enough
    public static synchronized List<Integer> choose(int count) {
        try {
            if (held == null) {
                held = holdFirstPort();
            }
            var ports = new ArrayList<Integer>();
            for (var tried = 1; tried < OWN && ports.size() < count; tried++) {
                lastTried = lastTried % (OWN - 1) + 1;
                var port = held.getLocalPort() + lastTried;
                if (isFree(port)) {
                    ports.add(port);
                }
            }
            if (ports.size() < count) {
                throw new BindException("fewer than " + count + " ports of this process are free");
            }
            return ports;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static ServerSocket holdFirstPort() throws IOException {
        for (var port = FIRST; port < BEYOND; port += OWN) {
            try {
                return listen(port);
            } catch (BindException taken) {
                // The range belongs to another process.
            }
        }
        throw new BindException("other processes hold every port " + FIRST + " + n * " + OWN);
    }

    private static boolean isFree(int port) throws IOException {
        try (var unused = listen(port)) {
            return true;
        } catch (BindException taken) {
            return false;
        }
    }

    private static ServerSocket listen(int port) throws IOException {
        return new ServerSocket(port, 1, InetAddress.getLoopbackAddress());
    }
}

package io.balsa.client;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.concurrent.atomic.AtomicInteger;

/// A port that accepts connections and closes them at once.
final class ClosingPort implements AutoCloseable {
    /// gRPC's own reconnect backoff for this many connections adds up to more than 10 minutes.
    private static final int CONNECTIONS = 20;

    private final ServerSocket socket = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
    private final AtomicInteger connections = new AtomicInteger();

    ClosingPort() throws IOException {
        Thread.ofVirtual().start(this::acceptAndClose);
    }

    private void acceptAndClose() {
        try {
            while (true) {
                socket.accept().close();
                connections.incrementAndGet();
            }
        } catch (IOException _) {
            // The test has finished.
        }
    }

    String endpoint() {
        return "127.0.0.1:" + socket.getLocalPort();
    }

    /// Repeats `attempt` until there were many new connections.
    void awaitConnections(Runnable attempt) {
        var enough = connections.get() + CONNECTIONS;
        LiveCluster.await(() -> {
            attempt.run();
            return connections.get() >= enough;
        });
    }

    @Override
    public void close() throws IOException {
        socket.close();
    }
}

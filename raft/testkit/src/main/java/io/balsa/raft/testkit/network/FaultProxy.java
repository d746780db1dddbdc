package io.balsa.raft.testkit.network;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;

/// A proxy between two members that simulates network faults: it cuts connections, stalls them, and
/// corrupts data.
public final class FaultProxy implements AutoCloseable {
    private static final int CHUNK_BYTES = 16 << 10;

    private final ServerSocket listening;
    private final Set<Socket> open = ConcurrentHashMap.newKeySet();
    private final CountDownLatch end = new CountDownLatch(1);
    private final AtomicInteger stalls = new AtomicInteger();
    private volatile int targetPort;
    private volatile boolean isCut;
    private volatile long stallBytes = Long.MAX_VALUE;
    private volatile long corruptAtBytes = Long.MAX_VALUE;
    private volatile boolean dropsResponses;

    /// A proxy on a free port, without a target.
    public FaultProxy() {
        try {
            listening = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        Thread.startVirtualThread(this::accept);
    }

    /// The proxy's port on loopback.
    public int port() {
        return listening.getLocalPort();
    }

    /// Forwards connections to this port. Before the first call, they are refused.
    public void forwardTo(int port) {
        targetPort = port;
    }

    /// Closes all connections, and new ones at once, until [#heal].
    public void cut() {
        isCut = true;
        open.forEach(FaultProxy::close);
    }

    /// Undoes [#cut] and [#stallAfter].
    public void heal() {
        isCut = false;
        stallBytes = Long.MAX_VALUE;
    }

    /// After this many bytes to the target, a connection stays open but carries nothing more in
    /// either direction.
    public void stallAfter(long bytes) {
        stallBytes = bytes;
    }

    /// How many times a connection has stalled in one direction.
    public int stalls() {
        return stalls.get();
    }

    /// Flips one bit after this many bytes to the target; only once.
    public void corruptAfter(long bytes) {
        corruptAtBytes = bytes;
    }

    /// From now on, drops everything that the target sends back.
    public void dropResponses() {
        dropsResponses = true;
    }

    private void accept() {
        try {
            while (true) {
                var caller = listening.accept();
                Thread.startVirtualThread(() -> connect(caller));
            }
        } catch (IOException ignored) {
            // The proxy was closed.
        }
    }

    private void connect(Socket caller) {
        try (caller;
                var target = new Socket()) {
            open.add(caller);
            open.add(target);
            if (isCut || targetPort == 0) {
                return;
            }
            target.connect(new InetSocketAddress(InetAddress.getLoopbackAddress(), targetPort));
            caller.setTcpNoDelay(true);
            target.setTcpNoDelay(true);
            var route = new Route(caller.getInputStream(), target.getOutputStream());
            Thread.startVirtualThread(() -> back(target, caller, route));
            route.carry();
        } catch (IOException | InterruptedException ignored) {
            // The connection was closed by the proxy or by one of its ends.
        } finally {
            open.remove(caller);
        }
    }

    private void back(Socket target, Socket caller, Route forth) {
        try (target;
                caller) {
            var chunk = new byte[CHUNK_BYTES];
            var in = target.getInputStream();
            for (int read = in.read(chunk); read >= 0; read = in.read(chunk)) {
                forth.stallIfDue();
                if (!dropsResponses) {
                    caller.getOutputStream().write(chunk, 0, read);
                }
            }
        } catch (IOException | InterruptedException ignored) {
            // The connection was closed by the proxy or by one of its ends.
        } finally {
            open.remove(target);
        }
    }

    /// One connection, from the caller to the target.
    private final class Route {
        private final InputStream in;
        private final OutputStream out;
        private final AtomicLong carried = new AtomicLong();

        Route(InputStream in, OutputStream out) {
            this.in = in;
            this.out = out;
        }

        void carry() throws IOException, InterruptedException {
            var chunk = new byte[CHUNK_BYTES];
            for (int read = in.read(chunk); read >= 0; read = in.read(chunk)) {
                stallIfDue();
                if (carried.get() + read > corruptAtBytes) {
                    chunk[(int) Math.max(0, corruptAtBytes - carried.get())] ^= 0x10;
                    corruptAtBytes = Long.MAX_VALUE;
                }
                out.write(chunk, 0, read);
                carried.addAndGet(read);
            }
        }

        void stallIfDue() throws InterruptedException {
            if (carried.get() > stallBytes) {
                stalls.incrementAndGet();
                end.await();
            }
        }
    }

    private static void close(Socket socket) {
        try {
            socket.close();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public void close() throws IOException {
        end.countDown();
        listening.close();
        open.forEach(FaultProxy::close);
    }
}

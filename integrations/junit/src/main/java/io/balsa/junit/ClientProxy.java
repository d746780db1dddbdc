package io.balsa.junit;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/// Stands between a member and its clients. It keeps its port when the member restarts, and cuts or
/// stalls connections on demand.
final class ClientProxy implements AutoCloseable {
    private static final int CHUNK_BYTES = 16 << 10;

    /// What happens to connections.
    enum Mode {
        FORWARD,
        /// They stay open, but their data is dropped.
        STALL,
        /// They are closed.
        CUT
    }

    private final ServerSocket listening;
    private final Set<Socket> open = ConcurrentHashMap.newKeySet();
    private volatile int targetPort;
    private volatile Mode mode = Mode.FORWARD;

    private ClientProxy(ServerSocket listening) {
        this.listening = listening;
    }

    static ClientProxy start() throws IOException {
        var proxy = new ClientProxy(new ServerSocket(0, 0, InetAddress.getLoopbackAddress()));
        Daemons.start("proxy", proxy::accept);
        return proxy;
    }

    int port() {
        return listening.getLocalPort();
    }

    void forwardTo(int port) {
        targetPort = port;
    }

    /// Every mode but [Mode#STALL] closes the open connections, which may have lost data.
    void set(Mode next) {
        if (next != Mode.STALL) {
            mode = Mode.CUT;
            open.forEach(this::disconnect);
        }
        mode = next;
    }

    private void accept() {
        try {
            while (true) {
                var client = listening.accept();
                Daemons.start("proxy", () -> connect(client));
            }
        } catch (IOException closed) {
            // The proxy was closed.
        }
    }

    private void connect(Socket client) {
        open.add(client);
        try (var member = new Socket()) {
            if (mode != Mode.CUT) {
                member.connect(new InetSocketAddress(listening.getInetAddress(), targetPort));
                Daemons.start("proxy", () -> forward(member, client));
                forward(client, member);
            }
        } catch (IOException refused) {
            // The member is stopped.
        } finally {
            disconnect(client);
        }
    }

    private void forward(Socket from, Socket to) {
        try {
            to.setTcpNoDelay(true);
            var chunk = new byte[CHUNK_BYTES];
            var input = from.getInputStream();
            for (var read = input.read(chunk); read >= 0; read = input.read(chunk)) {
                if (mode == Mode.FORWARD) {
                    to.getOutputStream().write(chunk, 0, read);
                }
            }
        } catch (IOException closed) {
            // By the proxy, or by one of the two ends.
        } finally {
            disconnect(to);
        }
    }

    private void disconnect(Socket socket) {
        open.remove(socket);
        try {
            socket.close();
        } catch (IOException alreadyBroken) {
            // The socket is closed anyway.
        }
    }

    @Override
    public void close() throws IOException {
        listening.close();
        set(Mode.CUT);
    }
}

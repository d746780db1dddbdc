package io.balsa.scenarios.overload;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.util.concurrent.TimeUnit.MILLISECONDS;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;

import io.balsa.scenarios.MemberProcess;
import io.balsa.wire.etcd.ElectionGrpc;
import io.balsa.wire.etcd.KVGrpc;
import io.balsa.wire.etcd.LeaderRequest;
import io.balsa.wire.etcd.LeaseGrpc;
import io.balsa.wire.etcd.LeaseKeepAliveRequest;
import io.balsa.wire.etcd.LockGrpc;
import io.balsa.wire.etcd.LockRequest;
import io.balsa.wire.etcd.RangeRequest;
import io.balsa.wire.etcd.WatchCreateRequest;
import io.balsa.wire.etcd.WatchGrpc;
import io.balsa.wire.etcd.WatchRequest;
import io.grpc.MethodDescriptor;

import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.time.Duration;
import java.util.Collections;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;

/// Runs one [MemoryAttack] against a member for a fixed time, and counts the outcomes: an HTTP
/// status, [#SENT], [#DISCONNECTED] or [#PENDING].
final class HostileClients {
    /// All gRPC calls were sent, and their connection was held until the end.
    static final String SENT = "sent";

    static final String DISCONNECTED = "disconnected";
    static final String PENDING = "pending";

    private static final int BODY_BYTES = 2 << 20;
    private static final int CALLS_PER_CLIENT = 20;
    private static final int STREAMS_PER_CONNECTION = 1_000;
    private static final int RESPONSE_TIMEOUT_MILLIS = 30_000;
    private static final ByteString ZERO = ByteString.copyFrom(new byte[1]);

    private final InetSocketAddress address;
    private final long deadlineNanos;

    private HostileClients(MemberProcess member, Duration duration) {
        address = new InetSocketAddress(InetAddress.getLoopbackAddress(), member.clientPort());
        deadlineNanos = System.nanoTime() + duration.toNanos();
    }

    /// Returns the number of connections by outcome.
    static Map<String, Integer> run(
            MemberProcess member, MemoryAttack attack, int clients, Duration duration)
            throws InterruptedException, ExecutionException {
        var run = new HostileClients(member, duration);
        var connections = attack == MemoryAttack.UNREAD_RANGES ? 1 : clients;
        Callable<String> client =
                () -> {
                    try {
                        return run.attack(attack, clients);
                    } catch (IOException _) {
                        return DISCONNECTED;
                    }
                };
        var outcomes = new TreeMap<String, Integer>();
        try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
            for (var outcome : threads.invokeAll(Collections.nCopies(connections, client))) {
                outcomes.merge(outcome.get(), 1, Integer::sum);
            }
        }
        return outcomes;
    }

    private String attack(MemoryAttack attack, int clients)
            throws IOException, InterruptedException {
        return switch (attack) {
            case UNFINISHED_BODIES -> leaveBodyUnfinished();
            case MANY_FIELDS -> sendManyFields();
            case UNREAD_RESPONSES -> leaveResponseUnread();
            case UNREAD_RANGES -> leaveRangesUnread(clients * CALLS_PER_CLIENT);
            case UNFINISHED_CALLS -> leaveCallsUnfinished();
            case WAITING_LOCKS ->
                    holdStreams(
                            LockGrpc.getLockMethod(),
                            1,
                            LockRequest.newBuilder().setName(bytes("x".repeat(1_000))));
            case UNREAD_WATCHES -> holdStreams(WatchGrpc.getWatchMethod(), 1, watchAll());
            case UNREAD_LEADERS ->
                    holdStreams(
                            ElectionGrpc.getObserveMethod(),
                            1,
                            LeaderRequest.newBuilder().setName(bytes("leader")));
            case UNREAD_RENEWALS ->
                    holdStreams(
                            LeaseGrpc.getLeaseKeepAliveMethod(),
                            1_000,
                            LeaseKeepAliveRequest.newBuilder().setID(99));
            case UNREAD_VALUES ->
                    holdStreams(
                            KVGrpc.getRangeMethod(),
                            1,
                            RangeRequest.newBuilder().setKey(bytes("small")));
        };
    }

    private String leaveBodyUnfinished() throws IOException {
        try (var socket = connect()) {
            try {
                socket.getOutputStream().write(postHeader("/kv/unfinished", BODY_BYTES));
                var chunk = new byte[64 << 10];
                for (var left = BODY_BYTES - 1; left > 0; left -= chunk.length) {
                    socket.getOutputStream().write(chunk, 0, Math.min(left, chunk.length));
                }
            } catch (IOException _) {
                // Rejected already. The response may still be readable.
            }
            return readStatus(socket, Math.max(1, remainingMillis()));
        }
    }

    /// Returns the outcome of the last request.
    private String sendManyFields() {
        var json = new StringBuilder("{\"key\":\"a\",\"value\":\"b\"");
        for (var i = 0; json.length() < 2_000_000; i++) {
            json.append(",\"").append(i).append("\":1");
        }
        var body = json.append('}').toString().getBytes(ISO_8859_1);
        String outcome;
        do {
            try (var socket = connect()) {
                socket.getOutputStream().write(postHeader("/kv/write", body.length));
                socket.getOutputStream().write(body);
                outcome = readStatus(socket, RESPONSE_TIMEOUT_MILLIS);
            } catch (IOException _) {
                outcome = DISCONNECTED;
            }
        } while (remainingMillis() > 0);
        return outcome;
    }

    private String leaveResponseUnread() throws IOException, InterruptedException {
        try (var socket = new Socket()) {
            socket.setReceiveBufferSize(4_096);
            socket.connect(address);
            socket.getOutputStream()
                    .write("GET /kv/large HTTP/1.1\r\nHost: x\r\n\r\n".getBytes(ISO_8859_1));
            var status = readStatus(socket, Math.max(1, remainingMillis()));
            MILLISECONDS.sleep(remainingMillis());
            return status;
        }
    }

    private String leaveRangesUnread(int calls) throws IOException, InterruptedException {
        var all = RawGrpc.encode(RangeRequest.newBuilder().setKey(ZERO).setRangeEnd(ZERO).build());
        try (var socket = connect()) {
            var grpc = new RawGrpc(socket);
            for (var call = 0; call < calls; call++) {
                grpc.startCall(KVGrpc.getRangeMethod());
                grpc.send(all, true);
                grpc.flush();
            }
            return holdUntilDeadline();
        }
    }

    private String leaveCallsUnfinished() throws IOException, InterruptedException {
        var first = new byte[16_000];
        first[2] = (BODY_BYTES >> 16) - 1; // The length prefix announces almost 2 MiB.
        try (var socket = connect()) {
            Thread.ofVirtual().start(() -> drain(socket));
            var grpc = new RawGrpc(socket);
            for (var call = 0; call < CALLS_PER_CLIENT; call++) {
                grpc.startCall(KVGrpc.getPutMethod());
                grpc.send(first, false);
                grpc.send(new byte[16_000], false);
                grpc.send(new byte[16_000], false);
                grpc.flush();
            }
            return holdUntilDeadline();
        }
    }

    /// Opens streams on which the member cannot send anything, each with `count` requests.
    private String holdStreams(MethodDescriptor<?, ?> method, int count, Message.Builder request)
            throws IOException, InterruptedException {
        var data = RawGrpc.encode(request.build());
        try (var socket = connect()) {
            Thread.ofVirtual().start(() -> closeAtDeadline(socket));
            var grpc = new RawGrpc(socket);
            grpc.closeWindow();
            for (var call = 0; call < STREAMS_PER_CONNECTION; call++) {
                grpc.startCall(method);
                for (var i = 0; i < count; i++) {
                    grpc.send(data, count == 1);
                }
            }
            grpc.flush();
            return holdUntilDeadline();
        }
    }

    /// Ends a write that is blocked because the member throttles the connection.
    private void closeAtDeadline(Socket socket) {
        try (socket) {
            holdUntilDeadline();
        } catch (IOException | InterruptedException _) {
            // The attack is over either way.
        }
    }

    private String holdUntilDeadline() throws InterruptedException {
        MILLISECONDS.sleep(remainingMillis());
        return SENT;
    }

    private int remainingMillis() {
        return (int) Duration.ofNanos(deadlineNanos - System.nanoTime()).toMillis();
    }

    private Socket connect() throws IOException {
        return new Socket(address.getAddress(), address.getPort());
    }

    private static String readStatus(Socket socket, int timeoutMillis) throws IOException {
        socket.setSoTimeout(timeoutMillis);
        try {
            var start = new String(socket.getInputStream().readNBytes(12), ISO_8859_1);
            return start.length() < 12 ? DISCONNECTED : start.substring("HTTP/1.1 ".length());
        } catch (SocketTimeoutException _) {
            return PENDING;
        }
    }

    private static void drain(Socket socket) {
        try {
            socket.getInputStream().transferTo(OutputStream.nullOutputStream());
        } catch (IOException _) {
            // The connection is closed.
        }
    }

    private static byte[] postHeader(String path, int bodyBytes) {
        return "POST %s HTTP/1.1\r\nHost: x\r\nContent-Length: %d\r\n\r\n"
                .formatted(path, bodyBytes)
                .getBytes(ISO_8859_1);
    }

    private static WatchRequest.Builder watchAll() {
        var create = WatchCreateRequest.newBuilder().setKey(ZERO).setRangeEnd(ZERO);
        return WatchRequest.newBuilder()
                .setCreateRequest(create.setStartRevision(1).setPrevKv(true));
    }

    private static ByteString bytes(String text) {
        return ByteString.copyFromUtf8(text);
    }
}

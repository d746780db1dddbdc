package io.balsa.scenarios.hostile;

import static io.balsa.scenarios.hostile.AttackRun.call;
import static io.balsa.scenarios.hostile.Rpc.bytes;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.balsa.scenarios.hostile.RawHttp.Request;
import io.balsa.wire.etcd.Compare;
import io.balsa.wire.etcd.KVGrpc;
import io.balsa.wire.etcd.RequestOp;
import io.balsa.wire.etcd.TxnRequest;
import io.balsa.wire.etcd.WatchCreateRequest;
import io.balsa.wire.etcd.WatchCreateRequest.FilterType;
import io.balsa.wire.etcd.WatchGrpc;
import io.balsa.wire.etcd.WatchRequest;
import io.balsa.wire.v1.AdminServiceGrpc;
import io.grpc.ManagedChannel;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.Socket;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// Attacks that try to take CPU time, memory or slots from other users. A member may serve or
/// reject them: only the honest user decides whether they succeeded.
final class Floods {
    private static final int SILENT_CONNECTIONS = 5;
    private static final int SILENT_STREAMS_PER_CONNECTION = 4_096;
    private static final int TRANSACTIONS = 1_000;
    private static final int COMPARES = 128;
    private static final int WATCHES = 30_000;
    private static final int WATCHED_KEYS = 128;
    private static final int UNKNOWN_BYTES = 2_000_000;
    private static final int UNREAD_RESPONSES = 600;

    /// Above the field numbers of all messages, and those that protobuf reserves.
    private static final int FIRST_UNKNOWN_FIELD = 20_000;

    private static final Duration SHORT_PAUSE = Duration.ofMillis(200);
    private static final Duration LONG_PAUSE = Duration.ofSeconds(1);

    private Floods() {}

    /// Watch streams without a login, on which nothing is ever sent.
    static void silentStreams(AttackRun run) {
        run.rotate(member -> {
            var channels =
                    Stream.generate(() -> run.connect(member)).limit(SILENT_CONNECTIONS).toList();
            for (var channel : channels) {
                for (var i = 0; i < SILENT_STREAMS_PER_CONNECTION; i++) {
                    run.stream(channel, WatchGrpc.getWatchMethod(), List.of());
                }
            }
            run.hold();
            channels.forEach(ManagedChannel::shutdownNow);
        });
    }

    /// The worst case of a naive substring search.
    static void search(AttackRun run) {
        var text = "a".repeat(Dataset.LARGE_VALUE_BYTES / 2) + "b";
        var body =
                "{\"prefix\":\"%s\",\"text\":\"%s\",\"values\":true}"
                        .formatted(base64(Dataset.HOSTILE_PREFIX), base64(text));
        var request = new Request("POST /storage/search", run.token(User.HOSTILE), body).encode();
        run.repeat(run.members(), SHORT_PAUSE, member -> run.http(member).call(request));
    }

    /// Small transactions that are found to be too expensive only after most of the work is done.
    static void rangeCompares(AttackRun run) {
        var compare =
                Compare.newBuilder()
                        .setKey(bytes(Dataset.COMPARED_PREFIX))
                        .setRangeEnd(Rpc.prefixEnd(Dataset.COMPARED_PREFIX))
                        .setResult(Compare.CompareResult.GREATER)
                        .setVersion(0);
        var put = Dataset.put(Dataset.HOSTILE_PREFIX + "txn", "v");
        var txn = TxnRequest.newBuilder().addSuccess(RequestOp.newBuilder().setRequestPut(put));
        IntStream.range(0, COMPARES).forEach(_ -> txn.addCompare(compare));
        var request = txn.build().toByteArray();
        var channels = run.connectToAll(run.token(User.HOSTILE));
        run.repeat(
                TRANSACTIONS,
                LONG_PAUSE,
                member -> call(channels.get(member), KVGrpc.getTxnMethod(), request));
    }

    /// Watches of different ranges that all contain the same keys, and writes to those keys. Half
    /// of the watches filter out puts, so that flow control cannot slow down the work for them.
    static void overlappingWatches(AttackRun run) {
        var prefix = Dataset.HOSTILE_PREFIX + "watched/";
        var streams =
                List.of(watches(prefix, List.of(FilterType.NOPUT)), watches(prefix, List.of()));
        var token = run.token(User.HOSTILE);
        run.rotate(member -> {
            var channel = run.connect(member);
            for (var watches : streams) {
                run.stream(Rpc.withToken(channel, token), WatchGrpc.getWatchMethod(), watches);
            }
            run.hold();
            channel.shutdownNow();
        });
        var txn = TxnRequest.newBuilder();
        for (var i = 0; i < WATCHED_KEYS; i++) {
            txn.addSuccess(
                    RequestOp.newBuilder().setRequestPut(Dataset.put(prefix + "z" + i, "v")));
        }
        var request = txn.build().toByteArray();
        var channels = run.connectToAll(token);
        run.repeat(
                run.members(),
                SHORT_PAUSE,
                member -> call(channels.get(member), KVGrpc.getTxnMethod(), request));
    }

    /// Idempotent writes with a response of 1.2 MB, each in a new session. The 64 MiB that the
    /// store has for the responses of all sessions are full in about four seconds.
    static void largeSessions(AttackRun run) {
        var read = RequestOp.newBuilder().setRequestRange(Dataset.range(Dataset.LARGE_KEY));
        var put = Dataset.put(Dataset.HOSTILE_PREFIX + "session", "v");
        var txn = TxnRequest.newBuilder().addSuccess(RequestOp.newBuilder().setRequestPut(put));
        var request = txn.addSuccess(read).addSuccess(read).build().toByteArray();
        var channels = run.connectToAll(run.token(User.HOSTILE));
        run.repeat(
                run.members(),
                SHORT_PAUSE,
                member -> {
                    var session = Rpc.withOnce(channels.get(member), Rpc.newSession());
                    return call(session, KVGrpc.getTxnMethod(), request);
                });
    }

    /// Reads with 2 MB of unknown fields: JSON at `/v3`, etcd's gRPC API, and `balsa.v1`.
    static void unknownFields(AttackRun run) {
        var key = Dataset.HOSTILE_PREFIX + "absent";
        var json = new StringBuilder("{\"key\":\"" + base64(key) + "\"");
        for (var field = 0; json.length() < UNKNOWN_BYTES; field++) {
            json.append(",\"f").append(field).append("\":0");
        }
        var token = run.token(User.HOSTILE);
        var gateway = new Request("POST /v3/kv/range", token, json + "}").encode();
        var etcd = withUnknownFields(Dataset.range(key).toByteArray());
        var balsa = withUnknownFields(new byte[0]);
        var channels = run.connectToAll(token);
        var clients = run.members();
        run.repeat(clients, LONG_PAUSE, member -> "/v3 " + run.http(member).call(gateway));
        run.repeat(
                clients,
                LONG_PAUSE,
                member -> "etcd " + call(channels.get(member), KVGrpc.getRangeMethod(), etcd));
        run.repeat(
                clients,
                LONG_PAUSE,
                member ->
                        "balsa.v1 "
                                + call(
                                        channels.get(member),
                                        AdminServiceGrpc.getStatusMethod(),
                                        balsa));
    }

    /// Responses of 1 MB that are never read.
    static void unreadState(AttackRun run) {
        var request = new Request("GET /state", run.token(User.READER), "").encode();
        run.rotate(member -> {
            var sockets = new ArrayList<Socket>();
            try {
                for (var i = 0; i < UNREAD_RESPONSES; i++) {
                    run.count(
                            member,
                            target -> {
                                sockets.add(run.http(target).send(request));
                                return "sent";
                            });
                }
                run.hold();
            } finally {
                sockets.forEach(Floods::close);
            }
        });
    }

    private static List<byte[]> watches(String prefix, List<FilterType> filters) {
        var create =
                WatchCreateRequest.newBuilder()
                        .setRangeEnd(Rpc.prefixEnd(prefix))
                        .addAllFilters(filters);
        var watches = new ArrayList<byte[]>();
        for (var i = 0; i < WATCHES / 2; i++) {
            create.setKey(bytes(prefix + i));
            watches.add(WatchRequest.newBuilder().setCreateRequest(create).build().toByteArray());
        }
        return watches;
    }

    private static byte[] withUnknownFields(byte[] message) {
        var bytes = new ByteArrayOutputStream();
        bytes.writeBytes(message);
        for (var field = FIRST_UNKNOWN_FIELD; bytes.size() < UNKNOWN_BYTES; field++) {
            var tag = field << 3; // Wire type 0: a varint.
            for (; tag >= 0x80; tag >>>= 7) {
                bytes.write(tag | 0x80);
            }
            bytes.write(tag);
            bytes.write(0);
        }
        return bytes.toByteArray();
    }

    private static String base64(String text) {
        return Base64.getEncoder().encodeToString(text.getBytes(US_ASCII));
    }

    private static void close(Socket socket) {
        try {
            socket.close();
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }
}

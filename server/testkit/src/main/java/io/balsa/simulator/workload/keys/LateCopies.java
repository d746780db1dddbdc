package io.balsa.simulator.workload.keys;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;

import io.balsa.simulator.cluster.SimulatedApiClient;
import io.balsa.simulator.network.CallObserver;
import io.balsa.simulator.workload.UnaryCall;
import io.balsa.simulator.workload.WorkloadContext;
import io.balsa.wire.etcd.KVGrpc;
import io.balsa.wire.etcd.PutRequest;
import io.balsa.wire.v1.ExecuteRequest;
import io.balsa.wire.v1.IdempotencyKey;
import io.balsa.wire.v1.KVServiceGrpc;
import io.grpc.Metadata;
import io.grpc.Status;

import org.jspecify.annotations.Nullable;

import java.util.HashMap;
import java.util.Map;
import java.util.function.BooleanSupplier;

/// Delivers copies of the Java client's acknowledged puts much later, as if a proxy had held back
/// an attempt. A copy of the request that opened the session usually arrives first, and recreates
/// the session if it was evicted.
final class LateCopies {
    private static final Metadata.Key<byte[]> SESSION =
            Metadata.Key.of("balsa-once-bin", Metadata.BINARY_BYTE_MARSHALLER);

    private static final long DELAY_MILLIS = 1_000;

    private final WorkloadContext context;
    private final String prefix;
    private final BooleanSupplier hasEnded;
    private final SimulatedApiClient proxy;
    private final Map<ByteString, ExecuteRequest> openings = new HashMap<>();

    /// @param prefix of the keys whose puts are copied
    LateCopies(WorkloadContext context, String prefix, BooleanSupplier hasEnded) {
        this.context = context;
        this.prefix = prefix;
        this.hasEnded = hasEnded;
        this.proxy = context.cluster().newClient("proxy");
    }

    @Nullable CallObserver observe(CallObserver.Start call) {
        if (call.client().equals(proxy.toString())) {
            return null;
        }
        var session = call.headers().get(SESSION);
        return new CallObserver() {
            private @Nullable PutRequest put;

            @Override
            public void onRequest(Object request) {
                if (request instanceof ExecuteRequest execute && execute.hasOpenSession()) {
                    openings.put(execute.getIdempotencyKey().getClientId(), execute);
                } else if (request instanceof PutRequest sent
                        && sent.getKey().toStringUtf8().startsWith(prefix)) {
                    put = sent;
                }
            }

            @Override
            public void onClose(Status status) {
                var original = put;
                if (original != null && session != null && status.isOk() && context.oneIn(2)) {
                    proxy.startAfter(
                            context.drawNanos(DELAY_MILLIS), () -> deliver(original, session));
                }
            }
        };
    }

    private void deliver(PutRequest put, byte[] session) {
        if (hasEnded.getAsBoolean()) {
            return;
        }
        var opening = openings.get(parse(session).getClientId());
        if (opening == null || context.oneIn(4)) {
            send(put, session);
        } else {
            context.call(
                    proxy, KVServiceGrpc.getExecuteMethod(), opening, (_, _) -> send(put, session));
        }
    }

    private void send(PutRequest put, byte[] session) {
        var headers = context.asRoot();
        headers.put(SESSION, session);
        new UnaryCall(proxy, context.anyAddress(), headers, UnaryCall.TIMEOUT_NANOS)
                .send(KVGrpc.getPutMethod(), put, (_, status) -> count(status));
    }

    private void count(Status status) {
        if (status.isOk()) {
            context.world().count("idempotent writes: a late copy gets the first response");
        } else if (String.valueOf(status.getDescription()).contains("session is unknown")) {
            context.world().count("idempotent writes: a late copy finds its session evicted");
        }
    }

    private static IdempotencyKey parse(byte[] session) {
        try {
            return IdempotencyKey.parseFrom(session);
        } catch (InvalidProtocolBufferException malformed) {
            throw new IllegalArgumentException(malformed);
        }
    }
}

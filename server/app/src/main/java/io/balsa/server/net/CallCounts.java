package io.balsa.server.net;

import static java.util.Objects.requireNonNull;

import io.balsa.raft.node.metrics.Histogram;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.ServerStreamTracer;
import io.grpc.Status;

import org.jspecify.annotations.Nullable;

import java.util.Collection;
import java.util.EnumMap;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.LongAdder;

/// Counts the gRPC calls of a port, by method and by result.
public final class CallCounts extends ServerStreamTracer.Factory {
    private final Map<String, Method> methods = new ConcurrentHashMap<>();
    private final LongAdder cancelled = new LongAdder();
    private final LongAdder receivedBytes = new LongAdder();
    private final LongAdder sentBytes = new LongAdder();

    /// The calls of one method.
    public static final class Method {
        private final MethodDescriptor<?, ?> descriptor;
        private final LongAdder started = new LongAdder();
        private final Map<Status.Code, LongAdder> ended = new EnumMap<>(Status.Code.class);
        private final Histogram.Recorder times = new Histogram.Recorder();

        private Method(MethodDescriptor<?, ?> descriptor) {
            this.descriptor = descriptor;
            for (var code : Status.Code.values()) {
                ended.put(code, new LongAdder());
            }
        }

        public MethodDescriptor<?, ?> descriptor() {
            return descriptor;
        }

        public long started() {
            return started.sum();
        }

        public long ended(Status.Code code) {
            return requireNonNull(ended.get(code), "every code has a counter").sum();
        }

        /// Latency from a call's headers to its end.
        public Histogram times() {
            return times.histogram();
        }
    }

    @Override
    public ServerStreamTracer newServerStreamTracer(String method, Metadata headers) {
        return new Call();
    }

    /// The methods that were called so far. Calls of unknown methods do not count.
    public Collection<Method> methods() {
        return methods.values();
    }

    /// The number of calls that their clients cancelled.
    public long cancelled() {
        return cancelled.sum();
    }

    /// The wire size of all received messages.
    public long receivedBytes() {
        return receivedBytes.sum();
    }

    /// The wire size of all sent messages.
    public long sentBytes() {
        return sentBytes.sum();
    }

    /// Counts bytes that were sent without gRPC's knowledge.
    void countSent(long bytes) {
        sentBytes.add(bytes);
    }

    private final class Call extends ServerStreamTracer {
        private final long beganNanos = System.nanoTime();
        private volatile @Nullable Method method;

        @Override
        public void serverCallStarted(ServerCallInfo<?, ?> call) {
            var descriptor = call.getMethodDescriptor();
            var known =
                    methods.computeIfAbsent(
                            descriptor.getFullMethodName(), _ -> new Method(descriptor));
            known.started.increment();
            method = known;
        }

        @Override
        public void inboundWireSize(long bytes) {
            receivedBytes.add(bytes);
        }

        @Override
        public void outboundWireSize(long bytes) {
            sentBytes.add(bytes);
        }

        @Override
        public void streamClosed(Status status) {
            if (status.getCode() == Status.Code.CANCELLED) {
                cancelled.increment();
            }
            var known = method;
            if (known != null) {
                requireNonNull(known.ended.get(status.getCode()), "every code has a counter")
                        .increment();
                known.times.record(System.nanoTime() - beganNanos, 1);
            }
        }
    }
}

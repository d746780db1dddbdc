package io.balsa.server.net;

import io.balsa.raft.node.metrics.Histogram;
import io.grpc.BindableService;
import io.grpc.ForwardingServerCall.SimpleForwardingServerCall;
import io.grpc.ForwardingServerCallListener.SimpleForwardingServerCallListener;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.MethodDescriptor.MethodType;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import io.grpc.ServerInterceptors;
import io.grpc.ServerServiceDefinition;
import io.grpc.ServerStreamTracer;
import io.grpc.Status;

import org.jspecify.annotations.Nullable;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Function;

/// Counts the gRPC calls of a member, by method and by result. Thread-safe.
public final class CallCounts extends ServerStreamTracer.Factory {
    private final Map<String, Method> methods = new ConcurrentHashMap<>();
    private final ClientVersions clientVersions = new ClientVersions();
    private final LongAdder cancelled = new LongAdder();
    private final LongAdder receivedBytes = new LongAdder();
    private final LongAdder sentBytes = new LongAdder();

    /// The calls of one method. Most methods and results never occur, and take no memory.
    public static final class Method {
        private final MethodDescriptor<?, ?> descriptor;
        private final MethodType type;
        private final LongAdder started = new LongAdder();
        private final LongAdder streamedRequests = new LongAdder();
        private final LongAdder streamedResponses = new LongAdder();
        private final Map<Status.Code, LongAdder> ended = new ConcurrentHashMap<>();
        private final Map<Boolean, Histogram.Recorder> timesBySuccess = new ConcurrentHashMap<>();

        private Method(MethodDescriptor<?, ?> descriptor) {
            this.descriptor = descriptor;
            this.type = LargeUnaryMethods.type(descriptor);
        }

        public MethodDescriptor<?, ?> descriptor() {
            return descriptor;
        }

        /// Its type as clients know it.
        public MethodType type() {
            return type;
        }

        public long started() {
            return started.sum();
        }

        public long ended(Status.Code code) {
            var count = ended.get(code);
            return count == null ? 0 : count.sum();
        }

        public long messagesReceived() {
            return type.clientSendsOneMessage() ? started() : streamedRequests.sum();
        }

        public long messagesSent() {
            return type.serverSendsOneMessage() ? ended(Status.Code.OK) : streamedResponses.sum();
        }

        /// Latency from a call's headers to its end; empty if there was no such call.
        public Optional<Histogram> times(boolean succeeded) {
            return Optional.ofNullable(timesBySuccess.get(succeeded))
                    .map(Histogram.Recorder::histogram);
        }

        private void onRequest() {
            if (!type.clientSendsOneMessage()) {
                streamedRequests.increment();
            }
        }

        void onResponses(int count) {
            if (!type.serverSendsOneMessage()) {
                streamedResponses.add(count);
            }
        }

        private void onEnd(Status status, long nanos) {
            counter(ended, status.getCode(), _ -> new LongAdder()).increment();
            counter(timesBySuccess, status.isOk(), _ -> new Histogram.Recorder()).record(nanos, 1);
        }
    }

    /// `computeIfAbsent` locks if the key is not the first of its bin.
    private static <K, V> V counter(Map<K, V> counters, K key, Function<K, V> create) {
        var known = counters.get(key);
        return known != null ? known : counters.computeIfAbsent(key, create);
    }

    @Override
    public ServerStreamTracer newServerStreamTracer(String method, Metadata headers) {
        return new Call(headers);
    }

    /// Lists the methods of a service before they are called.
    void declare(ServerServiceDefinition service) {
        service.getMethods().forEach(method -> of(method.getMethodDescriptor()));
    }

    /// Counts the calls of a service that are made within this process, without a tracer.
    public BindableService counting(BindableService service) {
        var definition = service.bindService();
        declare(definition);
        return () -> ServerInterceptors.intercept(definition, new InProcessCalls());
    }

    Method of(MethodDescriptor<?, ?> descriptor) {
        var name = descriptor.getFullMethodName();
        var known = methods.get(name);
        return known != null ? known : methods.computeIfAbsent(name, _ -> new Method(descriptor));
    }

    /// The methods that are served, by name. Calls of unknown methods do not count.
    public List<Method> methods() {
        return methods.values().stream()
                .sorted(Comparator.comparing(method -> method.descriptor.getFullMethodName()))
                .toList();
    }

    /// Empty if the method is not served.
    public Optional<Method> method(MethodDescriptor<?, ?> descriptor) {
        return Optional.ofNullable(methods.get(descriptor.getFullMethodName()));
    }

    public ClientVersions clientVersions() {
        return clientVersions;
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
        private final int clientVersion;
        private volatile @Nullable Method method;

        Call(Metadata headers) {
            this.clientVersion = ClientVersions.of(headers);
        }

        @Override
        public void serverCallStarted(ServerCallInfo<?, ?> call) {
            onStart(call.getMethodDescriptor());
        }

        Method onStart(MethodDescriptor<?, ?> descriptor) {
            var known = of(descriptor);
            known.started.increment();
            clientVersions.count(clientVersion, known.type == MethodType.UNARY);
            method = known;
            return known;
        }

        @Override
        public void inboundMessage(int number) {
            var known = method;
            if (known != null) {
                known.onRequest();
            }
        }

        @Override
        public void outboundMessage(int number) {
            var known = method;
            if (known != null) {
                known.onResponses(1);
            }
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
                known.onEnd(status, System.nanoTime() - beganNanos);
            }
        }
    }

    /// Tells a [Call] what gRPC's transport would.
    private final class InProcessCalls implements ServerInterceptor {
        @Override
        public <Q, A> ServerCall.Listener<Q> interceptCall(
                ServerCall<Q, A> call, Metadata headers, ServerCallHandler<Q, A> next) {
            var counted = new CountedCall<>(call, new Call(headers));
            return new SimpleForwardingServerCallListener<>(next.startCall(counted, headers)) {
                @Override
                public void onMessage(Q message) {
                    counted.method.onRequest();
                    super.onMessage(message);
                }

                @Override
                public void onCancel() {
                    counted.end(Status.CANCELLED);
                    super.onCancel();
                }
            };
        }
    }

    private static final class CountedCall<Q, A> extends SimpleForwardingServerCall<Q, A> {
        private final Call tracer;
        private final Method method;
        private final AtomicBoolean hasEnded = new AtomicBoolean();

        CountedCall(ServerCall<Q, A> call, Call tracer) {
            super(call);
            this.tracer = tracer;
            this.method = tracer.onStart(call.getMethodDescriptor());
        }

        @Override
        public void sendMessage(A message) {
            method.onResponses(1);
            super.sendMessage(message);
        }

        @Override
        public void close(Status status, Metadata trailers) {
            end(status);
            super.close(status, trailers);
        }

        void end(Status status) {
            if (hasEnded.compareAndSet(false, true)) {
                tracer.streamClosed(status);
            }
        }
    }
}

package io.balsa.server.port.grpc;

import io.balsa.base.Histogram;
import io.grpc.BindableService;
import io.grpc.ForwardingServerCall.SimpleForwardingServerCall;
import io.grpc.ForwardingServerCallListener.SimpleForwardingServerCallListener;
import io.grpc.InternalMetadata;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.MethodDescriptor.MethodType;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import io.grpc.ServerInterceptors;
import io.grpc.ServerServiceDefinition;
import io.grpc.Status;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Function;
import java.util.stream.Stream;

/// Counts the gRPC calls of a member, by method and by result. Thread-safe.
public final class CallCounts {
    private final Map<String, Method> methods = new ConcurrentHashMap<>();
    private final ClientVersions clientVersions = new ClientVersions();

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
            this.type = descriptor.getType();
        }

        public MethodDescriptor<?, ?> descriptor() {
            return descriptor;
        }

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

        void onRequest() {
            if (!type.clientSendsOneMessage()) {
                streamedRequests.increment();
            }
        }

        void onResponses(int count) {
            if (!type.serverSendsOneMessage()) {
                streamedResponses.add(count);
            }
        }

        void onEnd(Status status, long nanos) {
            counter(ended, status.getCode(), _ -> new LongAdder()).increment();
            counter(timesBySuccess, status.isOk(), _ -> new Histogram.Recorder()).record(nanos, 1);
        }
    }

    /// `computeIfAbsent` locks if the key is not the first of its bin.
    private static <K, V> V counter(Map<K, V> counters, K key, Function<K, V> create) {
        var known = counters.get(key);
        return known != null ? known : counters.computeIfAbsent(key, create);
    }

    /// Counts a call, and returns the counts of its method.
    Method onStart(MethodDescriptor<?, ?> descriptor, Metadata headers) {
        var method = of(descriptor);
        method.started.increment();
        clientVersions.count(ClientVersions.of(headers), method.type == MethodType.UNARY);
        return method;
    }

    /// Lists the methods of a service before they are called.
    public void declare(ServerServiceDefinition service) {
        service.getMethods().forEach(method -> of(method.getMethodDescriptor()));
    }

    /// Counts the calls of a service that are made within this process.
    public BindableService counting(BindableService service) {
        var definition = service.bindService();
        declare(definition);
        return () -> ServerInterceptors.intercept(definition, new InProcessCalls());
    }

    private Method of(MethodDescriptor<?, ?> descriptor) {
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
        return methods.values().stream()
                .mapToLong(method -> method.ended(Status.Code.CANCELLED))
                .sum();
    }

    /// The wire size of all received messages.
    public long receivedBytes() {
        return receivedBytes.sum();
    }

    /// The wire size of all sent messages.
    public long sentBytes() {
        return sentBytes.sum();
    }

    void onReceived(long bytes) {
        receivedBytes.add(bytes);
    }

    void onSent(long bytes) {
        sentBytes.add(bytes);
    }

    private final class InProcessCalls implements ServerInterceptor {
        @Override
        public <Q, A> ServerCall.Listener<Q> interceptCall(
                ServerCall<Q, A> call, Metadata headers, ServerCallHandler<Q, A> next) {
            var counted = new CountedCall<>(call, onStart(call.getMethodDescriptor(), headers));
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

    /// Like the calls of the client port, it ignores whatever follows its end, which another thread
    /// may bring about at any time.
    private static final class CountedCall<Q, A> extends SimpleForwardingServerCall<Q, A> {
        private final long beganNanos = System.nanoTime();
        private final Method method;
        private final AtomicBoolean hasEnded = new AtomicBoolean();

        CountedCall(ServerCall<Q, A> call, Method method) {
            super(call);
            this.method = method;
        }

        @Override
        public void sendMessage(A message) {
            try {
                method.onResponses(1);
                super.sendMessage(message);
            } catch (IllegalStateException closed) {
                if (!hasEnded.get()) {
                    throw closed;
                }
            }
        }

        @Override
        public void close(Status status, Metadata trailers) {
            if (end(status)) {
                super.close(status, trailers);
            }
        }

        boolean end(Status status) {
            var isFirst = hasEnded.compareAndSet(false, true);
            if (isFirst) {
                method.onEnd(status, System.nanoTime() - beganNanos);
            }
            return isFirst;
        }
    }

    /// Counts calls by the version that etcd's Go client sends in the header `client-api-version`.
    ///
    /// Only 3.0 to 3.9 are told apart, so that clients cannot create series.
    public static final class ClientVersions {
        private static final int UNKNOWN = 10;

        private static final Metadata.Key<Integer> MINOR =
                InternalMetadata.keyOf("client-api-version", new MinorVersion());

        private final List<LongAdder> unary = counters();
        private final List<LongAdder> streams = counters();

        /// The calls of one kind.
        ///
        /// @param version such as `3.7`, or `unknown`
        public record Count(String version, boolean isUnary, long calls) {}

        /// Reads the header's bytes in place, where a public marshaller would get a new string.
        private static final class MinorVersion
                implements InternalMetadata.TrustedAsciiMarshaller<Integer> {
            @Override
            public Integer parseAsciiString(byte[] text) {
                var isKnown = text.length == 3 && text[0] == '3' && text[1] == '.';
                return isKnown && text[2] >= '0' && text[2] <= '9' ? text[2] - '0' : UNKNOWN;
            }

            @Override
            public byte[] toAsciiString(Integer minor) {
                return new byte[] {'3', '.', (byte) ('0' + minor)};
            }
        }

        private static List<LongAdder> counters() {
            return Stream.generate(LongAdder::new).limit(UNKNOWN + 1).toList();
        }

        /// The version in these headers, for [#count].
        static int of(Metadata headers) {
            var minor = headers.get(MINOR);
            return minor == null ? UNKNOWN : minor;
        }

        void count(int version, boolean isUnary) {
            (isUnary ? unary : streams).get(version).increment();
        }

        /// The kinds of calls that have occurred.
        public List<Count> counts() {
            var counts = new ArrayList<Count>();
            for (var minor = 0; minor <= UNKNOWN; minor++) {
                var version = minor == UNKNOWN ? "unknown" : "3." + minor;
                counts.add(new Count(version, true, unary.get(minor).sum()));
                counts.add(new Count(version, false, streams.get(minor).sum()));
            }
            counts.removeIf(count -> count.calls == 0);
            return counts;
        }
    }
}

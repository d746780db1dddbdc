package io.balsa.server.api.gateway;

import io.balsa.server.kernel.request.RequestMemory;
import io.balsa.server.kernel.runtime.memory.Ledger.Account;
import io.balsa.server.kernel.runtime.memory.MemoryBudget;
import io.balsa.server.port.grpc.GrpcCalls;
import io.balsa.server.port.http.HttpRequest.HttpConnection;
import io.balsa.server.port.http.HttpResponse;
import io.balsa.server.port.large.MessageSink;
import io.grpc.Attributes;
import io.grpc.Context;
import io.grpc.Grpc;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.Status;

import org.jspecify.annotations.Nullable;

import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;

/// An in-process call of a gRPC service, on behalf of an HTTP client. The service receives its
/// events serially, on the event loop of the HTTP connection.
final class InProcessCall<Q, A> extends ServerCall<Q, A> {
    /// Receives the service's responses.
    interface Client<A> {
        /// The response to the HTTP request.
        CompletionStage<HttpResponse> response();

        /// Called before everything else.
        default void onStart(Service service) {}

        /// Whether the service may send more now. If not, it waits until the client resumes it.
        default boolean isReady() {
            return true;
        }

        void onMessage(A message);

        /// Receives the responses that are too large for [#onMessage].
        MessageSink sink();

        /// The service has ended the call. Nothing follows.
        void onEnd(Status status);

        /// The connection closed before the call ended.
        default void onLost() {}
    }

    /// The service as its client sees it. Any thread may call it.
    interface Service {
        /// The client is ready again.
        void resume();

        /// The client wants no more responses.
        void cancel();
    }

    private final MethodDescriptor<Q, A> method;
    private final HttpConnection connection;
    private final Queue<Q> requests;
    private final Client<A> client;
    private final Context memory;

    /// The service's outstanding demand for requests.
    private final AtomicInteger wanted = new AtomicInteger();

    private final AtomicBoolean isDone = new AtomicBoolean();
    private volatile boolean isCancelled;
    private volatile ServerCall.@Nullable Listener<Q> service;

    /// Whether the service has been told that no more requests follow. Confined to the event loop.
    private boolean isComplete;

    /// What to do once the service has taken all requests; null if no more will come. Confined to
    /// the event loop.
    private @Nullable Runnable onTaken;

    /// The memory of an HTTP request that holds `heldBytes` besides what its service retains.
    private record Memory(RequestMemory http, long heldBytes) implements RequestMemory {
        @Override
        public boolean stayOpen(long bytes) {
            return http.stayOpen(heldBytes + bytes);
        }

        @Override
        public long encodedBytes(long bytes) {
            return http.encodedBytes(bytes);
        }

        @Override
        public @Nullable MemoryBudget budget(Account account) {
            return http.budget(account);
        }
    }

    /// @param requests everything that the client sends
    /// @param heldBytes what they take for as long as the call is open
    InProcessCall(
            MethodDescriptor<Q, A> method,
            HttpConnection connection,
            List<Q> requests,
            long heldBytes,
            Client<A> client) {
        this.method = method;
        this.connection = connection;
        this.requests = new ArrayDeque<>(requests);
        this.client = client;
        this.memory =
                Context.current()
                        .withValue(GrpcCalls.MEMORY, new Memory(connection.memory(), heldBytes));
    }

    /// Lets [#add] send the requests. Call it before [#start].
    void keepOpen() {
        onTaken = () -> {};
    }

    /// Sends further requests. Must run on the event loop.
    void add(List<Q> more, Runnable next) {
        if (onTaken == null) {
            next.run(); // The method has its one request.
            return;
        }
        requests.addAll(more);
        onTaken = next;
        if (method.getType().clientSendsOneMessage()) {
            onTaken = null;
            next.run();
        }
        deliver();
    }

    /// Calls the service. Must run on the event loop.
    void start(ServerCallHandler<Q, A> handler, Metadata headers) {
        client.onStart(
                new Service() {
                    @Override
                    public void resume() {
                        connection.eventLoop().execute(InProcessCall.this::onReady);
                    }

                    @Override
                    public void cancel() {
                        connection.eventLoop().execute(InProcessCall.this::onCancel);
                    }
                });
        memory.run(() -> service = handler.startCall(this, headers));
        onReady();
        deliver();
        var _ =
                connection
                        .lost()
                        .thenRun(() -> {
                            client.onLost();
                            onCancel();
                        });
    }

    private void onReady() {
        if (service != null && isActive()) {
            service.onReady();
        }
    }

    private boolean isActive() {
        return !isDone.get() && !isCancelled;
    }

    /// Delivers the requests that the service has demanded.
    private void deliver() {
        while (service != null && isActive() && !requests.isEmpty() && wanted.get() > 0) {
            wanted.decrementAndGet();
            service.onMessage(requests.remove());
        }
        var next = onTaken;
        if (next != null && requests.isEmpty()) {
            keepOpen();
            next.run();
        } else if (service != null && isActive() && requests.isEmpty() && !isComplete) {
            isComplete = true;
            // Methods with one request are called now.
            memory.run(service::onHalfClose);
        }
    }

    /// The service still has to close the call. Until then, its request holds memory.
    private void onCancel() {
        if (service != null && isActive()) {
            isCancelled = true;
            service.onCancel();
        }
    }

    @Override
    public void request(int count) {
        wanted.addAndGet(count);
        if (service != null) {
            connection.eventLoop().execute(this::deliver);
        }
    }

    @Override
    public void sendHeaders(Metadata headers) {}

    @Override
    public boolean isReady() {
        return isActive() && client.isReady();
    }

    @Override
    public void sendMessage(A message) {
        if (!isDone.get()) {
            client.onMessage(message);
        }
    }

    @Override
    public void close(Status status, Metadata trailers) {
        if (isDone.compareAndSet(false, true)) {
            client.onEnd(Gateway.isOwn(method) ? status : status.withCause(null));
            connection
                    .eventLoop()
                    .execute(() -> {
                        if (service != null && !isCancelled) {
                            service.onComplete();
                        }
                    });
        }
    }

    @Override
    public boolean isCancelled() {
        return isCancelled;
    }

    @Override
    public Attributes getAttributes() {
        var attributes =
                Attributes.newBuilder()
                        .set(MessageSink.KEY, client.sink())
                        .set(GrpcCalls.EVENT_LOOP, connection.eventLoop());
        if (connection.client() != null) {
            attributes.set(Grpc.TRANSPORT_ATTR_REMOTE_ADDR, connection.client());
        }
        if (connection.session() != null) {
            attributes.set(Grpc.TRANSPORT_ATTR_SSL_SESSION, connection.session());
        }
        return attributes.build();
    }

    @Override
    public MethodDescriptor<Q, A> getMethodDescriptor() {
        return method;
    }
}

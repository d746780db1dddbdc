package io.balsa.simulator.network;

import static java.util.concurrent.TimeUnit.NANOSECONDS;

import io.balsa.simulator.world.SimulatedProcess;
import io.grpc.Attributes;
import io.grpc.CallCredentials;
import io.grpc.CallOptions;
import io.grpc.ClientCall;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.SecurityLevel;
import io.grpc.Status;

import org.jspecify.annotations.Nullable;

import java.net.ConnectException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.function.Consumer;

/// A call as its client sees it. Responses wait until the client requests them.
final class SimulatedClientCall<Q, A> extends ClientCall<Q, A> {
    private static final Status REFUSED =
            Status.UNAVAILABLE
                    .withDescription("io exception")
                    .withCause(new ConnectException("Connection refused"));
    private static final Status RESET =
            Status.UNAVAILABLE.withDescription("Network closed for unknown reason");

    private final SimulatedChannel channel;
    private final SimulatedProcess process;
    private final MethodDescriptor<Q, A> method;
    private final CallOptions options;
    private final Queue<Response<A>> unread = new ArrayDeque<>();

    /// What the client has sent before its credentials were available.
    private final List<Consumer<SimulatedServerCall<?, ?>>> unsent = new ArrayList<>();

    private Listener<A> listener = new Listener<>() {};
    private List<CallObserver> observers = List.of();
    private @Nullable Connection connection;
    private @Nullable SimulatedServerCall<?, ?> server;
    private @Nullable Runnable closeWhenRead;

    /// Tells the member that the latest piece of a large response was taken.
    private @Nullable Runnable pieceTaken;

    private long requested;
    private boolean isDelivering;
    private boolean isClosed;

    private record Response<A>(A message, int bytes) {}

    SimulatedClientCall(
            SimulatedChannel channel, MethodDescriptor<Q, A> method, CallOptions options) {
        this.channel = channel;
        this.process = channel.caller().process();
        this.method = method;
        this.options = options;
    }

    @Override
    public void start(Listener<A> responseListener, Metadata headers) {
        var name = method.getFullMethodName();
        var network = channel.network();
        listener = responseListener;
        observers =
                network.observersOf(
                        new CallObserver.Start(
                                channel.caller().name(),
                                channel.caller().ip(),
                                channel.authority(),
                                name,
                                headers));
        var deadline = options.getDeadline();
        if (deadline != null) {
            process.schedule(
                    () -> abort(Status.DEADLINE_EXCEEDED), deadline.timeRemaining(NANOSECONDS));
        }
        var credentials = options.getCredentials();
        if (credentials == null) {
            open(headers);
        } else {
            credentials.applyRequestMetadata(
                    new Info(method, channel.authority()), process, new Applier(headers));
        }
    }

    private void open(Metadata headers) {
        var opened = isClosed ? null : channel.connect();
        if (opened == null) {
            process.schedule(() -> close(REFUSED, new Metadata()), channel.network().drawDelay());
            return;
        }
        var definition = opened.port().services().method("/" + method.getFullMethodName());
        if (definition == null) {
            process.execute(() -> close(Status.UNIMPLEMENTED, new Metadata()));
            return;
        }
        var other = new SimulatedServerCall<>(channel.network(), opened, definition, this);
        connection = opened;
        server = other;
        opened.clientSides().add(this);
        opened.toServer(() -> other.onStart(headers));
        unsent.forEach(this::toServer);
    }

    @Override
    public void sendMessage(Q message) {
        observers.forEach(observer -> observer.onRequest(message));
        var bytes = Messages.encode(method.streamRequest(message));
        toServer(other -> other.onMessage(bytes));
    }

    @Override
    public void halfClose() {
        toServer(SimulatedServerCall::onHalfClose);
    }

    @Override
    public void request(int count) {
        requested += count;
        if ((!unread.isEmpty() || pieceTaken != null) && !isDelivering) {
            process.execute(this::deliver);
        }
    }

    @Override
    public void cancel(@Nullable String message, @Nullable Throwable cause) {
        process.execute(() -> abort(Status.CANCELLED.withDescription(message).withCause(cause)));
    }

    private void abort(Status status) {
        toServer(SimulatedServerCall::onCancel);
        close(status, new Metadata());
    }

    private void toServer(Consumer<SimulatedServerCall<?, ?>> arrival) {
        var other = server;
        if (other == null || connection == null) {
            unsent.add(arrival);
        } else if (!isClosed) {
            connection.toServer(() -> arrival.accept(other));
        }
    }

    /// Returns what happens when a response that the member sends now arrives.
    Runnable arrivalOf(byte[] bytes) {
        var message = method.parseResponse(Messages.stream(bytes));
        observers.forEach(observer -> observer.onSent(message));
        return () -> {
            unread.add(new Response<>(message, bytes.length));
            deliver();
        };
    }

    /// @param taken runs on the member once the client reads
    void onPiece(Runnable taken) {
        pieceTaken = taken;
        deliver();
    }

    void onHeaders(Metadata headers) {
        if (!isClosed) {
            listener.onHeaders(headers);
        }
    }

    void onTrailers(Status status, Metadata trailers) {
        closeWhenRead = () -> close(status, trailers);
        deliver();
    }

    void onReset() {
        if (closeWhenRead == null) {
            close(RESET, new Metadata());
        }
    }

    private void deliver() {
        isDelivering = true;
        while (!isClosed && requested > 0 && !unread.isEmpty()) {
            requested--;
            var response = unread.remove();
            if (!method.getType().serverSendsOneMessage()) {
                toServer(other -> other.onRead(response.bytes));
            }
            observers.forEach(observer -> observer.onReceived(response.message));
            listener.onMessage(response.message);
        }
        isDelivering = false;
        var taken = pieceTaken;
        if (taken != null && requested > 0) {
            pieceTaken = null;
            toServer(_ -> taken.run());
        }
        if (unread.isEmpty() && closeWhenRead != null) {
            closeWhenRead.run();
        }
    }

    private void close(Status status, Metadata trailers) {
        if (isClosed) {
            return;
        }
        isClosed = true;
        if (connection != null) {
            connection.clientSides().remove(this);
        }
        observers.forEach(observer -> observer.onClose(status));
        listener.onClose(status, trailers);
    }

    private final class Applier extends CallCredentials.MetadataApplier {
        private final Metadata headers;

        Applier(Metadata headers) {
            this.headers = headers;
        }

        @Override
        public void apply(Metadata more) {
            headers.merge(more);
            open(headers);
        }

        @Override
        public void fail(Status status) {
            process.execute(() -> close(status, new Metadata()));
        }
    }

    private static final class Info extends CallCredentials.RequestInfo {
        private final MethodDescriptor<?, ?> method;
        private final String authority;

        Info(MethodDescriptor<?, ?> method, String authority) {
            this.method = method;
            this.authority = authority;
        }

        @Override
        public MethodDescriptor<?, ?> getMethodDescriptor() {
            return method;
        }

        @Override
        public SecurityLevel getSecurityLevel() {
            return SecurityLevel.NONE;
        }

        @Override
        public String getAuthority() {
            return authority;
        }

        @Override
        public Attributes getTransportAttrs() {
            return Attributes.EMPTY;
        }
    }
}

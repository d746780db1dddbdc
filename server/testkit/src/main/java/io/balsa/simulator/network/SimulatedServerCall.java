package io.balsa.simulator.network;

import io.balsa.server.port.grpc.GrpcCalls;
import io.balsa.server.port.large.MessagePieces.Piece;
import io.balsa.server.port.large.MessageSink;
import io.balsa.server.port.large.MessageSink.AssemblingSink;
import io.balsa.server.port.large.MessageSink.MessageEncoding;
import io.grpc.Attributes;
import io.grpc.Grpc;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.ServerCall;
import io.grpc.ServerMethodDefinition;
import io.grpc.Status;
import io.grpc.StatusException;

import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;

/// A call as the member sees it. Its listener runs on the event loop of the connection.
final class SimulatedServerCall<Q, A> extends ServerCall<Q, A> {
    private final ClientNetwork network;
    private final Connection connection;
    private final ServerMethodDefinition<Q, A> definition;
    private final SimulatedClientCall<?, ?> client;
    private final Attributes attributes;
    private final Queue<byte[]> unread = new ArrayDeque<>();

    private Listener<Q> listener = new Listener<>() {};
    private long requested;
    private long bytesInFlight;
    private boolean halfClosesWhenRead;
    private boolean isClosed;
    private boolean isCancelled;

    SimulatedServerCall(
            ClientNetwork network,
            Connection connection,
            ServerMethodDefinition<Q, A> definition,
            SimulatedClientCall<?, ?> client) {
        this.network = network;
        this.connection = connection;
        this.definition = definition;
        this.client = client;
        this.attributes =
                Attributes.newBuilder()
                        .set(Grpc.TRANSPORT_ATTR_REMOTE_ADDR, connection.from())
                        .set(GrpcCalls.EVENT_LOOP, connection.eventLoop())
                        .set(MessageSink.KEY, new Pieces())
                        .build();
    }

    void onStart(Metadata headers) {
        connection.serverSides().add(this);
        var handler = definition.getServerCallHandler();
        connection
                .port()
                .services()
                .context()
                .run(() -> listener = handler.startCall(this, headers));
        if (!isClosed && !getMethodDescriptor().getType().serverSendsOneMessage()) {
            listener.onReady();
        }
    }

    void onMessage(byte[] bytes) {
        unread.add(bytes);
        deliver();
    }

    void onHalfClose() {
        halfClosesWhenRead = true;
        deliver();
    }

    private void deliver() {
        while (!isClosed && requested > 0 && !unread.isEmpty()) {
            requested--;
            listener.onMessage(
                    getMethodDescriptor().parseRequest(Messages.stream(unread.remove())));
        }
        if (!isClosed && halfClosesWhenRead && unread.isEmpty()) {
            halfClosesWhenRead = false;
            listener.onHalfClose();
        }
    }

    /// The client has read a response.
    void onRead(int bytes) {
        var wasReady = isReady();
        bytesInFlight -= bytes;
        if (!wasReady && isReady()) {
            listener.onReady();
        }
    }

    void onCancel() {
        if (connection.serverSides().remove(this)) {
            isClosed = true;
            isCancelled = true;
            listener.onCancel();
        }
    }

    @Override
    public void request(int count) {
        requested += count;
        if (!unread.isEmpty()) {
            connection.eventLoop().execute(this::deliver);
        }
    }

    @Override
    public void sendHeaders(Metadata headers) {
        connection.toClient(() -> client.onHeaders(headers));
    }

    @Override
    public void sendMessage(A message) {
        if (!isClosed && connection.port().process().control().isAlive()) {
            var bytes = Messages.encode(getMethodDescriptor().streamResponse(message));
            bytesInFlight += bytes.length;
            connection.toClient(client.arrivalOf(bytes));
        }
    }

    @Override
    public void close(Status status, Metadata trailers) {
        if (isClosed) {
            return;
        }
        isClosed = true;
        var onTheWire = status.getCode().toStatus().withDescription(status.getDescription());
        connection.toClient(() -> client.onTrailers(onTheWire, trailers));
        // Once the trailers are written, the call is complete, whatever happens to the connection.
        if (!connection.isReset() && connection.serverSides().remove(this)) {
            connection.eventLoop().execute(() -> listener.onComplete());
        }
    }

    @Override
    public boolean isReady() {
        return !isClosed && bytesInFlight < network.windowBytes();
    }

    @Override
    public boolean isCancelled() {
        return isCancelled;
    }

    @Override
    public Attributes getAttributes() {
        return attributes;
    }

    @Override
    public String getAuthority() {
        return connection.address();
    }

    @Override
    public MethodDescriptor<Q, A> getMethodDescriptor() {
        return definition.getMethodDescriptor();
    }

    /// A piece is taken only while the client waits for a response, as with HTTP/2's flow control.
    /// The message arrives with its last piece.
    private final class Pieces implements MessageSink {
        private final MessageSink whole = new AssemblingSink<>(SimulatedServerCall.this);

        @Override
        public MessageEncoding encoding() {
            return whole.encoding();
        }

        @Override
        public Runnable reserve(long bytes) {
            return () -> {};
        }

        @Override
        public CompletableFuture<?> write(Piece piece) throws StatusException {
            var _ = whole.write(piece);
            var taken = new CompletableFuture<Boolean>();
            connection.toClient(() -> client.onPiece(() -> taken.complete(true)));
            return taken;
        }
    }
}

package io.balsa.server.net;

import static java.util.Objects.requireNonNull;

import io.balsa.server.net.limit.FixedBudget;
import io.balsa.server.net.limit.MemoryBudget;
import io.balsa.server.net.limit.Reservation;
import io.balsa.server.service.request.CallClassifier.Classification;
import io.balsa.server.service.request.RequestMemory;
import io.grpc.Context;
import io.grpc.Metadata;
import io.grpc.ServerStreamTracer;
import io.grpc.Status;

import org.jspecify.annotations.Nullable;

import java.util.Set;
import java.util.function.Consumer;

/// Accounts for the memory of one gRPC call: its request until the service responds, and its
/// response until it is sent.
///
/// gRPC reports each part of a message as it arrives. If the budget is exhausted, this class
/// throws, and gRPC fails the call with the exception's status.
final class CallMemory extends ServerStreamTracer implements RequestMemory {
    /// The memory that gRPC needs for an open call, including its headers.
    private static final int CALL_BYTES = 4 << 10;

    /// The memory that gRPC needs for each message to the client, in addition to its bytes.
    private static final int MESSAGE_BYTES = 700;

    /// The unsent bytes at which a stream applies backpressure to its service.
    private static final int AHEAD_BYTES_MAX = 128 << 10;

    /// Decompressing this many bytes costs about as much as rejecting a call.
    private static final int INFLATED_BYTES_PER_PENALTY = 8 << 10;

    /// gRPC's own services, health and reflection, decode on the event loop. Their requests are
    /// names.
    private static final int LIBRARY_MESSAGE_BYTES_MAX = 1 << 10;

    /// The packages of etcd's services.
    private static final Set<String> ETCD = Set.of("etcdserverpb", "v3lockpb", "v3electionpb");

    /// etcd clients match on this message.
    private static final Status TOO_LARGE_FOR_ETCD =
            Status.INVALID_ARGUMENT.withDescription("etcdserver: request is too large");

    private final PortMemory memory;
    private final int messageBytesMax;
    private final boolean isEtcd;

    // Has no capacity until the call begins and its owner is known.
    private Reservation response = new FixedBudget(0).reservation();
    private Reservation request = response;

    /// Replaces `request` for a long-lived call; `request` then covers only incoming messages.
    private @Nullable Reservation open;

    private @Nullable GrpcConnection connection;
    private @Nullable Classification owner;
    private boolean isAdmitted;
    private int stream;

    /// Replaces `response` when slow readers have exhausted the shared response budget.
    private @Nullable Reservation fallbackResponse;

    private Consumer<Status> end = _ -> {};
    private long sentBytes;
    private long uncompressedBytes;
    private long requestBytes;

    /// The values of the two counters when the last message began.
    private long sentBeforeBytes;

    private long uncompressedBeforeBytes;

    /// A stream may stay open forever, but each of its messages must arrive in time.
    private boolean isStream;

    private boolean isArriving;
    private long arrivingSince;

    /// True from the complete request until the response. The service holds the request even if the
    /// client has disconnected.
    private boolean isInService;

    private boolean isStreamClosed;

    /// Nothing is reserved any more.
    private boolean isReleased;

    private CallMemory(PortMemory memory, int messageBytesMax, String method) {
        this.memory = memory;
        this.messageBytesMax =
                method.startsWith("grpc.")
                        ? Math.min(messageBytesMax, LIBRARY_MESSAGE_BYTES_MAX)
                        : messageBytesMax;
        this.isEtcd = ETCD.contains(method.substring(0, Math.max(0, method.indexOf('.'))));
    }

    /// @param messageBytesMax the size limit of a message; a larger one fails its call
    static Factory factory(PortMemory memory, int messageBytesMax) {
        return new Factory() {
            @Override
            public ServerStreamTracer newServerStreamTracer(String method, Metadata headers) {
                return new CallMemory(memory, messageBytesMax, method);
            }
        };
    }

    @Override
    public Context filterContext(Context context) {
        return context.withValue(GrpcCalls.MEMORY, this);
    }

    /// Admits the call by reserving its memory.
    ///
    /// @param stream the id of its HTTP/2 stream
    /// @param isStream whether the client may send several messages
    /// @param end closes the call
    /// @return the rejection if the budget is exhausted, otherwise null
    synchronized @Nullable Status begin(
            GrpcConnection connection,
            int stream,
            Classification owner,
            boolean isStream,
            Consumer<Status> end) {
        this.isStream = isStream;
        this.end = end;
        this.stream = stream;
        this.connection = connection;
        this.owner = owner;
        request = connection.requests(owner).reservation();
        response = responses().reservation();
        expectMore(!isStream);
        isAdmitted = isStream ? stayOpen(0) : reserve(CALL_BYTES);
        if (!isAdmitted) {
            return isStream ? openCallsFull() : requestsFull();
        }
        connection.onAdmitted(owner);
        return null;
    }

    /// The id of the HTTP/2 stream of a call that has begun.
    synchronized int stream() {
        return stream;
    }

    /// The budget for the responses of a call that has begun.
    MemoryBudget responses() {
        return memory.responses(requireNonNull(owner));
    }

    private boolean reserve(long bytes) {
        if (!request.add(bytes)) {
            return false;
        }
        if (connection != null && request.mustArriveInOneRead()) {
            connection.expectInOneRead(this);
        }
        return true;
    }

    @Override
    public synchronized boolean stayOpen(long bytes) {
        if (isReleased || connection == null || owner == null) {
            return true;
        }
        open = open == null ? connection.openCalls(owner).reservation() : open;
        if (!open.resize(CALL_BYTES + bytes)) {
            return false;
        }
        if (!isStream) {
            request.release();
        }
        return true;
    }

    /// Like [#stayOpen(long)], for a service that may retain the whole request.
    boolean stayOpen() {
        return stayOpen(requestBytes);
    }

    private void expectMore(boolean more) {
        isArriving = more;
        arrivingSince = more ? System.nanoTime() : 0;
    }

    /// How long the request, or the next message of a stream, has been arriving.
    long arrivingNanos(long now) {
        return isArriving ? now - arrivingSince : 0;
    }

    /// Whether memory is so low that the request must arrive within the current read.
    boolean mayNotWait() {
        return isArriving && request.mustArriveInOneRead();
    }

    /// Fails the call before its request is complete.
    void reject(Status why) {
        end.accept(why);
    }

    @Override
    public void inboundMessage(int number) {
        sentBeforeBytes = sentBytes;
        uncompressedBeforeBytes = uncompressedBytes;
        if (isStream) {
            expectMore(true);
        }
    }

    @Override
    public void inboundMessageRead(int number, long wireSize, long uncompressedSize) {
        if (isStream) {
            expectMore(false);
        }
    }

    @Override
    public void inboundWireSize(long bytes) {
        sentBytes += bytes;
        reserveReceived();
    }

    /// A compressed message can expand a thousandfold.
    @Override
    public void inboundUncompressedSize(long bytes) {
        var before = inflationPenalties();
        uncompressedBytes += bytes;
        if (connection != null) {
            connection.client().throttle().penalize(inflationPenalties() - before);
        }
        reserveReceived();
    }

    private long inflationPenalties() {
        return Math.max(0, uncompressedBytes - sentBytes) / INFLATED_BYTES_PER_PENALTY;
    }

    private void reserveReceived() {
        if (Math.max(sentBytes - sentBeforeBytes, uncompressedBytes - uncompressedBeforeBytes)
                > messageBytesMax) {
            throw tooLarge().asRuntimeException();
        }
        var more = Math.max(sentBytes, uncompressedBytes) - requestBytes;
        if (more > 0 && !reserve(more)) {
            throw requestsFull().asRuntimeException();
        }
        requestBytes += Math.max(more, 0);
    }

    /// Called when the service has received a message. A stream's message is released now, and the
    /// next may follow. Other requests stay reserved until the response.
    void onDelivered() {
        if (isStream) {
            if (connection != null && owner != null && !owner.isTrusted()) {
                connection.client().throttle().penalize(1);
            }
            request.release();
            sentBytes = 0;
            uncompressedBytes = 0;
            requestBytes = 0;
            sentBeforeBytes = 0;
            uncompressedBeforeBytes = 0;
        }
    }

    private Status tooLarge() {
        return isEtcd
                ? TOO_LARGE_FOR_ETCD
                : Status.INVALID_ARGUMENT.withDescription(
                        ("request is too large: the limit is %d bytes; send less, or raise"
                                        + " limits.request_bytes_max on all members")
                                .formatted(messageBytesMax));
    }

    Status openCallsFull() {
        return Status.RESOURCE_EXHAUSTED.withDescription(memory.openCallsFull());
    }

    Status requestsFull() {
        return Status.RESOURCE_EXHAUSTED.withDescription(memory.requestsFull());
    }

    /// Clients retry a stream after `UNAVAILABLE`, but give up after other failures.
    Status responsesFull(long bytes, boolean isUnary) {
        var code = isUnary ? Status.RESOURCE_EXHAUSTED : Status.UNAVAILABLE;
        return code.withDescription(memory.responsesFull(bytes));
    }

    /// Reserves memory for another response message, and returns whether that succeeded.
    ///
    /// @param areSent whether all earlier messages have been sent
    boolean reserveResponse(long bytes, boolean areSent) {
        if (areSent) {
            response.release();
        }
        // A call stays in memory until its client has read the response.
        var more = open == null ? CALL_BYTES : MESSAGE_BYTES;
        return response.add(more + bytes) || reserveFallback(bytes, areSent);
    }

    private synchronized boolean reserveFallback(long bytes, boolean areSent) {
        if (isStreamClosed || connection == null) {
            return isStreamClosed;
        }
        fallbackResponse =
                fallbackResponse == null
                        ? connection.fallbackResponses().reservation()
                        : fallbackResponse;
        if (areSent) {
            fallbackResponse.release();
        }
        return fallbackResponse.add(MESSAGE_BYTES + bytes);
    }

    /// Whether the service may produce another message before the earlier ones are sent.
    boolean maySendAhead() {
        return response.bytes() < AHEAD_BYTES_MAX;
    }

    /// The service has the complete request.
    synchronized void onRequestComplete() {
        isInService = true;
    }

    /// The service has responded.
    synchronized void onResponded() {
        isInService = false;
        if (isStreamClosed) {
            endRequest();
        } else {
            request.release();
            releaseOpen();
        }
    }

    /// Keeps the request reserved while the service is working on it. Otherwise a client could fill
    /// the heap by cancelling one write after another.
    @Override
    public synchronized void streamClosed(Status status) {
        isStreamClosed = true;
        if (isAdmitted) {
            requireNonNull(connection).onClosed(requireNonNull(owner), status);
        }
        if (!isInService) {
            endRequest();
        }
        response.end();
        if (fallbackResponse != null) {
            fallbackResponse.end();
        }
    }

    private void endRequest() {
        isReleased = true;
        request.end();
        releaseOpen();
    }

    private void releaseOpen() {
        if (open != null) {
            open.release();
        }
    }
}

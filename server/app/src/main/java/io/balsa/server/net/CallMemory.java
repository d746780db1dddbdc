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

/// The memory of one gRPC call: its request until it is answered, and its answer until it is sent.
///
/// gRPC reports each part of a message when it arrives. If there is no room for it, the call ends:
/// gRPC answers with the status of an exception that is thrown here.
final class CallMemory extends ServerStreamTracer implements RequestMemory {
    /// The memory that gRPC needs for an open call, including its headers.
    private static final int CALL_BYTES = 4 << 10;

    /// The memory that gRPC needs for each message to the client, in addition to its bytes.
    private static final int MESSAGE_BYTES = 700;

    /// A stream may have so much to send before its service should wait.
    private static final int AHEAD_BYTES_MAX = 128 << 10;

    /// To decompress so many bytes takes about as long as to refuse a call.
    private static final int INFLATED_BYTES_PER_PENALTY = 8 << 10;

    /// gRPC's own services, health and reflection, decode on the event loop. Their requests are
    /// names.
    private static final int LIBRARY_MESSAGE_BYTES_MAX = 1 << 10;

    /// The packages of etcd's services.
    private static final Set<String> ETCD = Set.of("etcdserverpb", "v3lockpb", "v3electionpb");

    /// Its clients compare these words.
    private static final Status TOO_LARGE_FOR_ETCD =
            Status.INVALID_ARGUMENT.withDescription("etcdserver: request is too large");

    private final PortMemory memory;
    private final int messageBytesMax;
    private final boolean isEtcd;

    // Without any room until the call begins, and its owner is known.
    private Reservation answer = new FixedBudget(0).reservation();
    private Reservation request = answer;

    /// In place of `request` for a call that stays open; that one is then only for messages that
    /// arrive.
    private @Nullable Reservation open;

    private @Nullable GrpcConnection connection;
    private @Nullable Classification owner;
    private boolean isAdmitted;

    /// In place of `answer` when clients that do not read have used up the memory for that.
    private @Nullable Reservation ownAnswer;

    private Consumer<Status> end = _ -> {};
    private long sentBytes;
    private long unpackedBytes;
    private long requestBytes;

    /// The same two when the last message began.
    private long sentBeforeBytes;

    private long unpackedBeforeBytes;

    /// A stream may stay open forever, but each of its messages must arrive in time.
    private boolean isStream;

    private boolean isArriving;
    private long arrivingSince;

    /// True between the complete request and its answer. The service uses the request, even if the
    /// client has left.
    private boolean isAnswering;

    private boolean hasLeft;

    /// Nothing is reserved any more.
    private boolean isOver;

    private CallMemory(PortMemory memory, int messageBytesMax, String method) {
        this.memory = memory;
        this.messageBytesMax =
                method.startsWith("grpc.")
                        ? Math.min(messageBytesMax, LIBRARY_MESSAGE_BYTES_MAX)
                        : messageBytesMax;
        this.isEtcd = ETCD.contains(method.substring(0, Math.max(0, method.indexOf('.'))));
    }

    /// @param messageBytesMax of one message; more ends its call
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
        return context.withValue(KEY, this);
    }

    /// Makes room for another call.
    ///
    /// @param isStream may the client send several messages?
    /// @param end ends the call
    /// @return why there is no room, or null
    synchronized @Nullable Status begin(
            GrpcConnection connection,
            Classification owner,
            boolean isStream,
            Consumer<Status> end) {
        this.isStream = isStream;
        this.end = end;
        this.connection = connection;
        this.owner = owner;
        request = connection.requests(owner).reservation();
        answer = responses().reservation();
        expectMore(!isStream);
        isAdmitted = isStream ? stayOpen(0) : reserve(CALL_BYTES);
        if (!isAdmitted) {
            return isStream ? openCallsFull() : requestsFull();
        }
        connection.onAdmitted(owner);
        return null;
    }

    /// The budget for the responses of a call that has begun.
    MemoryBudget responses() {
        return memory.responses(requireNonNull(owner));
    }

    private boolean reserve(long bytes) {
        if (!request.add(bytes)) {
            return false;
        }
        if (connection != null && request.mustArriveAtOnce()) {
            connection.expectAtOnce(this);
        }
        return true;
    }

    @Override
    public synchronized boolean stayOpen(long bytes) {
        if (isOver || connection == null || owner == null) {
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

    /// The same for a service that may keep the whole request.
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

    /// Must the request arrive at once, because memory is nearly full?
    boolean mayNotWait() {
        return isArriving && request.mustArriveAtOnce();
    }

    /// Ends the call before its request is complete.
    void refuse(Status why) {
        end.accept(why);
    }

    @Override
    public void inboundMessage(int number) {
        sentBeforeBytes = sentBytes;
        unpackedBeforeBytes = unpackedBytes;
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
        makeRoom();
    }

    /// A compressed message can need a thousand times its size.
    @Override
    public void inboundUncompressedSize(long bytes) {
        var before = inflationPenalties();
        unpackedBytes += bytes;
        if (connection != null) {
            connection.client().throttle().penalize(inflationPenalties() - before);
        }
        makeRoom();
    }

    private long inflationPenalties() {
        return Math.max(0, unpackedBytes - sentBytes) / INFLATED_BYTES_PER_PENALTY;
    }

    private void makeRoom() {
        if (Math.max(sentBytes - sentBeforeBytes, unpackedBytes - unpackedBeforeBytes)
                > messageBytesMax) {
            throw tooLarge().asRuntimeException();
        }
        var more = Math.max(sentBytes, unpackedBytes) - requestBytes;
        if (more > 0 && !reserve(more)) {
            throw requestsFull().asRuntimeException();
        }
        requestBytes += Math.max(more, 0);
    }

    /// The service has got a message. For a stream, it counts as finished, and the next one may
    /// follow. All others count until they are answered.
    void handedOver() {
        if (isStream) {
            if (connection != null && owner != null && !owner.isTrusted()) {
                connection.client().throttle().penalize(1);
            }
            request.release();
            sentBytes = 0;
            unpackedBytes = 0;
            requestBytes = 0;
            sentBeforeBytes = 0;
            unpackedBeforeBytes = 0;
        }
    }

    private Status tooLarge() {
        return isEtcd
                ? TOO_LARGE_FOR_ETCD
                : Status.INVALID_ARGUMENT.withDescription(
                        ("request is too large: a message may have %d bytes; send less, or raise"
                                        + " limits.request_bytes_max of all members")
                                .formatted(messageBytesMax));
    }

    Status openCallsFull() {
        return Status.RESOURCE_EXHAUSTED.withDescription(memory.openCallsFull());
    }

    Status requestsFull() {
        return Status.RESOURCE_EXHAUSTED.withDescription(memory.requestsFull());
    }

    Status answersFull(long bytes) {
        return Status.RESOURCE_EXHAUSTED.withDescription(memory.answersFull(bytes));
    }

    /// Is there room for another message to the client?
    ///
    /// @param areSent were the earlier ones sent?
    boolean answer(long bytes, boolean areSent) {
        if (areSent) {
            answer.release();
        }
        // A call is in memory until its client has read the answer.
        var more = open == null ? CALL_BYTES : MESSAGE_BYTES;
        return answer.add(more + bytes) || answerFromOwn(bytes, areSent);
    }

    private synchronized boolean answerFromOwn(long bytes, boolean areSent) {
        if (hasLeft || connection == null) {
            return hasLeft;
        }
        ownAnswer = ownAnswer == null ? connection.ownAnswers().reservation() : ownAnswer;
        if (areSent) {
            ownAnswer.release();
        }
        return ownAnswer.add(MESSAGE_BYTES + bytes);
    }

    /// May the service create another message before the earlier ones are sent?
    boolean mayAnswerAhead() {
        return answer.bytes() < AHEAD_BYTES_MAX;
    }

    /// The service has the complete request.
    synchronized void asked() {
        isAnswering = true;
    }

    /// The request was answered.
    synchronized void answered() {
        isAnswering = false;
        if (hasLeft) {
            endRequest();
        } else {
            request.release();
            releaseOpen();
        }
    }

    /// Otherwise a client could cancel write after write and fill the memory with those that are
    /// still in progress.
    @Override
    public synchronized void streamClosed(Status status) {
        hasLeft = true;
        if (isAdmitted) {
            requireNonNull(connection).onClosed(requireNonNull(owner), status);
        }
        if (!isAnswering) {
            endRequest();
        }
        answer.end();
        if (ownAnswer != null) {
            ownAnswer.end();
        }
    }

    private void endRequest() {
        isOver = true;
        request.end();
        releaseOpen();
    }

    private void releaseOpen() {
        if (open != null) {
            open.release();
        }
    }
}

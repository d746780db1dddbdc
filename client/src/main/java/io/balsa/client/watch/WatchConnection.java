package io.balsa.client.watch;

import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static java.util.concurrent.TimeUnit.SECONDS;

import io.balsa.client.CallFailure;
import io.balsa.client.Endpoint;
import io.balsa.client.FailureReason;
import io.balsa.client.call.CallContext;
import io.balsa.client.call.GrpcFailures;
import io.balsa.client.call.SerialExecutor;
import io.balsa.wire.etcd.KVGrpc;
import io.balsa.wire.etcd.ResponseHeader;
import io.balsa.wire.etcd.TxnRequest;
import io.balsa.wire.etcd.TxnResponse;
import io.balsa.wire.etcd.WatchCancelRequest;
import io.balsa.wire.etcd.WatchGrpc;
import io.balsa.wire.etcd.WatchProgressRequest;
import io.balsa.wire.etcd.WatchRequest;
import io.balsa.wire.etcd.WatchResponse;
import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.Metadata;
import io.grpc.Status;

import org.jspecify.annotations.Nullable;

import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.function.Consumer;

/// One gRPC stream to one member. It creates and cancels watchers there, and routes the responses
/// to their watches.
///
/// A member responds to create requests in order, and names the watcher's id in that response.
final class WatchConnection {
    private static final Metadata.Key<String> REQUIRE_LEADER =
            Metadata.Key.of("hasleader", Metadata.ASCII_STRING_MARSHALLER);

    /// The id of a rejected watcher, and of the response to a progress request.
    private static final long NO_ID = -1;

    /// How many responses gRPC may read ahead.
    private static final int READ_AHEAD = 16;

    private final WatchMultiplexer multiplexer;
    private final CallContext callContext;
    private final SerialExecutor executor;
    private final Endpoint endpoint;
    private final ClientCall<WatchRequest, WatchResponse> call;
    private final Heartbeat heartbeat;
    private final ProgressRequests progress;
    private final Map<Watch, Watcher> watchers = new LinkedHashMap<>();
    private final Map<Long, Watcher> created = new HashMap<>();

    /// Those that wait for the response to their create request, even if they were removed.
    private final Queue<Watcher> creating = new ArrayDeque<>();

    /// The member has reached this revision.
    private long revision;

    private long lastResponseAt;

    /// When [#creating] last became non-empty.
    private long creatingSince;

    private int heartbeatCount;
    private boolean isConnected;
    private boolean isClosed;

    /// What the member knows of a watch.
    private static final class Watcher {
        final Watch watch;
        final long startRevision;

        /// The watch has received the events before this revision from an earlier watcher.
        final long neededRevision;

        long id = NO_ID;
        boolean isRemoved;
        WatchResponse.@Nullable Builder fragments;
        long fragmentBytes;

        Watcher(Watch watch, long startRevision) {
            this.watch = watch;
            this.startRevision = startRevision;
            this.neededRevision = watch.next();
        }
    }

    WatchConnection(WatchMultiplexer multiplexer, Channel member, Endpoint endpoint) {
        this.multiplexer = multiplexer;
        this.callContext = multiplexer.callContext();
        this.executor = multiplexer.executor();
        this.endpoint = endpoint;
        this.call =
                member.newCall(
                        WatchGrpc.getWatchMethod(), CallOptions.DEFAULT.withExecutor(executor));
        this.heartbeat = new Heartbeat(callContext, executor, member, endpoint);
        this.progress = new ProgressRequests(executor, this::sendProgressRequest, this::rewind);
        this.lastResponseAt = callContext.runtime().nanoTime();
    }

    void start() {
        var headers = new Metadata();
        headers.put(REQUIRE_LEADER, "true");
        call.start(new Responses(), headers);
        call.request(READ_AHEAD);
        heartbeat.start(this::onHeartbeat);
    }

    void close() {
        isClosed = true;
        heartbeat.stop();
        progress.stop();
        call.cancel("the client has left the stream", null);
    }

    /// Does nothing if the watch is on this stream already.
    void add(Watch watch) {
        if (!watchers.containsKey(watch)) {
            create(watch, watch.next());
        }
    }

    private void create(Watch watch, long startRevision) {
        if (creating.isEmpty()) {
            creatingSince = callContext.runtime().nanoTime();
        }
        var watcher = new Watcher(watch, startRevision);
        watchers.put(watch, watcher);
        creating.add(watcher);
        send(WatchRequest.newBuilder().setCreateRequest(watch.createRequest(startRevision)));
    }

    /// The watch gets nothing more, not even the responses that are on their way.
    void remove(Watch watch) {
        var watcher = watchers.remove(watch);
        if (watcher == null) {
            return;
        }
        watcher.isRemoved = true;
        progress.remove(watch);
        if (created.remove(watcher.id) != null) {
            cancel(watcher.id);
        }
    }

    private void cancel(long id) {
        var request = WatchCancelRequest.newBuilder().setWatchId(id);
        send(WatchRequest.newBuilder().setCancelRequest(request));
    }

    /// A watch that is not created yet repeats its request then.
    void requestProgress(Watch watch) {
        var watcher = watchers.get(watch);
        if (watcher != null && watcher.id != NO_ID) {
            progress.add(watch);
        }
    }

    private void sendProgressRequest() {
        var request = WatchProgressRequest.getDefaultInstance();
        send(WatchRequest.newBuilder().setProgressRequest(request));
    }

    /// A member reports no progress while any watcher of the stream starts in its future. For etcd,
    /// even the next revision is too far. So these watchers start again at the present revision.
    private void rewind() {
        var ahead =
                watchers.values().stream()
                        .filter(watcher -> watcher.id != NO_ID && watcher.startRevision > revision)
                        .toList();
        for (var watcher : ahead) {
            remove(watcher.watch);
            create(watcher.watch, revision);
        }
    }

    private void send(WatchRequest.Builder request) {
        if (!isClosed) {
            call.sendMessage(request.build());
        }
    }

    /// A member that is busy sending events is not left for a late heartbeat. One that creates no
    /// watchers is left despite its heartbeats.
    ///
    /// @param failure null if the heartbeat succeeded
    private void onHeartbeat(@Nullable CallFailure failure) {
        if (multiplexer.closeIfIdle()) {
            return;
        }
        var now = callContext.runtime().nanoTime();
        var silentNanos = now - lastResponseAt;
        var overdueNanos = creating.isEmpty() ? 0 : Math.min(silentNanos, now - creatingSince);
        if (failure != null && (!isConnected || silentNanos >= Heartbeat.INTERVAL_NANOS)) {
            fail(failure);
        } else if (overdueNanos > callContext.options().attemptTimeout().toNanos()) {
            fail(failure(FailureReason.TIMED_OUT, "timed out"));
        } else if (failure == null) {
            onConnected();
            if (++heartbeatCount > 1) {
                multiplexer.onStable();
            }
        }
    }

    private void onConnected() {
        if (!isConnected) {
            isConnected = true;
            multiplexer.onConnected(endpoint);
        }
    }

    private void onResponse(WatchResponse response) {
        lastResponseAt = callContext.runtime().nanoTime();
        revision = Math.max(revision, response.getHeader().getRevision());
        if (GrpcFailures.isLoginExpired(response.getCancelReason())) {
            // A stream keeps the token with which it was opened.
            fail(failure(FailureReason.LOGIN_EXPIRED, response.getCancelReason()));
        } else if (response.getCreated()) {
            onCreated(creating.remove(), response);
        } else if (response.getWatchId() == NO_ID) {
            progress.onResponse(response.getHeader());
        } else {
            var watcher = created.get(response.getWatchId());
            if (watcher != null) {
                route(watcher, response);
            }
        }
    }

    private void onCreated(Watcher watcher, WatchResponse response) {
        if (response.getCanceled()) {
            if (!watcher.isRemoved) {
                onCancelled(watcher, response);
            }
        } else if (watcher.isRemoved) {
            cancel(response.getWatchId());
        } else {
            watcher.id = response.getWatchId();
            created.put(watcher.id, watcher);
            onConnected();
            watcher.watch.onCreated(response.getHeader());
            if (watcher.watch.wantsProgress()) {
                requestProgress(watcher.watch);
            }
        }
    }

    private void route(Watcher watcher, WatchResponse response) {
        if (response.getCanceled()) {
            onCancelled(watcher, response);
        } else if (response.getFragment() || watcher.fragments != null) {
            onFragment(watcher, response);
        } else if (response.getEventsCount() > 0) {
            onEvents(watcher, response);
        } else {
            watcher.watch.onProgress(response.getHeader());
        }
    }

    /// Large responses arrive in fragments, so that one that is too large fails only its own watch.
    private void onFragment(Watcher watcher, WatchResponse fragment) {
        var whole = watcher.fragments == null ? WatchResponse.newBuilder() : watcher.fragments;
        watcher.fragments = whole.addAllEvents(fragment.getEventsList());
        watcher.fragmentBytes += fragment.getSerializedSize();
        if (watcher.fragmentBytes > callContext.options().responseBytesMax()) {
            watcher.watch.fail(
                    failure(
                            FailureReason.TOO_LARGE,
                            "the changes are larger than Limits.responseBytesMax"));
        } else if (!fragment.getFragment()) {
            watcher.fragments = null;
            watcher.fragmentBytes = 0;
            onEvents(watcher, whole.build());
        }
    }

    private static void onEvents(Watcher watcher, WatchResponse response) {
        if (response.getEvents(0).getKv().getModRevision() >= watcher.neededRevision) {
            watcher.watch.onEvents(response);
            return;
        }
        var needed =
                response.getEventsList().stream()
                        .filter(event -> event.getKv().getModRevision() >= watcher.neededRevision)
                        .toList();
        if (!needed.isEmpty()) {
            watcher.watch.onEvents(WatchResponse.newBuilder().addAllEvents(needed).build());
        }
    }

    /// The client cancels the watcher too: etcd keeps a compacted one, which would withhold the
    /// progress of the stream. Older versions report progress even for that watcher, so only its
    /// position at its creation tells whether it has missed changes.
    private void onCancelled(Watcher watcher, WatchResponse response) {
        var watch = watcher.watch;
        var reason = response.getCancelReason();
        var compacted = response.getCompactRevision();
        remove(watch);
        if (compacted != 0 && compacted <= watcher.neededRevision) {
            add(watch); // It was rewound, and has missed nothing.
        } else if (compacted != 0) {
            var message = "changes before revision %d have been compacted".formatted(compacted);
            watch.fail(failure(FailureReason.COMPACTED, message));
        } else if (reason.endsWith("permission denied")) {
            watch.fail(failure(FailureReason.PERMISSION_DENIED, reason));
        } else if (!response.getCreated() || !reason.startsWith("balsa: ")) {
            watch.fail(failure(FailureReason.INVALID, reason));
        } else if (watchers.isEmpty()) { // The member is at capacity, and another may not be.
            fail(failure(FailureReason.OVERLOADED, reason));
        } else {
            watch.onRejected(failure(FailureReason.OVERLOADED, reason));
        }
    }

    private CallFailure failure(FailureReason reason, String message) {
        return new CallFailure(reason, "%s: %s".formatted(endpoint, message), false);
    }

    private void fail(CallFailure failure) {
        if (!isClosed) {
            multiplexer.onFailure(endpoint, failure);
        }
    }

    private final class Responses extends ClientCall.Listener<WatchResponse> {
        /// Requests the next response from a task of its own. Otherwise gRPC would keep the
        /// executor for as long as responses keep coming.
        @Override
        public void onMessage(WatchResponse response) {
            if (!isClosed) {
                onResponse(response);
                executor.execute(() -> call.request(1));
            }
        }

        @Override
        public void onClose(Status status, Metadata trailers) {
            fail(
                    status.isOk()
                            ? failure(FailureReason.STOPPED, "the member closed the watch")
                            : GrpcFailures.of(status.asException(trailers), endpoint, false));
        }
    }

    /// Tells a silent member from one that has no events to send, by calling it every second.
    ///
    /// gRPC sends keepalive pings at most every 10 s, and a member that has stopped applying
    /// entries still acknowledges them. The call is an empty transaction, which needs no
    /// permission.
    static final class Heartbeat {
        static final long INTERVAL_NANOS = SECONDS.toNanos(1);

        private final CallContext callContext;
        private final SerialExecutor executor;
        private final Channel member;
        private final Endpoint endpoint;
        private boolean isStopped;

        Heartbeat(
                CallContext callContext,
                SerialExecutor executor,
                Channel member,
                Endpoint endpoint) {
            this.callContext = callContext;
            this.executor = executor;
            this.member = member;
            this.endpoint = endpoint;
        }

        /// @param listener receives the failure of each heartbeat; null if the member has responded
        void start(Consumer<@Nullable CallFailure> listener) {
            if (isStopped) {
                return;
            }
            var timeout = callContext.options().attemptTimeout().toNanos();
            var options =
                    CallOptions.DEFAULT
                            .withExecutor(executor)
                            .withDeadline(callContext.runtime().deadlineAfter(timeout));
            var call = member.newCall(KVGrpc.getTxnMethod(), options);
            call.start(
                    new ClientCall.Listener<TxnResponse>() {
                        @Override
                        public void onClose(Status status, Metadata trailers) {
                            if (!isStopped) {
                                listener.accept(failure(status, trailers));
                                executor.executeAfter(INTERVAL_NANOS, () -> start(listener));
                            }
                        }
                    },
                    new Metadata());
            call.request(1);
            call.sendMessage(TxnRequest.getDefaultInstance());
            call.halfClose();
        }

        void stop() {
            isStopped = true;
        }

        /// A member that rejects the call for its load or for the client's login is not silent.
        private @Nullable CallFailure failure(Status status, Metadata trailers) {
            if (status.isOk()) {
                return null;
            }
            var failure = GrpcFailures.of(status.asException(trailers), endpoint, false);
            return switch (failure.reason()) {
                case OVERLOADED, LOGIN_EXPIRED -> null;
                case UNSUPPORTED -> failure;
                default -> failure.reason().isTransient() ? failure : null;
            };
        }
    }

    /// Serves the progress requests of a stream's watches in rounds of one request each.
    ///
    /// The protocol knows only the progress of a whole stream. The response to a round goes to the
    /// watches that had been created before the round began: etcd may send it after a later
    /// watcher's creation, although it says nothing about that watcher.
    static final class ProgressRequests {
        /// etcd drops a request while any watcher of the stream is catching up.
        private static final long RETRY_NANOS = MILLISECONDS.toNanos(200);

        private final SerialExecutor executor;
        private final Runnable send;
        private final Runnable onOverdue;
        private final Set<Watch> inRound = new LinkedHashSet<>();
        private final Set<Watch> waiting = new LinkedHashSet<>();
        private long round;
        private boolean isInFlight;

        /// @param send sends a progress request
        /// @param onOverdue runs before a request is repeated
        ProgressRequests(SerialExecutor executor, Runnable send, Runnable onOverdue) {
            this.executor = executor;
            this.send = send;
            this.onOverdue = onOverdue;
        }

        /// @param watch the member has created its watcher
        void add(Watch watch) {
            waiting.add(watch);
            beginRound();
        }

        void remove(Watch watch) {
            inRound.remove(watch);
            waiting.remove(watch);
        }

        void stop() {
            inRound.clear();
            waiting.clear();
        }

        /// A watch that is ahead of the member asks again later.
        void onResponse(ResponseHeader header) {
            var served = List.copyOf(inRound);
            inRound.clear();
            isInFlight = false;
            for (var watch : served) {
                if (!watch.onProgress(header)) {
                    executor.executeAfter(RETRY_NANOS, watch::wantProgress);
                } else if (!waiting.contains(watch)) {
                    watch.onProgressServed();
                }
            }
            beginRound();
        }

        private void beginRound() {
            if (!isInFlight && !waiting.isEmpty()) {
                inRound.addAll(waiting);
                waiting.clear();
                isInFlight = true;
                request(++round);
            }
        }

        private void request(long ofRound) {
            send.run();
            executor.executeAfter(RETRY_NANOS, () -> retry(ofRound));
        }

        private void retry(long ofRound) {
            if (!isInFlight || ofRound != round) {
                return;
            }
            if (inRound.isEmpty() && waiting.isEmpty()) {
                isInFlight = false;
            } else {
                onOverdue.run();
                request(ofRound);
            }
        }
    }
}

package io.balsa.cli.migrate;

import io.balsa.cli.terminal.CommandLineFailure;
import io.balsa.wire.etcd.Event;
import io.balsa.wire.etcd.WatchCreateRequest;
import io.balsa.wire.etcd.WatchGrpc;
import io.balsa.wire.etcd.WatchRequest;
import io.balsa.wire.etcd.WatchResponse;
import io.grpc.Status;
import io.grpc.stub.ClientCallStreamObserver;
import io.grpc.stub.ClientResponseObserver;

import org.jspecify.annotations.Nullable;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;

/// The changes of a cluster, revision by revision. Resumes where it left off after a member fails.
///
/// Confined to one thread.
final class ChangeFeed {
    /// The flow control window, in responses.
    private static final int AHEAD = 4;

    private final EtcdConnection source;
    private final Queue<List<Event>> revisions = new ArrayDeque<>();
    private long next;
    private @Nullable Stream stream;

    /// @param next the first revision to read
    ChangeFeed(EtcdConnection source, long next) {
        this.source = source;
        this.next = next;
    }

    /// Returns the changes of the next revision, or an empty list if there are none within `time`.
    ///
    /// @throws CommandLineFailure if the changes are compacted, or the server rejects the watch
    List<Event> poll(Duration time) throws InterruptedException {
        if (revisions.isEmpty()) {
            if (stream == null) {
                stream = new Stream();
                stream.open(source, next);
            }
            var message = stream.messages.poll(time.toMillis(), TimeUnit.MILLISECONDS);
            if (message != null) {
                take(stream, message);
            }
        }
        var changes = revisions.poll();
        return changes == null ? List.of() : changes;
    }

    private void take(Stream from, Message message) {
        if (message.failure != null) {
            if (!EtcdConnection.isTransient(message.failure)) {
                throw source.explain(message.failure);
            }
            stream = null;
            source.leave();
            EtcdConnection.pause();
            return;
        }
        var response = message.response;
        if (response.getCompactRevision() > 0) {
            throw CommandLineFailure.failed(
                    ("etcd has compacted its revisions before %d, and revision %d is"
                                    + " the next one to copy: start over from a new snapshot")
                            .formatted(response.getCompactRevision(), next));
        }
        if (response.getCanceled()) {
            throw CommandLineFailure.failed(
                    "etcd cancelled the watch: " + response.getCancelReason());
        }
        var changes = new ArrayList<Event>();
        for (var event : response.getEventsList()) {
            var revision = event.getKv().getModRevision();
            if (!changes.isEmpty() && changes.getLast().getKv().getModRevision() != revision) {
                revisions.add(List.copyOf(changes));
                changes.clear();
            }
            changes.add(event);
            next = revision + 1;
        }
        if (!changes.isEmpty()) {
            revisions.add(changes);
        }
        from.request();
    }

    /// What a watch received: a response, or the reason why it ended.
    private record Message(WatchResponse response, @Nullable Throwable failure) {}

    /// A watch on one member.
    private static final class Stream
            implements ClientResponseObserver<WatchRequest, WatchResponse> {
        final BlockingQueue<Message> messages = new LinkedBlockingQueue<>();
        private @Nullable ClientCallStreamObserver<WatchRequest> requests;

        void open(EtcdConnection source, long next) {
            var everything =
                    WatchCreateRequest.newBuilder()
                            .setKey(EtcdKeys.FIRST)
                            .setRangeEnd(EtcdKeys.FIRST)
                            .setStartRevision(next);
            WatchGrpc.newStub(source.channel())
                    .watch(this)
                    .onNext(WatchRequest.newBuilder().setCreateRequest(everything).build());
        }

        void request() {
            if (requests != null) {
                requests.request(1);
            }
        }

        @Override
        public void beforeStart(ClientCallStreamObserver<WatchRequest> begun) {
            requests = begun;
            begun.disableAutoRequestWithInitial(AHEAD);
        }

        @Override
        public void onNext(WatchResponse response) {
            messages.add(new Message(response, null));
        }

        @Override
        public void onError(Throwable failure) {
            messages.add(new Message(WatchResponse.getDefaultInstance(), failure));
        }

        @Override
        public void onCompleted() {
            onError(Status.UNAVAILABLE.asRuntimeException());
        }
    }
}

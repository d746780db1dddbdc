package io.balsa.cli.migrate;

import io.balsa.cli.migrate.EtcdConnection.EtcdKeys;
import io.balsa.cli.terminal.CommandLineFailure;
import io.balsa.wire.etcd.Event;
import io.balsa.wire.etcd.KeyValue;
import io.balsa.wire.etcd.WatchCreateRequest;
import io.balsa.wire.etcd.WatchGrpc;
import io.balsa.wire.etcd.WatchRequest;
import io.balsa.wire.etcd.WatchResponse;
import io.grpc.Channel;
import io.grpc.Status;
import io.grpc.stub.ClientCallStreamObserver;
import io.grpc.stub.ClientResponseObserver;

import org.jspecify.annotations.Nullable;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

/// The changes of a cluster, revision by revision. Resumes where it left off after a member fails.
///
/// etcd sends a watcher that is behind at most 1,000 revisions every 100 ms, which is less than it
/// can write. So the feed reads a backlog with several watchers, each for the next 1,000 revisions.
/// The last one stays for the changes that follow. They all read ahead while the caller writes.
///
/// Confined to one thread.
final class ChangeFeed {
    private static final int WATCHER_REVISIONS = 1_000;
    private static final int WATCHERS_MAX = 32;

    /// A watcher receives no more responses while this many bytes wait for the caller.
    private static final long AHEAD_BYTES = 1 << 20;

    /// etcd cancels a watch whose token has expired, and another login helps only then.
    private static final int CANCELLATIONS_MAX = 3;

    private final EtcdConnection source;
    private final Deque<Watcher> watchers = new ArrayDeque<>();
    private final Queue<List<KeyValue>> revisions = new ArrayDeque<>();

    /// The changes of revision [#next] so far.
    private final List<KeyValue> incomplete = new ArrayList<>();

    private long next;
    private int cancellations;

    /// @param next the first revision to read
    ChangeFeed(EtcdConnection source, long next) {
        this.source = source;
        this.next = next;
    }

    /// Returns the changes of the next revision, or an empty list if there are none within `time`.
    ///
    /// @param latest a revision that the cluster has reached
    /// @throws CommandLineFailure if the changes are compacted, or the server rejects the watch
    List<KeyValue> poll(long latest, Duration time) throws InterruptedException {
        while (revisions.isEmpty()) {
            startWatchers(latest);
            var watcher = watchers.getFirst();
            var message = watcher.poll(time);
            if (message == null) {
                return List.of();
            }
            if (!take(message)) {
                restart(watcher);
                return List.of();
            }
            while (next >= watchers.getFirst().end) {
                watchers.removeFirst().cancel();
                incomplete.clear();
            }
        }
        return revisions.remove();
    }

    private void startWatchers(long latest) {
        if (watchers.isEmpty()) {
            watchers.add(new Watcher(source.channel(), next).start());
        }
        while (watchers.size() < WATCHERS_MAX) {
            var last = watchers.getLast();
            var first = Math.max(last.first, next) + WATCHER_REVISIONS;
            if (first > latest) {
                return;
            }
            last.end = first;
            watchers.add(new Watcher(last.member, first).start());
        }
    }

    /// Returns false if the watcher has ended.
    private boolean take(Message message) {
        if (message.failure != null) {
            if (!source.isTransient(message.failure)) {
                throw source.explain(message.failure);
            }
            return false;
        }
        var response = message.response;
        if (response.getCompactRevision() > 0) {
            throw CommandLineFailure.failed(
                            "etcd is compacted at revision %d, but %d is the next one to copy"
                                    .formatted(response.getCompactRevision(), next))
                    .hint(Migration.START_OVER);
        }
        if (response.getCanceled()) {
            if (++cancellations > CANCELLATIONS_MAX) {
                throw CommandLineFailure.failed(
                        "etcd cancelled the watch: " + response.getCancelReason());
            }
            return false;
        }
        response.getEventsList().stream().map(Event::getKv).forEach(this::add);
        if (!response.getFragment()) {
            completeRevision();
        }
        return true;
    }

    private void add(KeyValue change) {
        if (change.getModRevision() > next) {
            completeRevision();
        }
        if (change.getModRevision() >= next) {
            next = change.getModRevision();
            incomplete.add(change);
        }
    }

    private void completeRevision() {
        if (!incomplete.isEmpty()) {
            revisions.add(List.copyOf(incomplete));
            incomplete.clear();
            next++;
            cancellations = 0;
        }
    }

    private void restart(Watcher ended) {
        watchers.forEach(Watcher::cancel);
        watchers.clear();
        incomplete.clear();
        source.leave(ended.member);
        EtcdConnection.pause();
    }

    /// What a watcher received: a response, or the reason why it ended.
    private record Message(WatchResponse response, @Nullable Throwable failure) {}

    /// A watch on one member, with a stream of its own for flow control.
    private static final class Watcher
            implements ClientResponseObserver<WatchRequest, WatchResponse> {
        final Channel member;
        final long first;

        /// The first revision of the next watcher.
        long end = Long.MAX_VALUE;

        private final BlockingQueue<Message> messages = new LinkedBlockingQueue<>();
        private final AtomicLong waitingBytes = new AtomicLong();
        private @Nullable ClientCallStreamObserver<WatchRequest> requests;

        Watcher(Channel member, long first) {
            this.member = member;
            this.first = first;
        }

        Watcher start() {
            var everything =
                    WatchCreateRequest.newBuilder()
                            .setKey(EtcdKeys.FIRST)
                            .setRangeEnd(EtcdKeys.FIRST)
                            .setFragment(true)
                            .setStartRevision(first);
            // A watcher that has caught up gets one response per revision: no thread hop for each.
            WatchGrpc.newStub(member)
                    .withExecutor(Runnable::run)
                    .watch(this)
                    .onNext(WatchRequest.newBuilder().setCreateRequest(everything).build());
            return this;
        }

        @Nullable Message poll(Duration time) throws InterruptedException {
            var message = messages.poll(time.toNanos(), TimeUnit.NANOSECONDS);
            if (message != null) {
                var bytes = message.response.getSerializedSize();
                var before = waitingBytes.getAndAdd(-bytes);
                if (before >= AHEAD_BYTES && before - bytes < AHEAD_BYTES) {
                    Objects.requireNonNull(requests).request(1);
                }
            }
            return message;
        }

        void cancel() {
            Objects.requireNonNull(requests).cancel("the next watcher continues", null);
        }

        @Override
        public void beforeStart(ClientCallStreamObserver<WatchRequest> begun) {
            requests = begun;
            begun.disableAutoRequestWithInitial(1);
        }

        @Override
        public void onNext(WatchResponse response) {
            var hasRoom = waitingBytes.addAndGet(response.getSerializedSize()) < AHEAD_BYTES;
            messages.add(new Message(response, null));
            if (hasRoom) {
                Objects.requireNonNull(requests).request(1);
            }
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

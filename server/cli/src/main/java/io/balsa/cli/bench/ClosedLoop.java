package io.balsa.cli.bench;

import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static java.util.concurrent.TimeUnit.NANOSECONDS;

import io.grpc.CallOptions;
import io.grpc.ClientCall;
import io.grpc.Metadata;
import io.grpc.Status;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;

/// Keeps a fixed number of requests in flight: each client sends its next request when the previous
/// one completes. After a failure the client pauses, so that a broken target is not flooded.
///
/// This is subject to coordinated omission: a target that stalls gets fewer requests, and the stall
/// counts only once per client. To measure latency at a fixed request rate, use another tool.
final class ClosedLoop<Q, A> {
    static final long REST_MILLIS = 10;

    private final Workload<Q, A> workload;
    private final Connections connections;
    private final RequestStatistics meter;
    private final long requestsMax;
    private final AtomicLong tickets = new AtomicLong();
    private final List<Client> clients;
    private final CountDownLatch running;
    private volatile boolean stopping;

    ClosedLoop(
            Workload<Q, A> workload, Connections connections, RequestStatistics meter, Size size) {
        this.workload = workload;
        this.connections = connections;
        this.meter = meter;
        this.requestsMax = size.requestsMax;
        this.clients = IntStream.range(0, size.clients).mapToObj(Client::new).toList();
        this.running = new CountDownLatch(size.clients);
    }

    /// @param clients requests in flight
    /// @param requestsMax stop after this many requests
    record Size(int clients, long requestsMax) {}

    void start() {
        clients.forEach(Client::next);
    }

    /// Stops sending. Requests in flight may still complete.
    void stop() {
        stopping = true;
    }

    /// Waits until no request is in flight. Returns false if that takes too long.
    boolean awaitEnd(long nanosMax) throws InterruptedException {
        return running.await(Math.max(0, nanosMax), NANOSECONDS);
    }

    /// Cancels requests that have been in flight for longer than this. Call it regularly: a timer
    /// for each request would cost more than the request.
    void cancelOverdue(long timeoutNanos) {
        clients.forEach(client -> client.cancelOverdue(timeoutNanos));
    }

    private final class Client extends ClientCall.Listener<A> {
        private long turn;
        private long sentNanos;
        private volatile @Nullable ClientCall<Q, A> call;
        private volatile boolean isTimedOut;

        Client(int number) {
            turn = number;
        }

        void next() {
            var ticket = stopping ? requestsMax : tickets.getAndIncrement();
            if (ticket >= requestsMax) {
                running.countDown();
                return;
            }
            var request = workload.request(ticket);
            var next =
                    connections.connection(turn++).newCall(workload.method(), CallOptions.DEFAULT);
            sentNanos = System.nanoTime();
            isTimedOut = false;
            call = next;
            next.start(this, new Metadata());
            next.request(2); // One response, plus one to detect an unexpected second.
            next.sendMessage(request);
            next.halfClose();
        }

        @Override
        public void onClose(Status status, Metadata trailers) {
            if (status.isOk()) {
                meter.succeeded(System.nanoTime() - sentNanos);
                next();
            } else {
                meter.failed(
                        isTimedOut
                                ? Status.DEADLINE_EXCEEDED.withDescription("timed out")
                                : status);
                var _ = connections.loops().schedule(this::next, REST_MILLIS, MILLISECONDS);
            }
        }

        /// Reads the call before its send time, so at worst it cancels a finished call, which is a
        /// no-op.
        void cancelOverdue(long timeoutNanos) {
            var current = call;
            if (current != null && System.nanoTime() - sentNanos > timeoutNanos) {
                isTimedOut = true;
                current.cancel("timed out", null);
            }
        }
    }
}

package io.balsa.benchmarks.service;

import static com.google.protobuf.ByteString.copyFromUtf8;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.common.util.concurrent.ListenableFuture;

import io.balsa.wire.etcd.KVGrpc;
import io.balsa.wire.etcd.LeaseGrantRequest;
import io.balsa.wire.etcd.LeaseGrpc;
import io.balsa.wire.etcd.LeaseKeepAliveRequest;
import io.balsa.wire.etcd.LeaseKeepAliveResponse;
import io.balsa.wire.etcd.PutRequest;
import io.balsa.wire.etcd.RangeRequest;
import io.balsa.wire.etcd.RequestOp;
import io.balsa.wire.etcd.TxnRequest;
import io.balsa.wire.etcd.WatchCreateRequest;
import io.balsa.wire.etcd.WatchRequest;
import io.grpc.CallOptions;
import io.grpc.ClientCall;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import io.grpc.netty.NettyChannelBuilder;
import io.grpc.stub.StreamObserver;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.LongAdder;
import java.util.regex.Pattern;
import java.util.stream.Gatherers;

/// A running server, used through etcd's API.
final class RunningServer implements AutoCloseable {
    private static final double TICKS_PER_SECOND = 100; // The index of `utime` in `/proc/PID/stat`.
    private static final int USER_TICKS = 13;
    private static final int IN_FLIGHT_MAX = 500;
    private static final Pattern HEAP = Pattern.compile("(?:Total +\\d+ +|# HeapAlloc = )(\\d+)");

    private final String name;
    private final long pid;
    private final ManagedChannel channel;
    private final List<ClientCall<WatchRequest, WatchCount>> streams = new ArrayList<>();
    private final LongAdder created = new LongAdder();
    private final LongAdder events = new LongAdder();

    /// @param description such as `etcd=127.0.0.1:2379@4711`, where 4711 is the process ID
    RunningServer(String description) {
        var parts = description.split("[=:@]", -1);
        name = parts[0];
        pid = Long.parseLong(parts[3]);
        channel =
                NettyChannelBuilder.forAddress(parts[1], Integer.parseInt(parts[2]))
                        .usePlaintext()
                        .directExecutor()
                        .disableRetry()
                        .maxInboundMessageSize(Integer.MAX_VALUE)
                        .build();
    }

    ManagedChannel channel() {
        return channel;
    }

    String name() {
        return name;
    }

    /// Creates prefix watches, spread evenly over the streams, and returns once all are
    /// established.
    void watch(List<String> prefixes, int streamCount) throws InterruptedException {
        watch(prefixes, streamCount, false);
    }

    /// The same, optionally with previous key-values.
    void watch(List<String> prefixes, int streamCount, boolean previous)
            throws InterruptedException {
        for (var i = 0; i < streamCount; i++) {
            var stream = channel.newCall(WatchCount.METHOD, CallOptions.DEFAULT);
            stream.start(new Counting(), new Metadata());
            stream.request(Integer.MAX_VALUE);
            streams.add(stream);
        }
        for (var i = 0; i < prefixes.size(); i++) {
            var prefix = prefixes.get(i);
            var create =
                    WatchCreateRequest.newBuilder()
                            .setPrevKv(previous)
                            .setKey(copyFromUtf8(prefix))
                            .setRangeEnd(copyFromUtf8(afterPrefix(prefix)));
            streams.get(i % streamCount)
                    .sendMessage(WatchRequest.newBuilder().setCreateRequest(create).build());
        }
        while (created.sum() < prefixes.size()) {
            TimeUnit.MILLISECONDS.sleep(1);
        }
    }

    /// The exclusive end of a prefix's key range.
    private static String afterPrefix(String prefix) {
        var last = prefix.length() - 1;
        return prefix.substring(0, last) + (char) (prefix.charAt(last) + 1);
    }

    /// Cancels all watches.
    void cancelWatches() {
        streams.forEach(stream -> stream.cancel("measured", null));
        streams.clear();
        created.reset();
    }

    long events() {
        return events.sum();
    }

    /// Writes the keys round-robin for the given time, with a fixed number of requests in flight.
    /// Returns the number of keys written.
    ///
    /// @param keysPerRequest 1 for single puts, more for transactions
    long write(List<String> keys, int keysPerRequest, int inFlight, long nanos)
            throws InterruptedException {
        var value = copyFromUtf8("v".repeat(100));
        var puts =
                keys.stream()
                        .map(key ->
                                PutRequest.newBuilder()
                                        .setKey(copyFromUtf8(key))
                                        .setValue(value)
                                        .build())
                        .toList();
        if (keysPerRequest == 1) {
            return new Writers<>(KVGrpc.getPutMethod(), puts).run(inFlight, nanos);
        }
        var transactions =
                puts.stream()
                        .map(put -> RequestOp.newBuilder().setRequestPut(put).build())
                        .gather(Gatherers.windowFixed(keysPerRequest))
                        .filter(some -> some.size() == keysPerRequest)
                        .map(some -> TxnRequest.newBuilder().addAllSuccess(some).build())
                        .toList();
        return keysPerRequest
                * new Writers<>(KVGrpc.getTxnMethod(), transactions).run(inFlight, nanos);
    }

    /// Each response triggers the next request, so that the load generator takes little CPU from
    /// the server.
    private final class Writers<Q, A> extends ClientCall.Listener<A> {
        private final MethodDescriptor<Q, A> method;
        private final List<Q> requests;
        private final AtomicInteger sent = new AtomicInteger();
        private final LongAdder acknowledged = new LongAdder();
        private final Semaphore ended = new Semaphore(0);
        private volatile long endNanos;
        private volatile Status failure = Status.OK;

        Writers(MethodDescriptor<Q, A> method, List<Q> requests) {
            this.method = method;
            this.requests = requests;
        }

        /// Returns the number of requests.
        long run(int inFlight, long nanos) throws InterruptedException {
            endNanos = System.nanoTime() + nanos;
            for (var i = 0; i < inFlight; i++) {
                next();
            }
            ended.acquire(inFlight);
            if (!failure.isOk()) {
                throw new IllegalStateException("%s failed a write: %s".formatted(name, failure));
            }
            return acknowledged.sum();
        }

        private void next() {
            var call = channel.newCall(method, CallOptions.DEFAULT);
            call.start(this, new Metadata());
            call.request(2); // One response, and one more to detect a duplicate.
            call.sendMessage(requests.get(sent.getAndIncrement() % requests.size()));
            call.halfClose();
        }

        @Override
        public void onClose(Status status, Metadata trailers) {
            if (status.isOk()) {
                acknowledged.increment();
            } else {
                failure = status;
            }
            if (status.isOk() && System.nanoTime() < endNanos) {
                next();
            } else {
                ended.release();
            }
        }
    }

    /// Grants leases with IDs 1 to `count` and a TTL of one hour.
    void grant(int count) throws Exception {
        var stub = LeaseGrpc.newFutureStub(channel);
        var grants = new ArrayList<ListenableFuture<?>>();
        for (var id = 1; id <= count; id++) {
            var request = LeaseGrantRequest.newBuilder().setID(id).setTTL(3_600).build();
            add(grants, stub.leaseGrant(request));
        }
        for (var grant : grants) {
            var _ = grant.get();
        }
    }

    /// Limits the requests in flight, because etcd rejects too many concurrent ones.
    private static void add(List<ListenableFuture<?>> requests, ListenableFuture<?> next)
            throws Exception {
        requests.add(next);
        if (requests.size() > IN_FLIGHT_MAX) {
            var _ = requests.get(requests.size() - IN_FLIGHT_MAX).get();
        }
    }

    /// Renews each lease once over one stream, and waits for the responses.
    void renew(int count) throws InterruptedException {
        var responses = new CountDownLatch(count);
        var requests =
                LeaseGrpc.newStub(channel)
                        .leaseKeepAlive(
                                new StreamObserver<LeaseKeepAliveResponse>() {
                                    @Override
                                    public void onNext(LeaseKeepAliveResponse response) {
                                        responses.countDown();
                                    }

                                    @Override
                                    public void onError(Throwable failure) {}

                                    @Override
                                    public void onCompleted() {}
                                });
        for (var id = 1; id <= count; id++) {
            requests.onNext(LeaseKeepAliveRequest.newBuilder().setID(id).build());
        }
        responses.await();
        requests.onCompleted();
    }

    /// Lists a prefix in pages, all at the revision of the first page, as Kubernetes does. Returns
    /// the number of keys.
    int list(String prefix, int pageSize) {
        var stub = KVGrpc.newBlockingStub(channel);
        var next = copyFromUtf8(prefix);
        var end = copyFromUtf8(afterPrefix(prefix));
        var revision = 0L;
        var count = 0;
        while (true) {
            var page =
                    stub.range(
                            RangeRequest.newBuilder()
                                    .setKey(next)
                                    .setRangeEnd(end)
                                    .setLimit(pageSize)
                                    .setRevision(revision)
                                    .build());
            count += page.getKvsCount();
            if (!page.getMore()) {
                return count;
            }
            revision = revision == 0 ? page.getHeader().getRevision() : revision;
            next = page.getKvs(page.getKvsCount() - 1).getKey().concat(copyFromUtf8("\0"));
        }
    }

    /// Writes each key once.
    void fill(List<String> keys, int valueBytes) throws Exception {
        var value = copyFromUtf8("v".repeat(valueBytes));
        var stub = KVGrpc.newFutureStub(channel);
        var puts = new ArrayList<ListenableFuture<?>>();
        for (var key : keys) {
            add(
                    puts,
                    stub.put(
                            PutRequest.newBuilder()
                                    .setKey(copyFromUtf8(key))
                                    .setValue(value)
                                    .build()));
        }
        for (var put : puts) {
            var _ = put.get();
        }
    }

    /// The CPU time that the server has used.
    double cpuSeconds() throws IOException {
        var fields = Files.readString(Path.of("/proc", "" + pid, "stat")).split(" ", -1);
        var ticks = Long.parseLong(fields[USER_TICKS]) + Long.parseLong(fields[USER_TICKS + 1]);
        return ticks / TICKS_PER_SECOND;
    }

    /// The server's live heap after a garbage collection. etcd needs `--enable-pprof`.
    long heapBytes() throws IOException {
        var program = Path.of("/proc", "" + pid, "exe").toRealPath();
        try (var report =
                program.endsWith("java")
                        ? new ProcessBuilder(
                                        program.resolveSibling("jcmd").toString(),
                                        "" + pid,
                                        "GC.class_histogram")
                                .start()
                                .getInputStream()
                        : URI.create(
                                        "http://%s/debug/pprof/heap?gc=1&debug=1"
                                                .formatted(channel.authority()))
                                .toURL()
                                .openStream()) {
            var total = HEAP.matcher(new String(report.readAllBytes(), UTF_8));
            if (!total.find()) {
                throw new IOException(name + " did not report its heap size");
            }
            return Long.parseLong(total.group(1));
        }
    }

    @Override
    public void close() {
        channel.shutdownNow();
    }

    private final class Counting extends ClientCall.Listener<WatchCount> {
        @Override
        public void onMessage(WatchCount count) {
            if (count.isCreated()) {
                created.increment();
            }
            events.add(count.events());
        }
    }
}

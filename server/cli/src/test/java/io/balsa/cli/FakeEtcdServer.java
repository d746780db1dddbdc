package io.balsa.cli;

import com.google.protobuf.ByteString;

import io.balsa.wire.etcd.DeleteRangeRequest;
import io.balsa.wire.etcd.DeleteRangeResponse;
import io.balsa.wire.etcd.KVGrpc;
import io.balsa.wire.etcd.KeyValue;
import io.balsa.wire.etcd.PutRequest;
import io.balsa.wire.etcd.PutResponse;
import io.balsa.wire.etcd.RangeRequest;
import io.balsa.wire.etcd.RangeResponse;
import io.balsa.wire.etcd.ResponseHeader;
import io.grpc.Server;
import io.grpc.Status;
import io.grpc.netty.NettyServerBuilder;
import io.grpc.stub.StreamObserver;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;

/// A small server of etcd's KV service for tests. It counts requests, and can delay or fail them.
public final class FakeEtcdServer extends KVGrpc.KVImplBase implements AutoCloseable {
    private final NavigableMap<ByteString, KeyValue> keyValues =
            new TreeMap<>(ByteString.unsignedLexicographicalComparator());
    private final List<Runnable> heldBack = new ArrayList<>();
    private final Server server;
    private final String endpoint;
    private long revision = 1;
    private boolean isHolding;

    /// The number of requests received, and the maximum number in flight at the same time.
    public final AtomicLong puts = new AtomicLong();

    public final AtomicLong ranges = new AtomicLong();
    public final AtomicInteger inFlight = new AtomicInteger();
    public final AtomicInteger inFlightMax = new AtomicInteger();

    /// Every put with a number divisible by this fails as unavailable; 0 for none.
    public volatile int failEvery;

    public FakeEtcdServer() throws IOException {
        this(_ -> {});
    }

    /// A server whose settings `more` can change before it starts.
    public FakeEtcdServer(Consumer<NettyServerBuilder> more) throws IOException {
        var any = new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);
        var builder = NettyServerBuilder.forAddress(any).addService(this);
        more.accept(builder);
        server = builder.build().start();
        endpoint = "127.0.0.1:" + server.getPort();
    }

    public String endpoint() {
        return endpoint;
    }

    /// Holds back all responses until [#release].
    public synchronized void hold() {
        isHolding = true;
    }

    public synchronized void release() {
        isHolding = false;
        heldBack.forEach(Runnable::run);
        heldBack.clear();
    }

    @Override
    public void put(PutRequest request, StreamObserver<PutResponse> response) {
        var number = puts.incrementAndGet();
        arrive(() -> {
            if (failEvery > 0 && number % failEvery == 0) {
                response.onError(
                        Status.UNAVAILABLE
                                .withDescription("etcdserver: no leader")
                                .asRuntimeException());
                return;
            }
            store(request);
            response.onNext(PutResponse.newBuilder().setHeader(header()).build());
            response.onCompleted();
        });
    }

    @Override
    public void range(RangeRequest request, StreamObserver<RangeResponse> response) {
        ranges.incrementAndGet();
        arrive(() -> {
            var all = List.copyOf(range(request.getKey(), request.getRangeEnd()).values());
            var limit =
                    request.getLimit() > 0 ? Math.min(request.getLimit(), all.size()) : all.size();
            response.onNext(
                    RangeResponse.newBuilder()
                            .setHeader(header())
                            .addAllKvs(all.subList(0, (int) limit))
                            .setCount(all.size())
                            .setMore(limit < all.size())
                            .build());
            response.onCompleted();
        });
    }

    @Override
    public void deleteRange(
            DeleteRangeRequest request, StreamObserver<DeleteRangeResponse> response) {
        arrive(() -> {
            var range = range(request.getKey(), request.getRangeEnd());
            var deleted = range.size();
            range.clear();
            revision++;
            response.onNext(
                    DeleteRangeResponse.newBuilder()
                            .setHeader(header())
                            .setDeleted(deleted)
                            .build());
            response.onCompleted();
        });
    }

    public synchronized int size() {
        return keyValues.size();
    }

    private synchronized void arrive(Runnable work) {
        inFlightMax.accumulateAndGet(inFlight.incrementAndGet(), Math::max);
        Runnable ending =
                () -> {
                    inFlight.decrementAndGet();
                    work.run();
                };
        if (isHolding) {
            heldBack.add(ending);
        } else {
            ending.run();
        }
    }

    private void store(PutRequest request) {
        revision++;
        var old = keyValues.get(request.getKey());
        keyValues.put(
                request.getKey(),
                KeyValue.newBuilder()
                        .setKey(request.getKey())
                        .setValue(request.getValue())
                        .setVersion(old == null ? 1 : old.getVersion() + 1)
                        .setCreateRevision(old == null ? revision : old.getCreateRevision())
                        .setModRevision(revision)
                        .build());
    }

    private NavigableMap<ByteString, KeyValue> range(ByteString first, ByteString end) {
        if (end.isEmpty()) {
            return keyValues.subMap(first, true, first, true);
        }
        var isOpen = end.size() == 1 && end.byteAt(0) == 0;
        return isOpen ? keyValues.tailMap(first, true) : keyValues.subMap(first, true, end, false);
    }

    private ResponseHeader header() {
        return ResponseHeader.newBuilder().setRevision(revision).build();
    }

    @Override
    public void close() {
        server.shutdownNow();
    }
}

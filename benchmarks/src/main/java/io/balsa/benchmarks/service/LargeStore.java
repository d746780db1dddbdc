package io.balsa.benchmarks.service;

import static com.google.protobuf.ByteString.copyFromUtf8;

import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static java.util.concurrent.TimeUnit.NANOSECONDS;
import static java.util.concurrent.TimeUnit.SECONDS;

import com.google.protobuf.ByteString;

import io.balsa.wire.etcd.CompactionRequest;
import io.balsa.wire.etcd.KVGrpc;
import io.balsa.wire.etcd.MaintenanceGrpc;
import io.balsa.wire.etcd.PutRequest;
import io.balsa.wire.etcd.StatusRequest;
import io.balsa.wire.etcd.StatusResponse;

import org.HdrHistogram.ConcurrentHistogram;
import org.HdrHistogram.Histogram;
import org.jspecify.annotations.Nullable;

import java.util.Collections;
import java.util.SplittableRandom;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.LongPredicate;
import java.util.function.LongToIntFunction;

/// The loads of `benchmarks/run large-store`, on one running server, with random values of 10 KB.
///
/// Arguments: the server as for [RunningServer], the number of keys, and then `fill`, `watch
/// SECONDS` or `compact SECONDS`.
public final class LargeStore {
    private static final int VALUE_BYTES = 10_000;
    private static final int WRITERS = 32;
    private static final int WATCHERS = 5;
    private static final int KEYS_PER_NAMESPACE = 10_000;
    private static final String PREFIX = "/registry/pods/";
    private static final double MIB = 1 << 20;

    private final RunningServer server;
    private final int keys;
    private final SplittableRandom random = new SplittableRandom();
    private final byte[] noise = new byte[16 << 20];

    /// The result of a load.
    private record Puts(Histogram micros, double seconds) {
        double perSecond() {
            return micros.getTotalCount() / seconds;
        }

        double p99Millis() {
            return micros.getValueAtPercentile(99) / 1e3;
        }

        @Override
        public String toString() {
            return "%.0f puts/s, p99 %.1f ms".formatted(perSecond(), p99Millis());
        }
    }

    private LargeStore(RunningServer server, int keys) {
        this.server = server;
        this.keys = keys;
        random.nextBytes(noise);
    }

    public static void main(String[] arguments) throws Exception {
        try (var server = new RunningServer(arguments[0])) {
            var store = new LargeStore(server, Integer.parseInt(arguments[1]));
            switch (arguments[2]) {
                case "fill" -> store.fill();
                case "watch" -> store.watch(Integer.parseInt(arguments[3]));
                case "compact" -> store.compact(Integer.parseInt(arguments[3]));
                default -> throw new IllegalArgumentException("unknown load " + arguments[2]);
            }
        }
    }

    /// Writes each key, and then as many updates of random keys, so that no file dies as a whole.
    private void fill() throws Exception {
        var _ = put(sent -> sent < 1_000, _ -> 0);
        var empty = server.heapBytes();
        System.out.println("fill         " + put(sent -> sent < keys, sent -> (int) sent));
        var live = server.heapBytes();
        System.out.println("history      " + put(sent -> sent < keys, this::anyKey));
        var all = server.heapBytes();
        System.out.printf(
                "heap         %.0f MiB; %.0f B and the key for each live key, %.1f B"
                        + " for each retained revision%n",
                all / MIB,
                (double) (live - empty) / keys - key(0).size(),
                (double) (all - live) / keys);
    }

    /// Updates under watchers with previous key-values, while one namespace after another is
    /// listed.
    private void watch(int seconds) throws Exception {
        server.watch(Collections.nCopies(WATCHERS, PREFIX), WATCHERS, true);
        var updates = new FutureTask<>(() -> update(seconds));
        Thread.ofPlatform().start(updates);
        var listed = 0L;
        for (var first = 0; !updates.isDone(); first = (first + KEYS_PER_NAMESPACE) % keys) {
            listed += server.list(namespace(first), 500);
        }
        var puts = updates.get();
        var events = WATCHERS * puts.micros.getTotalCount();
        var end = System.nanoTime() + TimeUnit.MINUTES.toNanos(2);
        while (server.events() < events) {
            if (System.nanoTime() > end) {
                throw new IllegalStateException(
                        "only %d of %d events arrived".formatted(server.events(), events));
            }
            MILLISECONDS.sleep(10);
        }
        System.out.printf(
                "watched      %s; %d events; %.0f keys/s listed%n",
                puts, events, listed / puts.seconds);
    }

    /// Updates before and after a compaction of the whole history.
    private void compact(int seconds) throws InterruptedException {
        var _ = update(seconds / 2); // Warm-up.
        var usual = update(seconds);
        compactAt(status().getHeader().getRevision());
        var cleaning = update(seconds);
        System.out.println("usual        " + usual);
        System.out.printf(
                "compacted    %s: %.2f of the throughput, %.2f times the p99%n",
                cleaning,
                cleaning.perSecond() / usual.perSecond(),
                cleaning.p99Millis() / usual.p99Millis());
    }

    private void compactAt(long revision) {
        var _ =
                KVGrpc.newBlockingStub(server.channel())
                        .compact(CompactionRequest.newBuilder().setRevision(revision).build());
    }

    private StatusResponse status() {
        return MaintenanceGrpc.newBlockingStub(server.channel())
                .status(StatusRequest.getDefaultInstance());
    }

    private Puts update(int seconds) throws InterruptedException {
        var end = System.nanoTime() + SECONDS.toNanos(seconds);
        return put(_ -> System.nanoTime() < end, this::anyKey);
    }

    private int anyKey(long sent) {
        return random.nextInt(keys);
    }

    /// Both functions get the number of puts that were sent so far.
    private Puts put(LongPredicate continues, LongToIntFunction keyNumber)
            throws InterruptedException {
        var stub = KVGrpc.newFutureStub(server.channel());
        var slots = new Semaphore(WRITERS);
        var micros = new ConcurrentHistogram(3);
        var failure = new AtomicReference<@Nullable Throwable>();
        var start = System.nanoTime();
        for (var sent = 0L; failure.get() == null && continues.test(sent); sent++) {
            var value =
                    ByteString.copyFrom(
                            noise, random.nextInt(noise.length - VALUE_BYTES), VALUE_BYTES);
            slots.acquire();
            var sentAt = System.nanoTime();
            var response =
                    stub.put(
                            PutRequest.newBuilder()
                                    .setKey(key(keyNumber.applyAsInt(sent)))
                                    .setValue(value)
                                    .build());
            response.addListener(
                    () -> {
                        if (response.state() == Future.State.FAILED) {
                            failure.set(response.exceptionNow());
                        }
                        micros.recordValue(NANOSECONDS.toMicros(System.nanoTime() - sentAt));
                        slots.release();
                    },
                    Runnable::run);
        }
        slots.acquire(WRITERS);
        if (failure.get() != null) {
            throw new IllegalStateException(server.name() + " failed a put", failure.get());
        }
        return new Puts(micros, (System.nanoTime() - start) / 1e9);
    }

    private static String namespace(int key) {
        return PREFIX + "namespace-" + (10_000 + key / KEYS_PER_NAMESPACE) + "/";
    }

    private static ByteString key(int number) {
        return copyFromUtf8(namespace(number) + "pod-" + (100_000_000 + number));
    }
}

package io.balsa.server.kernel.request.admission;

import static org.assertj.core.api.Assertions.assertThat;

import static java.util.concurrent.TimeUnit.MINUTES;

import io.balsa.server.kernel.runtime.TestRuntime;

import org.junit.jupiter.api.Test;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;

class AdmissionControllerTest {
    @Test
    void resultsDoNotPileUpBeforeTheyAreEncoded() {
        var requester = new Requester("owner", "connection", new Cancellation());
        var allQueued = new CompletableFuture<Void>();
        var unencoded = new AtomicInteger();
        try (var runtime = new TestRuntime(System::nanoTime)) {
            var admission = new AdmissionController(runtime, MINUTES.toNanos(1));
            var counts =
                    Stream.generate(() ->
                                    admission
                                            .compute(
                                                    requester,
                                                    () -> {
                                                        allQueued.join();
                                                        return unencoded.incrementAndGet();
                                                    })
                                            .thenCompose(_ ->
                                                    admission.encode(
                                                            requester, unencoded::getAndDecrement)))
                            .limit(4L * runtime.count())
                            .toList();
            allQueued.complete(null);

            assertThat(counts).allMatch(count -> count.join() <= runtime.count());
        }
    }
}

package io.balsa.cli.terminal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import static java.util.concurrent.TimeUnit.MINUTES;

import org.junit.jupiter.api.Test;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;

class ProgressBarTest {
    private final StringWriter err = new StringWriter();

    @Test
    void showsProgressAndClearsItsLine() throws Exception {
        var waiting = new ProgressBar(new PrintWriter(err), true, 0);
        var future = new CompletableFuture<String>();
        var polls = new AtomicInteger();

        var given =
                waiting.await(
                        future,
                        () -> {
                            if (polls.incrementAndGet() == 2) {
                                future.complete("done");
                            }
                            return ProgressBar.Step.of("catching up", 1, 2);
                        });

        assertThat(given).isEqualTo("done");
        assertThat(err.toString())
                .contains("catching up [████████████············]  50 %")
                .endsWith("\r\033[K");
    }

    @Test
    void isSilentWithoutATerminal() throws Exception {
        var waiting = new ProgressBar(new PrintWriter(err), false, 0);

        assertThat(
                        waiting.await(
                                CompletableFuture.completedFuture("x"),
                                () -> ProgressBar.Step.of("")))
                .isEqualTo("x");
        assertThat(err.toString()).isEmpty();
    }

    @Test
    void isSilentAtFirst() throws Exception {
        var waiting = new ProgressBar(new PrintWriter(err), true, Long.MAX_VALUE);
        var future = new CompletableFuture<String>();
        Thread.ofVirtual().start(() -> future.complete("x"));

        assertThat(waiting.await(future, () -> ProgressBar.Step.of("waiting"))).isEqualTo("x");
        assertThat(err.toString()).isEmpty();
    }

    @Test
    void showsTheProgressOfWorkAndReturnsItsResult() throws Exception {
        var progress = new ProgressBar(new PrintWriter(err), true, 0);
        var seen = new CountDownLatch(1);

        var result =
                progress.during(
                        () -> {
                            seen.countDown();
                            return ProgressBar.Step.of("checking the log", 1, 4);
                        },
                        () -> {
                            assertThat(awaited(seen)).isTrue();
                            return "intact";
                        });

        assertThat(result).isEqualTo("intact");
        assertThat(err.toString()).contains("checking the log [██████").endsWith("\r\033[K");
    }

    @Test
    void propagatesTheFailureOfWork() {
        var progress = new ProgressBar(new PrintWriter(err), false, 0);

        assertThatThrownBy(() ->
                        progress.during(
                                () -> ProgressBar.Step.of(""),
                                () -> {
                                    throw new IOException("no such disk");
                                }))
                .isInstanceOf(IOException.class)
                .hasMessage("no such disk");
    }

    private static boolean awaited(CountDownLatch latch) {
        try {
            return latch.await(1, MINUTES);
        } catch (InterruptedException interrupted) {
            throw new AssertionError(interrupted);
        }
    }
}

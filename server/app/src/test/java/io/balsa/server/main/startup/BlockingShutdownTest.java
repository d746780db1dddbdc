package io.balsa.server.main.startup;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.base.thread.OpenResources;
import io.balsa.server.main.startup.ProcessPlatform.BlockingShutdown;

import org.junit.jupiter.api.Test;

import java.util.concurrent.CompletableFuture;

class BlockingShutdownTest {
    /// The next step must see the interrupt too, so that the port does not wait for its calls.
    @Test
    void anInterruptEndsTheWaitForALeadershipTransfer() {
        var shutdown = new BlockingShutdown(new OpenResources(), () -> {});
        var isInterrupted = new CompletableFuture<Boolean>();

        Thread.currentThread().interrupt();
        shutdown.await(
                new CompletableFuture<>(), () -> isInterrupted.complete(Thread.interrupted()));

        assertThat(isInterrupted).isCompletedWithValue(true);
    }
}

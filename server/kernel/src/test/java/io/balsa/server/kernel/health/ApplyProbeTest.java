package io.balsa.server.kernel.health;

import static org.assertj.core.api.Assertions.assertThat;

import static java.util.concurrent.CompletableFuture.completedFuture;

import io.balsa.server.kernel.runtime.ManualScheduler;

import org.junit.jupiter.api.Test;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;

class ApplyProbeTest {
    private final Queue<CompletableFuture<?>> reads = new ArrayDeque<>();
    private final ManualScheduler scheduler = new ManualScheduler();

    @Test
    void reportsAnApplyThreadThatServesNoReadAndItsRecovery() {
        reads.add(new CompletableFuture<>());
        reads.add(completedFuture(1));
        var probe = new ApplyProbe(reads::remove, scheduler);
        var stuck = probe.problem();
        scheduler.advance(Duration.ofSeconds(3));

        assertThat(stuck.resultNow())
                .hasValueSatisfying(problem -> assertThat(problem).contains("apply thread"));
        assertThat(probe.problem().join()).isEmpty();
    }

    @Test
    void callersShareACheck() {
        var read = new CompletableFuture<Integer>();
        reads.add(read);
        var probe = new ApplyProbe(reads::remove, scheduler);

        var checks = List.of(probe.problem(), probe.problem());
        read.complete(1);

        assertThat(checks)
                .allSatisfy(check -> assertThat(check).isCompletedWithValue(Optional.empty()));
    }
}

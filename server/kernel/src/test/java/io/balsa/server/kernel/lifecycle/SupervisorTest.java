package io.balsa.server.kernel.lifecycle;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import static java.util.concurrent.CompletableFuture.completedFuture;

import io.balsa.raft.model.MemberId;
import io.balsa.server.kernel.membership.Address;
import io.balsa.server.kernel.membership.Automation;
import io.balsa.server.kernel.runtime.ManualScheduler;

import org.junit.jupiter.api.Test;

import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicReference;

class SupervisorTest {
    private static final Intent JOINS =
            new Intent(
                    "b",
                    Address.parse("b:1"),
                    MemberId.of(2),
                    0,
                    0,
                    new Intent.Joining(List.of(Address.parse("a:1")), false),
                    false,
                    true,
                    Automation.NONE,
                    1);

    private final ManualScheduler clock = new ManualScheduler();
    private final AtomicReference<PeerNetwork> network =
            new AtomicReference<>((_, _) -> completedFuture(new TreeMap<>()));

    /// Has an empty directory.
    private Platform platform() {
        return (Platform)
                Proxy.newProxyInstance(
                        Platform.class.getClassLoader(),
                        new Class<?>[] {Platform.class},
                        (_, method, _) ->
                                switch (method.getName()) {
                                    case "intent" -> JOINS;
                                    case "random" -> new SplittableRandom(1);
                                    case "network" -> network.get();
                                    default -> null;
                                });
    }

    @Test
    void endsIfItCannotReadASurvey() {
        network.set((_, _) -> completedFuture(new TreeMap<>(Map.of("a:1", completedFuture(null)))));
        var supervisor = new Supervisor(platform(), clock);

        supervisor.start();
        clock.advance(Duration.ofSeconds(1));

        assertThat(supervisor.end().getNow(null)).hasCauseInstanceOf(NullPointerException.class);
    }

    @Test
    void endsIfALaterStepThrowsAnError() {
        var error = new NoClassDefFoundError();
        var supervisor = new Supervisor(platform(), clock);
        supervisor.start();
        clock.advance(Duration.ofSeconds(1));

        network.set((_, _) -> {
            throw error;
        });

        assertThatThrownBy(() -> clock.advance(Duration.ofSeconds(1))).isSameAs(error);
        assertThat(supervisor.end().getNow(null)).hasCause(error);
    }
}

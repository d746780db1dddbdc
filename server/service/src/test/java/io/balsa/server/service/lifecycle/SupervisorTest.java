package io.balsa.server.service.lifecycle;

import static org.assertj.core.api.Assertions.assertThat;

import static java.util.concurrent.CompletableFuture.completedFuture;

import io.balsa.raft.model.MemberId;
import io.balsa.server.service.autopilot.Autopilot.AutopilotSettings;
import io.balsa.server.service.lifecycle.Supervisor.Machine;
import io.balsa.server.service.lifecycle.Supervisor.PeerNetwork;
import io.balsa.server.service.membership.Address;
import io.balsa.server.service.runtime.ManualScheduler;

import org.junit.jupiter.api.Test;

import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.List;
import java.util.TreeMap;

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
                    new AutopilotSettings(false, 0, 0, 0),
                    1);

    /// Has an empty directory and silent peers, and throws `error` when it should listen.
    private static Machine failingWith(Error error) {
        PeerNetwork silent = (_, _) -> completedFuture(new TreeMap<>());
        return (Machine)
                Proxy.newProxyInstance(
                        Machine.class.getClassLoader(),
                        new Class<?>[] {Machine.class},
                        (_, method, _) ->
                                switch (method.getName()) {
                                    case "intent" -> JOINS;
                                    case "network" -> silent;
                                    case "listen" -> throw error;
                                    default -> null;
                                });
    }

    @Test
    void endsIfItCannotHandleASurvey() {
        var error = new NoClassDefFoundError();
        var clock = new ManualScheduler();
        var supervisor = new Supervisor(failingWith(error), clock);

        supervisor.start();
        clock.advance(Duration.ofSeconds(1));

        assertThat(supervisor.end()).isCompleted();
        assertThat(supervisor.end().join()).hasCause(error);
    }
}

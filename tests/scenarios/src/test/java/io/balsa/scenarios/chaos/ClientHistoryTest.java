package io.balsa.scenarios.chaos;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.client.CallFailure;
import io.balsa.client.FailureReason;
import io.balsa.raft.testkit.history.Register;
import io.balsa.raft.testkit.history.Register.Action;
import io.balsa.raft.testkit.history.Register.Content;
import io.balsa.raft.testkit.history.Register.Result;
import io.balsa.raft.testkit.history.RegisterActionGenerator;

import org.junit.jupiter.api.Test;

import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.Map;
import java.util.Queue;
import java.util.SplittableRandom;

class ClientHistoryTest {
    private static final int OPERATIONS = 3_000;

    /// The maximum delay, in operations, with which a timed-out write takes effect.
    private static final int DELAY = 40;

    private final Register model = new Register();
    private final Map<String, Content> contents = new HashMap<>();
    private final Queue<Runnable> late = new ArrayDeque<>();
    private final ClientHistory history = new ClientHistory();

    /// Simulates a machine so slow that most writes time out and take effect later.
    @Test
    void reachesAVerdictWhenMostWritesAreIndeterminate() throws Exception {
        var random = new SplittableRandom(1);
        for (var i = 0; i < OPERATIONS; i++) {
            var action = RegisterActionGenerator.draw(random, "" + i, null);
            var timesOut = !(action instanceof Action.Get) && random.nextInt(3) > 0;
            try {
                history.register(1, 0, action, key -> execute(key, action, timesOut));
            } catch (CallFailure timeout) {
                assertThat(timeout.mayHaveBeenApplied()).isTrue();
            }
            if (late.size() > random.nextInt(DELAY)) {
                late.remove().run();
            }
        }

        assertThat(history.registerViolations()).isEmpty();
    }

    private Result execute(String key, Action action, boolean timesOut) {
        if (timesOut) {
            late.add(() -> apply(key, action));
            throw new CallFailure(FailureReason.TIMED_OUT, "late", true);
        }
        return apply(key, action);
    }

    private Result apply(String key, Action action) {
        var step = model.step(contents.getOrDefault(key, model.initial()), action);
        contents.put(key, step.state());
        return step.output();
    }
}

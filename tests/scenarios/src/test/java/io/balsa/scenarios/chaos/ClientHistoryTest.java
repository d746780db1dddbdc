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

    /// How many operations later a write may happen whose client has given up.
    private static final int DELAY = 40;

    private final Register model = new Register();
    private final Map<String, Content> contents = new HashMap<>();
    private final Queue<Runnable> late = new ArrayDeque<>();
    private final ClientHistory history = new ClientHistory();

    /// As on a machine so slow that clients give up most of their writes, which happen later.
    @Test
    void comesToAVerdictAlsoWhereMostWritesHaveNoAnswer() throws Exception {
        var random = new SplittableRandom(1);
        for (var i = 0; i < OPERATIONS; i++) {
            var action = RegisterActionGenerator.draw(random, "" + i, null);
            var isGivenUp = !(action instanceof Action.Get) && random.nextInt(3) > 0;
            try {
                history.register(1, 0, action, key -> carryOut(key, action, isGivenUp));
            } catch (CallFailure givenUp) {
                assertThat(givenUp.mayHaveHappened()).isTrue();
            }
            if (late.size() > random.nextInt(DELAY)) {
                late.remove().run();
            }
        }

        assertThat(history.wrongAnswers()).isEmpty();
    }

    private Result carryOut(String key, Action action, boolean isGivenUp) {
        if (isGivenUp) {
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

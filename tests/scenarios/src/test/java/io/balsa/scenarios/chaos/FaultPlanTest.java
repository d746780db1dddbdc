package io.balsa.scenarios.chaos;

import static org.assertj.core.api.Assertions.assertThat;

import static java.util.stream.Collectors.toSet;

import io.balsa.scenarios.chaos.FaultPlan.Step;

import org.junit.jupiter.api.Test;

import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;

class FaultPlanTest {
    private static final Duration MINUTE = Duration.ofMinutes(1);

    @Test
    void theSeedDeterminesThePlan() {
        assertThat(FaultPlan.generate(7, 5, MINUTE)).isEqualTo(FaultPlan.generate(7, 5, MINUTE));
        assertThat(FaultPlan.generate(7, 5, MINUTE)).isNotEqualTo(FaultPlan.generate(8, 5, MINUTE));
    }

    @Test
    void aShorterPlanIsAPrefixOfALongerOne() {
        var shorter = FaultPlan.generate(7, 3, MINUTE).steps();

        assertThat(FaultPlan.generate(7, 3, MINUTE.multipliedBy(5)).steps())
                .startsWith(array(shorter));
    }

    private static Step[] array(List<Step> steps) {
        return steps.toArray(Step[]::new);
    }

    @Test
    void everyKindOfFaultOccurs() {
        for (var members = 3; members <= 5; members += 2) {
            var kinds =
                    FaultPlan.generate(1, members, MINUTE.multipliedBy(3)).steps().stream()
                            .flatMap(step -> step.faults().stream())
                            .<Class<?>>map(Object::getClass)
                            .collect(toSet());

            assertThat(kinds)
                    .containsAll(
                            Stream.of(Fault.class.getDeclaredClasses())
                                    .filter(Class::isRecord)
                                    .toList());
        }
    }
}

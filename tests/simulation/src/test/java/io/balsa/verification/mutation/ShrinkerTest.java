package io.balsa.verification.mutation;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.verification.mutation.PlantedBug.Change;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.util.function.LongFunction;

@Tag("extended")
class ShrinkerTest {
    @Test
    void reducesABugThatNeedsNoFaultToOneClientAndAShortStory() throws Exception {
        var bug =
                PlantedBug.inKernel(
                        "a request that has succeeded stays among those in flight",
                        "request/RetryingRequest",
                        new Change("deadlines.remove(this);\n        try {", "try {"),
                        new Change("if (deadlines.remove(this))", "if (false)"));
        var patched = PatchedClassLoader.of(bug).loadClass(ShrunkStory.class.getName());
        @SuppressWarnings("unchecked") // ShrunkStory implements it.
        var stories = (LongFunction<String>) patched.getConstructor().newInstance();

        var lines = stories.apply(1).lines().toList();

        assertThat(lines.getFirst()).doesNotContain("Faults: none");
        assertThat(lines.get(1)).containsPattern("workload: \\{(\\w+=1)?}\\. Faults: none");
        assertThat(lines).hasSizeLessThan(45).anyMatch(line -> line.contains("leads term"));
        assertThat(lines.getLast()).startsWith("Violated: BudgetsReturnToZero");
    }
}

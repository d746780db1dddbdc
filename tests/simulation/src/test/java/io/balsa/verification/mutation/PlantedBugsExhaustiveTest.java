package io.balsa.verification.mutation;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.verification.exhaustive.BoundedChecks;
import io.balsa.verification.exhaustive.Bounds.Requests;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

import java.util.function.Function;
import java.util.stream.Stream;

/// Tests the exhaustive check: it must find each planted bug.
@Tag("nightly")
class PlantedBugsExhaustiveTest {
    /// A bug, the requests that reveal it, and the rule that it breaks first.
    record Case(PlantedBug bug, Requests requests, String rule) {}

    static Stream<Case> cases() {
        return Stream.of(
                new Case(
                        PlantedBugs.VOTE_IS_NOT_DURABLE,
                        Requests.PROPOSALS_ONLY,
                        "PromisesAreDurable"),
                new Case(
                        PlantedBugs.OLDER_LOG_IS_ELECTED,
                        Requests.PROPOSALS_ONLY,
                        "LeaderCompleteness"),
                new Case(
                        PlantedBugs.READ_WITHOUT_QUORUM,
                        Requests.READ_ON_LEADER,
                        "ReadsSeeWhatWasCommitted"),
                new Case(PlantedBugs.NO_JOINT_MEMBERSHIP, Requests.REMOVE_VOTER, "NothingMissed"));
    }

    @ParameterizedTest
    @SuppressWarnings("unchecked") // Loaded by another class loader.
    @MethodSource("cases")
    void findsTheBug(Case planted) throws Exception {
        var check =
                (Function<String, String>)
                        PatchedClassLoader.of(planted.bug)
                                .loadClass(BoundedChecks.class.getName())
                                .getDeclaredConstructor()
                                .newInstance();

        assertThat(check.apply(planted.requests.name())).startsWith(planted.rule);
    }
}

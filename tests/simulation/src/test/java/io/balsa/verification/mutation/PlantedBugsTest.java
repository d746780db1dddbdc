package io.balsa.verification.mutation;

import static org.assertj.core.api.Assertions.assertThatNoException;

import io.balsa.verification.mutation.PlantedBugs.Case;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

import java.util.stream.Stream;

/// Tests the simulations: they must find each planted bug. `-Dsim.bug=quorum` searches only for the
/// bugs with that word in their name.
class PlantedBugsTest {
    static Stream<PlantedBug> bugsAndRaces() {
        return Stream.concat(PlantedBugs.all().map(Case::bug), RacesTest.PLANTED.values().stream());
    }

    static Stream<Case> selected() {
        var wanted = System.getProperty("sim.bug", "");
        return PlantedBugs.all().filter(planted -> planted.bug().name().contains(wanted));
    }

    @ParameterizedTest
    @MethodSource("bugsAndRaces")
    void stillAppliesToTheSource(PlantedBug bug) {
        assertThatNoException().isThrownBy(bug::source);
    }

    @Tag("extended")
    @ParameterizedTest
    @MethodSource("bugsAndRaces")
    void stillCompiles(PlantedBug bug) {
        assertThatNoException().isThrownBy(() -> PatchedClassLoader.of(bug));
    }

    @Tag("nightly")
    @ParameterizedTest
    @MethodSource("selected")
    void isFound(Case planted) throws Exception {
        planted.search().assertFound(planted.bug(), planted.property());
    }
}

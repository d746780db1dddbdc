package io.balsa.architecture;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;

import org.junit.jupiter.api.Test;

import java.util.List;
import java.util.stream.Stream;

/// The server's packages form layers, and dependencies only point downwards.
class ServerLayersTest {
    private static final String ROOT = "io.balsa.server";

    /// From top to bottom.
    private static final List<List<String>> LAYERS =
            List.of(
                    List.of(ROOT),
                    packages("startup"),
                    packages("config"),
                    packages("api", "console", "telemetry"),
                    packages("net"),
                    packages("process"),
                    packages("service"));

    @Test
    void noLayerDependsOnAHigherOne() {
        for (var layer = 1; layer < LAYERS.size(); layer++) {
            noClasses()
                    .that()
                    .resideInAnyPackage(layers(layer, layer + 1))
                    .should()
                    .dependOnClassesThat()
                    .resideInAnyPackage(layers(0, layer))
                    .check(Classes.BALSA);
        }
    }

    @Test
    void everyPackageBelongsToALayer() {
        classes()
                .that()
                .resideInAPackage(ROOT + "..")
                .should()
                .resideInAnyPackage(layers(0, LAYERS.size()))
                .check(Classes.BALSA);
    }

    @Test
    void packagesAreFreeOfCycles() {
        slices().matching(ROOT + ".(**)").should().beFreeOfCycles().check(Classes.BALSA);
    }

    private static List<String> packages(String... names) {
        return Stream.of(names).map(name -> ROOT + "." + name + "..").toList();
    }

    private static String[] layers(int from, int to) {
        return LAYERS.subList(from, to).stream().flatMap(List::stream).toArray(String[]::new);
    }
}

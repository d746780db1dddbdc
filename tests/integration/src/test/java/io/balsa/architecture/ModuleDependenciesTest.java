package io.balsa.architecture;

import static com.tngtech.archunit.base.DescribedPredicate.describe;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAPackage;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.FieldSource;

import java.util.List;

/// Module dependencies follow the diagram in docs/internals/packages.md.
class ModuleDependenciesTest {
    static final List<MavenModule> MAP = MavenModule.MAP;

    /// Nothing depends on these modules, and they may depend on anything.
    private static final List<String> UNRESTRICTED =
            List.of(
                    "tests/simulation",
                    "tests/scenarios",
                    "tests/integration",
                    "benchmarks",
                    "tests/static-analysis",
                    "examples",
                    "integrations/bom",
                    "deploy/packages",
                    "deploy/shaded-client",
                    "deploy/shaded-raft",
                    "deploy/shaded-embedded");

    @ParameterizedTest
    @FieldSource("MAP")
    void hasOnlyAllowedDependencies(MavenModule module) {
        classes()
                .that(describe("are in " + module, module::owns))
                .should()
                .onlyDependOnClassesThat(describe("it may use", module::mayUse))
                .allowEmptyShould(true)
                .check(Classes.BALSA);
    }

    /// The two public APIs create their own implementations. No other dependency may close a cycle.
    @Test
    void packagesAreFreeOfCycles() {
        slices().matching("io.balsa.(**)")
                .should()
                .beFreeOfCycles()
                .ignoreDependency(
                        resideInAPackage("io.balsa.client.."), resideInAPackage("io.balsa.client"))
                .ignoreDependency(
                        resideInAPackage("io.balsa.raft.."), resideInAPackage("io.balsa.raft"))
                .check(Classes.BALSA);
    }

    @Test
    void everyModuleHasDependencyRules() {
        var withRules = MAP.stream().map(MavenModule::directory).toList();

        assertThat(SourceTree.modules())
                .filteredOn(module -> !UNRESTRICTED.contains(module) && !withRules.contains(module))
                .isEmpty();
    }
}

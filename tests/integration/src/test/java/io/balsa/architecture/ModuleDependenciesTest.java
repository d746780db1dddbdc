package io.balsa.architecture;

import static com.tngtech.archunit.base.DescribedPredicate.alwaysTrue;
import static com.tngtech.archunit.base.DescribedPredicate.describe;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAPackage;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;

import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.library.dependencies.SliceRule;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.FieldSource;

import java.util.List;

/// Module dependencies follow the diagram in ARCHITECTURE.md.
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

    /// A package and its subpackages may depend on each other. No other cycles are allowed.
    @Test
    void packagesAreFreeOfCycles() {
        SliceRule rule = slices().matching("io.balsa.(**)").should().beFreeOfCycles();
        for (var outer : parentPackages()) {
            rule = rule.ignoreDependency(resideInAPackage(outer + ".."), resideInAPackage(outer));
        }
        rule.check(Classes.BALSA);
    }

    /// The store is strictly layered: no subpackage may use the root package, which holds
    /// `KvStore`.
    @Test
    void storePackagesAreFreeOfCycles() {
        var store = Classes.BALSA.that(resideInAPackage("io.balsa.kv.store.."));

        slices().matching("io.balsa.kv.(**)").should().beFreeOfCycles().check(store);
    }

    /// The root package of the node holds the values that all subpackages use. Its facade, `Node`,
    /// and `RaftSetup` assemble them; no other dependency may close a cycle.
    @Test
    void nodePackagesAreFreeOfCyclesExceptForTheFacade() {
        var root = "io.balsa.raft.node";
        var facade = root + ".(RaftSetup|Node(Await|Membership|Switches|Trigger)?)([$].*)?";

        slices().matching("io.balsa.raft.(**)")
                .should()
                .beFreeOfCycles()
                .ignoreDependency(
                        describe("assemble a member", type -> type.getName().matches(facade)),
                        alwaysTrue())
                .check(Classes.BALSA.that(resideInAPackage(root + "..")));
    }

    private static List<String> parentPackages() {
        var packages = Classes.packages();
        return packages.stream()
                .filter(outer -> packages.stream().anyMatch(sub -> sub.startsWith(outer + ".")))
                .toList();
    }

    @Test
    void everyModuleHasDependencyRules() {
        var withRules = MAP.stream().map(MavenModule::directory).toList();

        assertThat(SourceTree.modules())
                .filteredOn(module -> !UNRESTRICTED.contains(module) && !withRules.contains(module))
                .isEmpty();
    }
}

package io.balsa.architecture;

import static com.tngtech.archunit.base.DescribedPredicate.describe;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAnyPackage;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;

import com.tngtech.archunit.core.domain.JavaAccess;
import com.tngtech.archunit.core.domain.JavaClasses;

import org.junit.jupiter.api.Test;

import java.util.Set;

/// Checks that the protocol core depends only on its inputs.
class PureCoreTest {
    private static final JavaClasses CORE =
            Classes.BALSA.that(
                    resideInAnyPackage(
                            "io.balsa.base.check",
                            "io.balsa.raft.core..",
                            "io.balsa.raft.model.."));

    /// These methods create sets and maps whose order differs from one run to the next.
    private static final Set<String> SALTED = Set.of("of", "ofEntries", "entry", "copyOf");

    @Test
    void dependsOnlyOnAllowedJdkPackages() {
        classes()
                .should()
                .onlyDependOnClassesThat(
                        resideInAnyPackage(
                                "io.balsa.base.check",
                                "io.balsa.raft.core",
                                "io.balsa.raft.model",
                                "java.lang",
                                "java.lang.invoke",
                                "java.lang.runtime",
                                "java.nio",
                                "java.util",
                                "java.util.function",
                                "java.util.random",
                                "java.util.stream",
                                "org.jspecify.annotations"))
                .check(CORE);
    }

    @Test
    void isDeterministic() {
        noClasses()
                .should()
                .accessTargetWhere(
                        describe("it is nondeterministic", PureCoreTest::isNondeterministic))
                .check(CORE);
    }

    private static boolean isNondeterministic(JavaAccess<?> access) {
        var target = access.getName();
        return switch (access.getTargetOwner().getName()) {
            case "java.lang.System" -> !target.equals("arraycopy");
            case "java.lang.Math", "java.lang.StrictMath" -> target.equals("random");
            case "java.util.Set", "java.util.Map" -> SALTED.contains(target);
            case "java.util.stream.Collectors" -> target.contains("Unmodifiable");
            case "java.util.random.RandomGenerator" ->
                    target.equals("of") || target.equals("getDefault");
            case "java.lang.Process",
                    "java.lang.ProcessBuilder",
                    "java.lang.ProcessHandle",
                    "java.lang.Runtime",
                    "java.lang.Thread",
                    "java.lang.ThreadLocal",
                    "java.util.Calendar",
                    "java.util.Date",
                    "java.util.Locale",
                    "java.util.Random",
                    "java.util.Scanner",
                    "java.util.ServiceLoader",
                    "java.util.SplittableRandom",
                    "java.util.TimeZone",
                    "java.util.Timer",
                    "java.util.UUID" ->
                    true;
            default -> target.equals("parallel") || target.equals("parallelStream");
        };
    }
}

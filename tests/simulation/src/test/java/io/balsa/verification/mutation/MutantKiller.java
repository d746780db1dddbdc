package io.balsa.verification.mutation;

import static org.junit.platform.engine.discovery.DiscoverySelectors.selectClass;

import static java.util.Comparator.comparing;

import io.balsa.verification.exhaustive.BoundedChecks;

import org.junit.platform.engine.CancellationToken;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.engine.support.descriptor.MethodSource;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherExecutionRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.LongFunction;
import java.util.regex.Pattern;

/// A process that tries to kill mutants. It reads their numbers, one per line, and prints the test
/// that killed each. It is a separate process so that a mutant that loops forever can be stopped,
/// and it announces what it runs next. It runs in the directory of `raft-core`, because the core's
/// tests load their traces from there.
final class MutantKiller {
    static final String RESULT = "mutant\t";
    static final String TRYING = "trying\t";
    static final String BASELINE_FAILED = "unsound\t";
    static final String SURVIVES = "nothing";
    static final String NO_MUTANT = "does not compile";
    static final String CHECK_FIRST = "check-first";
    private static final int SEEDS = 60;

    /// Far more CPU time than a test or a seed needs.
    private static final int WORK_SECONDS_MAX = 20;

    private static final int EXHAUSTIVE_WORK_SECONDS_MAX = 240;
    private static final Pattern TRACE = Pattern.compile("traces/([^/]+)\\.txt");

    private final List<Mutant> mutants = Mutants.all();
    private final Map<String, byte[]> tests;

    /// The tests in order: the traces first, because they kill the most, and slow tests last.
    private final List<String> order;

    private MutantKiller() throws IOException {
        var sources = new HashMap<Path, String>();
        for (var file : Mutants.sources(Mutants.CORE.resolve("src/test/java"))) {
            sources.put(file, Files.readString(file));
        }
        tests = PatchedClassLoader.compile("the tests of the core", sources);
        order =
                tests.keySet().stream()
                        .filter(name -> name.endsWith("Test"))
                        .sorted(
                                comparing((String name) -> !name.contains("Golden"))
                                        .thenComparing(name -> name.contains("Churn"))
                                        .thenComparing(name -> name))
                        .toList();
    }

    public static void main(String[] arguments) throws Exception {
        endWithParent();
        var killer = new MutantKiller();
        if (List.of(arguments).contains(CHECK_FIRST)) {
            killer.checkThatNothingFailsWithoutAMutant();
        }
        var input = new InputStreamReader(System.in, StandardCharsets.UTF_8);
        try (var numbers = new BufferedReader(input)) {
            for (var line = numbers.readLine(); line != null; line = numbers.readLine()) {
                var killedBy = killer.kill(killer.mutants.get(Integer.parseInt(line)));
                System.out.println(RESULT + killedBy);
            }
        }
    }

    /// Exits with the parent process, so that a mutant that loops forever is not left running.
    private static void endWithParent() {
        var parent = ProcessHandle.current().parent();
        if (parent.isPresent()) {
            var _ = parent.get().onExit().thenRun(() -> Runtime.getRuntime().halt(1));
        }
    }

    /// Otherwise a test that always fails would look like a killer.
    private void checkThatNothingFailsWithoutAMutant() throws Exception {
        var killedBy = kill(Map.of());
        if (!killedBy.equals(SURVIVES)) {
            System.out.println(BASELINE_FAILED + killedBy);
            System.exit(1);
        }
    }

    private String kill(Mutant mutant) throws Exception {
        Map<String, byte[]> mutated;
        try {
            mutated =
                    PatchedClassLoader.compile(
                            mutant.name(), Map.of(mutant.file(), mutant.source()));
        } catch (IllegalStateException failure) {
            return NO_MUTANT;
        }
        return kill(mutated);
    }

    private String kill(Map<String, byte[]> mutated) throws Exception {
        var patched = new HashMap<>(tests);
        patched.putAll(mutated);
        var classes = PatchedClassLoader.of(patched);
        Thread.currentThread().setContextClassLoader(classes);
        for (var test : order) {
            var loaded = classes.loadClass(test);
            announce(loaded.getSimpleName(), WORK_SECONDS_MAX);
            var failed = failedTest(loaded);
            if (!failed.isEmpty()) {
                return failed.getFirst();
            }
        }
        return killInGroups(classes);
    }

    private static void announce(String next, int workSecondsMax) {
        System.out.println(TRYING + workSecondsMax + "\t" + next);
    }

    /// The first test of the class that fails, empty when none does.
    private static List<String> failedTest(Class<?> test) {
        var failed = new ArrayList<String>();
        var enough = CancellationToken.create();
        var listener =
                new TestExecutionListener() {
                    @Override
                    public void executionFinished(
                            TestIdentifier identifier, TestExecutionResult result) {
                        if (result.getStatus() != TestExecutionResult.Status.SUCCESSFUL) {
                            failed.add(nameOf(test, identifier));
                            enough.cancel();
                        }
                    }
                };
        var discovery =
                LauncherDiscoveryRequestBuilder.request().selectors(selectClass(test)).build();
        var request =
                LauncherExecutionRequestBuilder.request(discovery)
                        .listeners(listener)
                        .cancellationToken(enough)
                        .build();
        LauncherFactory.create().execute(request);
        return failed;
    }

    private static String nameOf(Class<?> test, TestIdentifier identifier) {
        var shown = identifier.getDisplayName();
        var story = TRACE.matcher(shown);
        if (story.find()) {
            return "trace " + story.group(1);
        }
        var method =
                identifier.getSource().orElse(null) instanceof MethodSource source
                        ? source.getMethodName()
                        : "";
        var detail = shown.startsWith(method) ? "" : " " + shown;
        return "%s.%s%s".formatted(test.getSimpleName(), method, detail);
    }

    @SuppressWarnings("unchecked") // Loaded by another class loader.
    private static String killInGroups(PatchedClassLoader classes) throws Exception {
        var seedSimulation =
                (LongFunction<String>)
                        classes.loadClass(SeedSimulation.class.getName())
                                .getDeclaredConstructor()
                                .newInstance();
        for (var seed = 1; seed <= SEEDS; seed++) {
            var name = "-Dsim.seed=" + seed;
            announce(name, WORK_SECONDS_MAX);
            var violation = seedSimulation.apply(seed);
            if (!violation.isEmpty()) {
                return name + " " + violation;
            }
        }
        announce("ExhaustiveTest", EXHAUSTIVE_WORK_SECONDS_MAX);
        var checks =
                (Function<String, String>)
                        classes.loadClass(BoundedChecks.class.getName())
                                .getDeclaredConstructor()
                                .newInstance();
        var violation = checks.apply(BoundedChecks.ANYTHING);
        return violation.isEmpty() ? SURVIVES : "ExhaustiveTest " + violation;
    }
}

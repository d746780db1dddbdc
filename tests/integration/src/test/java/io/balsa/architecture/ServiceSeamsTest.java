package io.balsa.architecture;

import static com.tngtech.archunit.base.DescribedPredicate.describe;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAnyPackage;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;

import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.AccessTarget.CodeUnitAccessTarget;
import com.tngtech.archunit.core.domain.JavaAccess;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.lang.ArchRule;

import io.balsa.server.features.backup.BackupFeature;
import io.balsa.server.features.backup.BackupKeyFile;
import io.balsa.server.features.backup.BackupStores;
import io.balsa.server.features.debug.DebugRequests;

import org.junit.jupiter.api.Test;

import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;

/// The services get their clocks, threads, randomness and disks as arguments, so that a simulation
/// can be repeated from its seed. No class is exempt.
class ServiceSeamsTest {
    private static final String SERVICES = "io.balsa.server.kernel..";

    /// What the features decide. Their other classes open the real files, sockets and threads.
    private static final DescribedPredicate<JavaClass> FEATURES =
            resideInAnyPackage(
                            "io.balsa.server.features.autopilot",
                            "io.balsa.server.features.compat..",
                            "io.balsa.server.features.backup..")
                    .or(JavaClass.Predicates.belongToAnyOf(DebugRequests.class))
                    .and(
                            DescribedPredicate.not(
                                    JavaClass.Predicates.belongToAnyOf(
                                            BackupFeature.class,
                                            BackupStores.class,
                                            BackupKeyFile.class)));

    private static final String APIS = "io.balsa.server.api..";

    /// They read the JVM, and no decision depends on them.
    private static final String METRICS = "io.balsa.server.api.metrics";

    /// Every use of these types is banned.
    private static final Pattern NONDETERMINISTIC_TYPE =
            Pattern.compile(
                    """
                    java\\.(
                        lang\\.(Runtime | Process.* | Thread | Thread\\$.* | management\\..*)
                      | security\\.SecureRandom
                      | util\\.(Timer | Random | Calendar)
                      | util\\.concurrent\\.(
                            Executors | .*ExecutorService | .*ThreadPoolExecutor | ForkJoin.*
                          | ThreadLocalRandom | CountDownLatch | CyclicBarrier | Phaser | Exchanger
                          | .*Blocking(Queue | Deque) | SynchronousQueue | DelayQueue
                          | locks\\.(LockSupport | Condition)))
                    """,
                    Pattern.COMMENTS);

    private static final Set<String> BLOCKING_OR_TIMED =
            Set.of("get", "join", "delayedExecutor", "defaultExecutor");

    /// Addresses, such as `InetSocketAddress`, and `Path` are only values.
    private static final Pattern IO_TYPE =
            Pattern.compile(
                    """
                    io\\.(grpc | netty)\\..*
                    | io\\.balsa\\..*\\.(FileDisk | DataDirectory)
                    | java\\.(
                        io\\.(File(.*Stream | Reader | Writer)? | RandomAccessFile)
                      | nio\\.(channels\\..* | file\\.(Files | FileSystems? | FileStore))
                      | net\\.(.*Socket | URL | .*URLConnection | NetworkInterface | http\\..*))
                    """,
                    Pattern.COMMENTS);

    private static final ArchRule DETERMINISTIC =
            noClasses()
                    .should()
                    .accessTargetWhere(
                            describe(
                                    "it reads a clock, starts a thread, blocks or is random",
                                    ServiceSeamsTest::isNondeterministic));

    private static final ArchRule WITHOUT_IO =
            noClasses()
                    .should()
                    .dependOnClassesThat(
                            describe(
                                    "are files or sockets",
                                    type -> IO_TYPE.matcher(type.getName()).matches()));

    /// The APIs run in the simulator too.
    @Test
    void servicesAndApisUseOnlyTheRuntimeThatTheyAreGiven() {
        DETERMINISTIC.check(
                Classes.BALSA.that(
                        FEATURES.or(resideInAnyPackage(SERVICES, APIS))
                                .and(DescribedPredicate.not(resideInAnyPackage(METRICS)))));
    }

    @Test
    void servicesOpenNoFilesAndNoSockets() {
        WITHOUT_IO.check(Classes.BALSA.that(FEATURES.or(resideInAnyPackage(SERVICES))));
    }

    @Test
    void findsEachPlantedSourceOfNondeterminism() {
        assertRejectsEachMethod(DETERMINISTIC, SeamViolations.Nondeterminism.class);
    }

    @Test
    void findsEachPlantedFileAndSocket() {
        assertRejectsEachMethod(WITHOUT_IO, SeamViolations.InputOutput.class);
    }

    private static void assertRejectsEachMethod(ArchRule rule, Class<?> violations) {
        var classes = new ClassFileImporter().importClasses(violations);
        var report = rule.evaluate(classes).getFailureReport().toString();

        assertThat(classes.get(violations).getMethods())
                .isNotEmpty()
                .allSatisfy(method -> assertThat(report).contains(method.getFullName()));
    }

    private static boolean isNondeterministic(JavaAccess<?> access) {
        var owner = access.getTargetOwner();
        var name = access.getName();
        var parameters = parameters(access);
        if (NONDETERMINISTIC_TYPE.matcher(owner.getName()).matches()) {
            return true;
        }
        if (owner.isAssignableTo(Future.class) || owner.isAssignableTo(CompletionStage.class)) {
            return BLOCKING_OR_TIMED.contains(name)
                    || parameters.contains(TimeUnit.class.getName())
                    || (name.endsWith("Async") && !parameters.contains(Executor.class.getName()));
        }
        if (owner.getPackageName().equals("java.time")) {
            return name.equals("now") || name.startsWith("system");
        }
        return switch (owner.getName()) {
            case "java.lang.System" -> name.equals("nanoTime") || name.equals("currentTimeMillis");
            case "java.lang.Math", "java.lang.StrictMath" -> name.equals("random");
            case "java.util.Date", "java.util.SplittableRandom" ->
                    name.equals("<init>") && parameters.isEmpty();
            case "java.util.UUID" -> name.equals("randomUUID");
            case "java.util.random.RandomGenerator" ->
                    name.equals("of") || name.equals("getDefault");
            case "java.util.concurrent.TimeUnit" ->
                    name.equals("sleep") || name.startsWith("timed");
            case "java.util.concurrent.Semaphore" ->
                    name.startsWith("acquire") || parameters.contains(TimeUnit.class.getName());
            default -> Set.of("wait", "parallel", "parallelStream").contains(name);
        };
    }

    private static List<String> parameters(JavaAccess<?> access) {
        return access.getTarget() instanceof CodeUnitAccessTarget target
                ? target.getRawParameterTypes().stream().map(JavaClass::getName).toList()
                : List.of();
    }
}

package io.balsa.architecture;

import static com.tngtech.archunit.base.DescribedPredicate.describe;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAnyPackage;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideOutsideOfPackage;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;

import org.junit.jupiter.api.Test;

import java.util.Set;

/// Time, threads and files may only be used in the listed classes, so that the simulator can
/// replace them.
class SeamsTest {
    private static final JavaClasses SIMULATED =
            Classes.BALSA.that(
                    resideInAnyPackage(
                                    "io.balsa.raft.core..",
                                    "io.balsa.raft.log..",
                                    "io.balsa.raft.node..",
                                    "io.balsa.kv.store..")
                            // RocksDB has files and threads of its own.
                            .and(resideOutsideOfPackage("io.balsa.kv.store.storage.rocksdb..")));

    private static final Set<String> CLOCK = Set.of("nanoTime", "currentTimeMillis");

    /// These calls ask about the current thread or interrupt it, and do not depend on time.
    private static final Set<String> HARMLESS =
            Set.of("currentThread", "interrupt", "getName", "getStackTrace");

    /// This class belongs to the real disk. It fills the next file with zeros in the background.
    private static final String SPARE_FILE = "io.balsa.raft.log.disk.PreallocatedFile";

    /// Whoever restores a state waits for the thread of this class, so nothing depends on its pace.
    private static final String RESTORATION = "io.balsa.kv.store.snapshot.Pipeline";

    @Test
    void onlyTheThreadsOfTheRuntimeReadClocksAndStartThreads() {
        noClasses()
                .that(
                        areNot(
                                "io.balsa.raft.node.runtime.ThreadRuntime",
                                "io.balsa.raft.node.runtime.ExecutorRuntime",
                                SPARE_FILE,
                                RESTORATION))
                .should()
                .accessTargetWhere(
                        describe(
                                "it reads a clock or starts a thread",
                                access ->
                                        switch (access.getTargetOwner().getName()) {
                                            case "java.lang.System" ->
                                                    CLOCK.contains(access.getName());
                                            case "java.lang.Thread" ->
                                                    !HARMLESS.contains(access.getName());
                                            case "java.util.concurrent.Executors",
                                                    "java.util.concurrent.ForkJoinPool",
                                                    "java.time.Clock",
                                                    "java.time.Instant",
                                                    "java.util.Timer" ->
                                                    true;
                                            default -> false;
                                        }))
                .check(SIMULATED);
    }

    @Test
    void onlyTheRealDiskTouchesFiles() {
        noClasses()
                .that(
                        areNot(
                                "io.balsa.raft.log.disk.FileDisk",
                                SPARE_FILE,
                                "io.balsa.raft.log.disk.DirectFile",
                                "io.balsa.raft.log.disk.DataDirectory"))
                .should()
                .dependOnClassesThat()
                .resideInAnyPackage("java.nio.file..", "java.nio.channels..", "java.net..")
                .check(SIMULATED);
    }

    private static DescribedPredicate<JavaClass> areNot(String... doors) {
        var named = Set.of(doors);
        return describe(
                "are not " + String.join(", ", doors),
                type -> !named.contains(type.getName().replaceFirst("\\$.*", "")));
    }
}

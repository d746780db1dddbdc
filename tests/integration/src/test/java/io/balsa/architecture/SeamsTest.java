package io.balsa.architecture;

import static com.tngtech.archunit.base.DescribedPredicate.describe;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAnyPackage;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;

import org.junit.jupiter.api.Test;

import java.util.Set;
import java.util.stream.Stream;

/// Time, threads and files may only be used in the listed classes, so that the simulator can
/// replace them.
class SeamsTest {
    private static final JavaClasses SIMULATED =
            Classes.BALSA.that(
                    resideInAnyPackage(
                            "io.balsa.base.disk..",
                            "io.balsa.base",
                            "io.balsa.base.thread..",
                            "io.balsa.base.time..",
                            "io.balsa.raft.core..",
                            "io.balsa.raft.model..",
                            "io.balsa.raft.spi..",
                            "io.balsa.raft.data..",
                            "io.balsa.raft.metrics..",
                            "io.balsa.raft.log..",
                            "io.balsa.raft.node..",
                            "io.balsa.kv.store.."));

    private static final Set<String> CLOCK = Set.of("nanoTime", "currentTimeMillis");

    /// These calls inspect the current thread or interrupt it, and do not depend on time.
    private static final Set<String> HARMLESS =
            Set.of("currentThread", "interrupt", "interrupted", "getName", "getStackTrace");

    /// Part of the real disk: zero-fills the next file in the background.
    private static final String PREALLOCATION = "io.balsa.base.disk.FileDisk$PreallocatedFile";

    @Test
    void onlyRuntimesReadClocksAndStartThreads() {
        noClasses()
                .that(
                        areNot(
                                "io.balsa.base.thread.ThreadRuntime",
                                "io.balsa.base.thread.ExecutorRuntime",
                                "io.balsa.base.thread.ElasticPool",
                                PREALLOCATION))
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
                                "io.balsa.base.disk.FileDisk",
                                "io.balsa.base.disk.FileStatus",
                                "io.balsa.base.disk.DirectFile",
                                "io.balsa.base.disk.NoSpace",
                                "io.balsa.raft.data.DataDirectory",
                                "io.balsa.base.disk.WindowsDisk",
                                // The files of the application, which are real in the simulator
                                // too.
                                "io.balsa.raft.node.machine.Checkpoints",
                                "io.balsa.raft.node.snapshot.SnapshotArchive"))
                .should()
                .accessClassesThat()
                .resideInAnyPackage("java.nio.file..", "java.nio.channels..", "java.net..")
                .check(SIMULATED);
    }

    /// Also excludes the classes that are nested in these.
    private static DescribedPredicate<JavaClass> areNot(String... classNames) {
        var prefixes = Stream.of(classNames).map(name -> name + "$").toList();
        return describe(
                "are not " + String.join(", ", classNames),
                type -> prefixes.stream().noneMatch((type.getName() + "$")::startsWith));
    }
}

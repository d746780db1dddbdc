package io.balsa.raft.callbacks;

import static io.balsa.raft.callbacks.Hosts.BYSTANDER;
import static io.balsa.raft.callbacks.Hosts.VICTIM;
import static io.balsa.raft.testkit.contract.Polling.until;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.fail;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import static java.util.concurrent.TimeUnit.MINUTES;
import static java.util.concurrent.TimeUnit.NANOSECONDS;
import static java.util.concurrent.TimeUnit.SECONDS;
import static java.util.stream.Collectors.joining;

import io.balsa.raft.Consistency;
import io.balsa.raft.RaftState;
import io.balsa.raft.callbacks.Fault.Kind;
import io.balsa.raft.model.GroupId;

import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

import java.io.IOException;
import java.lang.reflect.Modifier;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeoutException;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Every callback with every fault. The expected outcomes are read from the table in the
/// documentation of the API's package.
@Isolated // It keeps all CPUs busy.
class CallbacksIT {
    private static final Path API =
            Path.of(System.getProperty("balsa.root"), "raft/raft/src/main/java/io/balsa/raft");
    private static final Pattern ROW =
            Pattern.compile("/// \\|[^|]*\\[(.+#.+)][^|]*\\| (\\w+) \\| (\\w+) \\|");

    /// The cases mostly wait.
    private static final int CASES_AT_ONCE = 16;

    private static final ThreadFactory DAEMONS = Thread.ofPlatform().daemon().factory();

    /// The interfaces that Balsa implements; those of a session table, which only runs when the
    /// application calls it; and the log, which has a test of its own.
    private static final List<String> NO_CALLBACKS =
            List.of(
                    "Await",
                    "DiskSpace",
                    "GroupMembership",
                    "RaftHost",
                    "RaftMember",
                    "RaftNode",
                    "RuntimeSwitches",
                    "SessionTable.Measure",
                    "SessionTable.Request",
                    "Subscription",
                    "Trigger",
                    "Transport.Receiver",
                    "LogStore",
                    "LogStore.Completion");

    @TempDir private static Path directory;

    private record Row(String callback, String ifThrows, String whileBlocks) {}

    private static List<Row> table() throws IOException {
        return ROW.matcher(Files.readString(API.resolve("package-info.java")))
                .results()
                .map(row -> new Row(row.group(1), row.group(2), row.group(3)))
                .toList();
    }

    @Test
    void theTableHasEveryMethodThatApplicationsImplement() throws Exception {
        var methods = new ArrayList<String>();
        for (var type : publicTypes()) {
            var name = type.getName().replaceAll(".*\\.", "").replace('$', '.');
            var isPublic = Modifier.isPublic(type.getModifiers());
            if (type.isInterface() && isPublic && !NO_CALLBACKS.contains(name)) {
                Stream.of(type.getDeclaredMethods())
                        .forEach(method -> methods.add(name + "#" + method.getName()));
            }
        }
        methods.remove("Batching#apply"); // Calls applyAll.

        assertThat(methods).hasSizeGreaterThan(30);
        assertThat(table()).extracting(Row::callback).containsAll(methods);
    }

    private static List<Class<?>> publicTypes() throws IOException, ClassNotFoundException {
        var types = new ArrayList<Class<?>>();
        for (var below : List.of("", "spi.")) {
            try (var files =
                    Files.newDirectoryStream(API.resolve(below.replace(".", "")), "[A-Z]*.java")) {
                for (var file : files) {
                    var name = file.getFileName().toString().replace(".java", "");
                    types.addAll(
                            List.of(
                                    Class.forName("io.balsa.raft." + below + name)
                                            .getNestMembers()));
                }
            }
        }
        return types;
    }

    @TestFactory
    List<DynamicTest> everyFaultHasItsDocumentedOutcome() throws IOException {
        var tests = new ArrayList<DynamicTest>();
        var threads = Executors.newFixedThreadPool(CASES_AT_ONCE, DAEMONS);
        var deadline = System.nanoTime() + MINUTES.toNanos(10);
        for (var row : table()) {
            for (var kind : Kind.values()) {
                var result = threads.submit(() -> run(row, new Fault(row.callback, kind)));
                tests.add(dynamicTest(row.callback + " " + kind, () -> await(result, deadline)));
            }
        }
        threads.shutdown();
        return tests;
    }

    /// JUnit's timeouts do not apply to dynamic tests.
    private static void await(Future<?> result, long deadline) throws Exception {
        try {
            result.get(deadline - System.nanoTime(), NANOSECONDS);
        } catch (TimeoutException hangs) {
            var stacks = Thread.getAllStackTraces().values().stream().map(Arrays::toString);
            fail(
                    "it hangs:\n"
                            + stacks.filter(stack -> stack.contains("io.balsa"))
                                    .distinct()
                                    .collect(joining("\n")));
        }
    }

    private static Void run(Row row, Fault fault) throws Exception {
        var threads = Executors.newCachedThreadPool(DAEMONS);
        try (var hosts = new Hosts(Files.createTempDirectory(directory, ""), row.callback)) {
            var life = new Life(hosts, fault);
            var lived = threads.submit(life::live);
            try {
                threads.submit(() -> check(row, fault, hosts, life, lived)).get(120, SECONDS);
            } finally {
                fault.unblocked.complete(null);
                threads.shutdownNow();
                threads.close();
            }
        }
        return null;
    }

    private static Void check(Row row, Fault fault, Hosts hosts, Life life, Future<?> lived)
            throws Exception {
        fault.began.get();
        var isTransport = row.callback.startsWith("Transport");
        var stops =
                fault.kind.isThrown()
                        && (row.ifThrows.equals("stops")
                                || (row.ifThrows.equals("repeated")
                                        && fault.kind == Kind.THROWS_ERROR));
        if (fault.kind == Kind.CLOSES_THE_HOST && !isTransport) {
            fault.ended.get();
            hosts.get(1).termination().get();
        } else if (stops) {
            until("the replica fails", () -> hosts.get(1).status().failures().containsKey(VICTIM));
            assertThat(hosts.get(1).status().failures().get(VICTIM))
                    .matches(failure -> Life.isCausedBy(failure, fault.thrown));
            assertServes(life, 1, BYSTANDER);
        } else if (fault.kind == Kind.BLOCKS || fault.kind == Kind.NEVER_RETURNS) {
            checkWhileBlocked(row, fault, hosts, life);
        }
        assertServes(life, 2, VICTIM);
        assertServes(life, 2, BYSTANDER);
        fault.unblocked.complete(null);
        if (fault.kind == Kind.CLOSES_THE_HOST) {
            fault.ended.get();
        } else if (!stops && fault.kind != Kind.NEVER_RETURNS) {
            lived.get();
        }
        if (fault.kind.isThrown() && row.ifThrows.equals("fails")) {
            assertThat(life.hasSeenTheException).isTrue();
        }
        return null;
    }

    private static void checkWhileBlocked(Row row, Fault fault, Hosts hosts, Life life)
            throws Exception {
        if (row.whileBlocks.equals("stalls")) {
            var node = life.node(1, VICTIM);
            var read = node.readLocal(() -> true);
            until(
                    "the stall shows",
                    () ->
                            node.state().apply() != RaftState.ApplyState.APPLYING
                                    && hosts.get(1).status().notApplying() == 1);
            assertThat(read).isNotDone();
        }
        if (!row.callback.startsWith("Transport")) {
            assertServes(life, 1, BYSTANDER);
        }
        if (fault.kind == Kind.NEVER_RETURNS && !row.callback.equals("Transport#start")) {
            until("the host is open", () -> hosts.isOpen(1));
            hosts.get(1).close();
        }
    }

    private static void assertServes(Life life, int host, GroupId group) throws Exception {
        var node = life.node(host, group);
        life.retry(() -> node.propose(Life.command()));
        life.retry(() -> node.read(Consistency.LINEARIZABLE, () -> true));
    }
}

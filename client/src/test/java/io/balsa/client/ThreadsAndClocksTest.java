package io.balsa.client;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

import java.lang.classfile.MethodModel;
import java.util.ArrayDeque;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;

/// Checks the bytecode for calls that the client must not make. Running it would hardly reveal
/// them: Java 25 does not pin threads on monitors, and a test cannot set the wall clock.
class ThreadsAndClocksTest {
    /// Blocking calls, and calls into user code, which may block: listeners and future callbacks.
    private static final Pattern MAY_BLOCK =
            Pattern.compile(
                    String.join(
                            "|",
                            "^(?!io/balsa).*\\.(wait|sleep|park|await|acquire|lock|take)",
                            "(Thread|Future)\\.(join|get|complete|completeExceptionally)\\(",
                            "^java/util/function/(Consumer|Function|BooleanSupplier)\\.",
                            "\\$(Subscriber|Listener|CallObserver)\\.on"));

    /// It starts a call. If that fails immediately, it completes a future that has no callbacks
    /// yet.
    private static final Pattern BEGINS_A_CALL = Pattern.compile("CallContext\\.call\\(");

    /// Virtual threads and the common pool, which also runs the timeouts of futures.
    private static final Pattern SHARED_THREADS =
            Pattern.compile(
                    String.join(
                            "|",
                            "^java/.*(Virtual|ForkJoin|\\.parallel)",
                            "CompletableFuture\\.(delayedExecutor|orTimeout|completeOnTimeout)",
                            "CompletableFuture\\.\\w+Async\\((?!.*Executor;\\))"));

    private static final Pattern WALL_CLOCK =
            Pattern.compile("currentTimeMillis|^java/time/(Clock|\\w+\\.now)|^java/util/Date");

    /// From Java 21 to 23, that would pin a virtual thread to its carrier.
    @Test
    void nothingBlocksUnderAMonitor() throws Exception {
        var methods = new TreeMap<String, MethodModel>();
        for (var type : Bytecode.moduleOf(BalsaClient.class)) {
            type.methods().forEach(method -> methods.put(Bytecode.name(method), method));
        }

        var pinning = new TreeMap<String, String>();
        methods.forEach((name, method) ->
                reachedUnderMonitor(method, methods).stream()
                        .filter(MAY_BLOCK.asPredicate())
                        .forEach(call -> pinning.put(name, call)));
        assertThat(pinning).isEmpty();
    }

    /// Follows calls through the classes of the client, but not into lambdas or through interfaces.
    private static Set<String> reachedUnderMonitor(
            MethodModel first, Map<String, MethodModel> methods) {
        var reached = new HashSet<String>();
        var open = new ArrayDeque<>(Bytecode.callsUnderMonitor(first));
        while (!open.isEmpty()) {
            var call = open.remove();
            var method = methods.get(call);
            if (reached.add(call) && method != null && !BEGINS_A_CALL.matcher(call).find()) {
                open.addAll(Bytecode.calls(method));
            }
        }
        return reached;
    }

    /// The application can keep them busy for longer than a lease lasts.
    @Test
    void nothingRunsOnThreadsThatTheApplicationShares() throws Exception {
        assertThat(Bytecode.moduleOf(BalsaClient.class).stream().flatMap(Bytecode::uses))
                .noneMatch(SHARED_THREADS.asPredicate());
    }

    /// So locks are unaffected when the wall clock jumps in either direction.
    @Test
    void nothingReadsTheWallClock() throws Exception {
        assertThat(Bytecode.moduleOf(BalsaClient.class).stream().flatMap(Bytecode::uses))
                .contains("java/lang/System.nanoTime()J")
                .noneMatch(WALL_CLOCK.asPredicate());
    }
}

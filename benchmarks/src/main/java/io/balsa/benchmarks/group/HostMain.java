package io.balsa.benchmarks.group;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.concurrent.TimeUnit.MILLISECONDS;

import com.sun.management.UnixOperatingSystemMXBean;

import io.balsa.benchmarks.group.contender.Contender;
import io.balsa.benchmarks.group.contender.HostContender;
import io.balsa.benchmarks.group.contender.HostContender.Replica;

import org.jspecify.annotations.Nullable;

import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.lang.management.ManagementFactory;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/// One of the three processes of a [HostContender]. It responds to each input line with a line of
/// numbers, and exits at the end of its input.
///
/// - `leaders`: the number of groups that it leads.
/// - `cpu`: its CPU time in nanoseconds.
/// - `resources`: its live heap in bytes, its threads and its open files.
/// - `load CLIENTS NANOS BYTES` writes to the groups that it leads: the number of writes, the
///   elapsed time, the p99 latency and the CPU time.
/// - `write-all`: writes to each of its groups: the number of writes that succeeded.
final class HostMain {
    private static final int ATTEMPTS_MAX = 300;
    private static final Executor RETRIES =
            CompletableFuture.delayedExecutor(100, MILLISECONDS, Runnable::run);

    private final HostContender.Host host;

    private HostMain(HostContender.Host host) {
        this.host = host;
    }

    /// The arguments are the contender, the id, the ports, the number of groups and the directory.
    public static void main(String[] words) throws Exception {
        var responses = System.out;
        System.setOut(System.err); // Keeps library output out of the results.
        Thread.currentThread().setUncaughtExceptionHandler(HostMain::exit);
        var placement =
                new HostContender.Placement(
                        Integer.parseInt(words[1]),
                        Stream.of(words[2].split(",", -1)).map(Integer::valueOf).toList(),
                        Integer.parseInt(words[3]),
                        Path.of(words[4]));
        var main = new HostMain(Contenders.hostNamed(words[0]).start(placement));
        var requests = new BufferedReader(new InputStreamReader(System.in, UTF_8));
        for (var line = requests.readLine(); line != null; line = requests.readLine()) {
            var numbers = main.execute(line.split(" ", 2));
            responses.println(numbers.mapToObj(Long::toString).collect(Collectors.joining(" ")));
        }
        System.exit(0);
    }

    /// A contender's threads would keep the process alive, and the benchmark waiting.
    private static void exit(Thread thread, Throwable failure) {
        thread.getThreadGroup().uncaughtException(thread, failure);
        Runtime.getRuntime().halt(1);
    }

    private LongStream execute(String[] request) throws InterruptedException {
        return switch (request[0]) {
            case "leaders" -> LongStream.of(leaders().size());
            case "cpu" -> LongStream.of(cpuNanos());
            case "resources" -> resources();
            case "load" -> load(GroupMain.Turn.parse(request[1]));
            case "write-all" -> LongStream.of(writeToAll());
            default -> throw new IllegalArgumentException("unknown request " + request[0]);
        };
    }

    private List<Replica> leaders() {
        return host.replicas().stream().filter(Replica::isLeader).toList();
    }

    private static long cpuNanos() {
        return ResourceUsage.soFar(-1).cpuNanos();
    }

    private static LongStream resources() {
        var memory = ManagementFactory.getMemoryMXBean();
        memory.gc();
        return LongStream.of(
                memory.getHeapMemoryUsage().getUsed(),
                ManagementFactory.getThreadMXBean().getThreadCount(),
                ManagementFactory.getPlatformMXBean(UnixOperatingSystemMXBean.class)
                        .getOpenFileDescriptorCount());
    }

    /// Each write goes to the group that its key hashes to. A process that leads none only follows.
    ///
    /// Each client's last write completes after the turn, and does not count. Otherwise one
    /// straggler would determine the throughput.
    private LongStream load(GroupMain.Turn turn) throws InterruptedException {
        var cpuBefore = cpuNanos();
        var leaders = leaders();
        if (leaders.isEmpty() || turn.clients() == 0) {
            TimeUnit.NANOSECONDS.sleep(turn.nanos());
            return LongStream.of(0, turn.nanos(), 0, cpuNanos() - cpuBefore);
        }
        Contender.Target byKey =
                (command, done) ->
                        put(attempt -> target(leaders, hash(command), attempt), command, 1, done);
        var result = new ClosedLoop(byKey, turn.valueBytes()).run(turn.clients(), turn.nanos());
        return LongStream.of(
                result.nanos().getTotalCount() - turn.clients(),
                turn.nanos(),
                result.nanos().getValueAtPercentile(99),
                cpuNanos() - cpuBefore);
    }

    /// A retry goes to the next group, because not every contender forwards to a new leader.
    private static Replica target(List<Replica> leaders, int hash, int attempt) {
        return leaders.get(Math.floorMod(hash + attempt, leaders.size()));
    }

    private static int hash(byte[] command) {
        var digits = ByteBuffer.wrap(command).getLong(ClosedLoop.KEY_BYTES - Long.BYTES);
        return (int) ((digits * 0x9E37_79B9_7F4A_7C15L) >>> 33);
    }

    private int writeToAll() {
        var writes = new ArrayList<CompletableFuture<Boolean>>();
        for (var replica : host.replicas()) {
            var write = new CompletableFuture<Boolean>();
            writes.add(write);
            put(
                    _ -> replica,
                    new byte[ClosedLoop.KEY_BYTES],
                    1,
                    (_, e) -> write.complete(e == null));
        }
        return (int) writes.stream().filter(CompletableFuture::join).count();
    }

    /// Retries while the group changes its leader.
    private static void put(
            IntFunction<Replica> targets,
            byte[] command,
            int attempt,
            BiConsumer<@Nullable Object, @Nullable Throwable> done) {
        var replica = targets.apply(attempt);
        replica.put(
                command,
                (result, failure) -> {
                    if (failure == null || attempt == ATTEMPTS_MAX) {
                        done.accept(result, failure);
                    } else {
                        RETRIES.execute(() -> put(targets, command, attempt + 1, done));
                    }
                });
    }
}

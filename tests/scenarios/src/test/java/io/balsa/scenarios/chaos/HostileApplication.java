package io.balsa.scenarios.chaos;

import static java.lang.foreign.ValueLayout.JAVA_INT;
import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.concurrent.TimeUnit.MILLISECONDS;

import io.balsa.client.BalsaClient;
import io.balsa.client.CallFailure;
import io.balsa.client.LeaseState;
import io.balsa.client.Listenable;
import io.balsa.client.Operation;
import io.balsa.client.Transaction;
import io.balsa.client.recipes.FencedFile;
import io.balsa.client.recipes.HeldLock;
import io.balsa.client.recipes.LiveView;
import io.balsa.client.recipes.Recipes;
import io.balsa.client.recipes.ServiceInstance;
import io.balsa.client.recipes.StaleTokenException;
import io.balsa.scenarios.chaos.Observation.Kind;

import java.io.IOException;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.ref.Reference;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/// A process that uses the recipes while it does its worst to the client, and prints what it
/// believes as [Observation]s. It exits at the end of its standard input.
final class HostileApplication {
    static final Duration TTL = Duration.ofSeconds(4);
    static final String LOCK = "lock";
    static final String ELECTION = "leader";
    static final List<String> VIEWS = List.of("cache", "configuration", "services", "listener");
    static final String SETTING = "settings/tick";
    static final String INSTANCE = "services/clock/tick";
    static final String REGISTRATIONS = "services/application/";

    /// With one carrier, a single pinned thread stops all virtual threads, and needs no CPU.
    static final List<String> JVM_OPTIONS =
            List.of(
                    "-Djdk.virtualThreadScheduler.parallelism=1",
                    "-Djdk.virtualThreadScheduler.maxPoolSize=1");

    private static final long SAMPLE_MILLIS = 100;

    private final BalsaClient client;
    private final Recipes recipes;
    private final FencedFile file;

    private interface Step {
        void run() throws Throwable;
    }

    private HostileApplication(BalsaClient client, Path file) {
        this.client = client;
        this.recipes = client.recipes().withTtl(TTL);
        this.file = new FencedFile(file);
    }

    /// The arguments are the endpoints, and the fenced file.
    public static void main(String[] arguments) throws IOException {
        Thread.setDefaultUncaughtExceptionHandler((_, failure) -> {
            failure.printStackTrace();
            Runtime.getRuntime().halt(1);
        });
        repeat(HostileApplication::reportPauses);
        var application =
                new HostileApplication(BalsaClient.of(arguments[0]), Path.of(arguments[1]));
        application.openViews();
        retry(() -> application.recipes.registry("services").register("application", "here"));
        application.recipes.election(ELECTION).run("here", application::lead);
        repeat(application::lock);
        repeat(HostileApplication::occupyThePools);
        repeat(HostileApplication::collectGarbage);
        System.in.readAllBytes();
        System.exit(0);
    }

    // ---- Hostility ----

    /// For longer than the TTL.
    @SuppressWarnings("restricted")
    private static void occupyThePools() throws InterruptedException {
        var seconds = (int) TTL.toSeconds() * 3;
        var linker = Linker.nativeLinker();
        var sleep =
                linker.downcallHandle(
                        linker.defaultLookup().findOrThrow("sleep"),
                        FunctionDescriptor.of(JAVA_INT, JAVA_INT));
        var pinned = unchecked(() -> sleep.invoke(seconds));
        for (var i = 0; i < ForkJoinPool.getCommonPoolParallelism(); i++) {
            ForkJoinPool.commonPool().execute(pinned);
        }
        Thread.ofVirtual().start(pinned).join();
        sleepUpTo(3_000);
    }

    private static void collectGarbage() throws InterruptedException {
        sleepUpTo(40_000);
        var live = IntStream.range(0, 2_000_000).mapToObj(List::of).toList();
        try {
            System.gc();
        } finally {
            Reference.reachabilityFence(live);
        }
    }

    /// Adds a listener that throws, and one that blocks, in a write too.
    private void abuse(Listenable<?> state) {
        state.onChange(_ -> {
            if (ThreadLocalRandom.current().nextInt(20) == 0) {
                throw new IllegalStateException("a listener with a bug");
            }
        });
        state.onChange(_ -> {
            client.keys().put("blocked", "");
            unchecked(() -> sleepUpTo(20_000)).run();
        });
    }

    // ---- Holders ----

    private void lock() throws InterruptedException {
        try (var held = recipes.lock(LOCK).acquire()) {
            var end = System.nanoTime() + holdNanos();
            abuse(held);
            print(Kind.ACQUIRED, LOCK, held.fencingToken());
            Thread.ofPlatform().daemon().start(unchecked(() -> write(held)));
            for (var now = System.nanoTime();
                    now < end && held.state() != LeaseState.LOST;
                    now = System.nanoTime()) {
                new Observation(Kind.HELD, LOCK, held.fencingToken(), now).print();
                MILLISECONDS.sleep(SAMPLE_MILLIS);
            }
        } catch (CallFailure _) {
            sleepUpTo(500);
        }
    }

    /// Goes on for a while after the end of the lock, like a holder that was paused.
    private void write(HeldLock held) throws InterruptedException, IOException {
        var token = held.fencingToken();
        var put = Transaction.when(held.stillHeld()).then(Operation.put("fenced", "" + token));
        for (var late = 0; late < 3; late += held.state() == LeaseState.LOST ? 1 : 0) {
            try {
                var response = client.keys().commit(put);
                if (response.succeeded()) {
                    new Observation(Kind.WRITTEN, LOCK, token, response.origin().revision())
                            .print();
                }
                file.write(token, Long.toString(token).getBytes(UTF_8));
            } catch (StaleTokenException _) {
                print(Kind.FENCED, LOCK, token);
            } catch (CallFailure _) {
                // The cluster is unavailable.
            }
            sleepUpTo(1_000);
        }
    }

    /// Relies on the interrupt alone.
    private void lead(HeldLock leadership) {
        var end = System.nanoTime() + 3 * holdNanos();
        abuse(leadership);
        print(Kind.ACQUIRED, ELECTION, leadership.fencingToken());
        try {
            for (var now = System.nanoTime(); now < end; now = System.nanoTime()) {
                MILLISECONDS.sleep(SAMPLE_MILLIS);
                new Observation(Kind.UNINTERRUPTED, ELECTION, leadership.fencingToken(), now)
                        .print();
            }
        } catch (InterruptedException _) {
            // Leadership is lost.
        }
    }

    /// Often longer than the TTL.
    private static long holdNanos() {
        return ThreadLocalRandom.current().nextLong(2 * TTL.toNanos());
    }

    // ---- Views ----

    private void openViews() {
        var cache = retry(() -> recipes.cache(SETTING));
        sample("cache", cache, () -> Long.parseLong(cache.get(SETTING).orElseThrow().text()));
        var settings =
                retry(() -> recipes.configuration("settings/", all -> all.number("tick", 0)));
        sample("configuration", settings, settings::current);
        var services = retry(() -> recipes.registry("services").discover("clock"));
        sample(
                "services",
                services,
                () -> Long.parseLong(services.next().map(ServiceInstance::address).orElseThrow()));
        settings.onChange(tick -> print(Kind.DELIVERED, "listener", tick));
    }

    private void sample(String name, LiveView<?> view, LongSupplier tick) {
        abuse(view);
        repeat(() -> {
            var now = System.nanoTime();
            var kind = view.isCurrent() ? Kind.CURRENT : Kind.STALE;
            new Observation(kind, name, tick.getAsLong(), now).print();
            MILLISECONDS.sleep(2 * SAMPLE_MILLIS);
        });
    }

    // ---- Plumbing ----

    /// Whatever its cause: a signal, the garbage collector or a busy machine.
    private static void reportPauses() throws InterruptedException {
        for (var before = System.nanoTime(); ; ) {
            MILLISECONDS.sleep(SAMPLE_MILLIS);
            var now = System.nanoTime();
            if (now - before > MILLISECONDS.toNanos(2 * SAMPLE_MILLIS)) {
                new Observation(Kind.RESUMED, "process", before, now).print();
            }
            before = now;
        }
    }

    private static void print(Kind kind, String name, long value) {
        new Observation(kind, name, value, System.nanoTime()).print();
    }

    /// On a busy machine, the first calls time out while classes are loaded.
    private static <T> T retry(Supplier<T> call) {
        while (true) {
            try {
                return call.get();
            } catch (CallFailure failure) {
                System.out.println("retrying: " + failure.getMessage());
            }
        }
    }

    private static void repeat(Step step) {
        Thread.ofPlatform()
                .daemon()
                .start(
                        unchecked(() -> {
                            while (true) {
                                step.run();
                            }
                        }));
    }

    private static Runnable unchecked(Step step) {
        return () -> {
            try {
                step.run();
            } catch (Throwable failure) {
                throw new IllegalStateException(failure);
            }
        };
    }

    private static void sleepUpTo(long millis) throws InterruptedException {
        MILLISECONDS.sleep(ThreadLocalRandom.current().nextLong(millis));
    }
}

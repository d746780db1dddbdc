package io.balsa.simulator.workload.recipe;

import io.balsa.client.recipes.HeldLock;
import io.balsa.client.recipes.LiveView;
import io.balsa.client.recipes.ServiceInstance;
import io.balsa.simulator.cluster.SimulatedApiClient;
import io.balsa.simulator.workload.WorkloadContext;

import java.time.Duration;
import java.util.Set;
import java.util.stream.Stream;

/// One application through all its restarts. Its process is paused and killed, its machine is
/// suspended, its clock jumps, and its connections break.
final class Application {
    private static final long FAULT_INTERVAL_MILLIS = 2_000;
    private static final long OUTAGE_MILLIS = 1_200;

    private static final long STALE_PAUSE_NANOS = LiveView.LAG_MAX.plusSeconds(2).toNanos();

    /// The clock of a suspended machine almost stops.
    private static final double SUSPENDED_RATE = 0.1;

    private final WorkloadContext context;
    private final String name;
    private final SharedLocks locks;
    private final SharedKeys keys;
    private Incarnation running;
    private int restarts;
    private boolean isFinishing;

    private record Incarnation(
            SimulatedApiClient client, RecipeContender contender, SharedKeysUser user) {}

    Application(WorkloadContext context, String name, SharedLocks locks, SharedKeys keys) {
        this.context = context;
        this.name = name;
        this.locks = locks;
        this.keys = keys;
        this.running = boot(name);
    }

    private Incarnation boot(String processName) {
        var client = context.cluster().newClient(processName);
        var balsa = client.javaClient(context.javaOptions());
        var ttl = Duration.ofMillis(context.random().nextLong(1_000, 2_000));
        var recipes = balsa.recipes().withTtl(ttl);
        return new Incarnation(
                client,
                new RecipeContender(context, client, recipes, locks, this::onAcquired),
                new SharedKeysUser(context, client, balsa.asyncKeys(), recipes, keys));
    }

    void start() {
        running.contender.start();
        running.user.start();
        later(FAULT_INTERVAL_MILLIS, this::injectFault);
    }

    private void later(long meanMillis, Runnable task) {
        context.world()
                .time()
                .after(
                        context.drawNanos(meanMillis),
                        () -> {
                            if (!isFinishing) {
                                task.run();
                            }
                        });
    }

    private void injectFault() {
        var client = running.client;
        switch (context.random().nextInt(5)) {
            case 0 -> {
                narrate("is killed");
                client.crash();
                running = boot(name + "." + ++restarts);
                start();
            }
            case 1 -> {
                narrate("sees its clock jump");
                client.jumpClock(context.drawNanos(OUTAGE_MILLIS));
                later(FAULT_INTERVAL_MILLIS, this::injectFault);
            }
            case 2 -> {
                client.host().machine().skewClock(SUSPENDED_RATE);
                pause("is suspended");
            }
            default -> pause("is paused");
        }
    }

    private void pause(String how) {
        narrate(how);
        running.client.process().control().pause();
        if (context.oneIn(2)) {
            breakConnections();
        }
        later(
                OUTAGE_MILLIS,
                () -> {
                    narrate("resumes");
                    resume();
                    later(FAULT_INTERVAL_MILLIS, this::injectFault);
                });
    }

    /// The pause that fencing tokens exist for: it begins with the lock, and outlasts its lease.
    private void onAcquired(HeldLock lock) {
        if (!isFinishing && context.oneIn(8)) {
            narrate("is paused for longer than its lease");
            running.client.process().control().pause();
            context.world().time().after(lock.ttl().toNanos() * 3 / 2, this::resume);
        }
    }

    private void resume() {
        running.client.host().machine().restoreClock();
        running.client.process().control().resume();
    }

    void breakConnections() {
        narrate("loses its connections");
        running.client.resetConnections();
    }

    private void narrate(String what) {
        context.world().count("recipes: an application " + what);
        context.world().narrate(() -> running.client + " " + what);
    }

    SharedKeysUser user() {
        return running.user;
    }

    void finish() {
        isFinishing = true;
        resume();
        running.contender.finish();
        running.user.finish();
        if (context.oneIn(8)) {
            pauseUntilStale();
        }
    }

    /// The faulty part of a run is too short for this. Meanwhile, others make their last writes.
    private void pauseUntilStale() {
        narrate("is paused until its caches are stale");
        running.client.process().control().pause();
        context.world()
                .time()
                .after(
                        STALE_PAUSE_NANOS,
                        () -> {
                            running.user.checkFreshness();
                            resume();
                        });
    }

    /// @param healthy the service instances that it must discover
    Stream<String> pending(Set<ServiceInstance> healthy) {
        var turn = running.contender.isDone() ? Stream.<String>empty() : Stream.of("a turn");
        return Stream.concat(turn, running.user.pending(healthy).stream())
                .map(what -> what + " for " + running.client);
    }
}

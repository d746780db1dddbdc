package io.balsa.client.simulation;

import io.balsa.client.AsyncKeys;
import io.balsa.client.CallFailure;
import io.balsa.client.call.FailureCauses;
import io.balsa.client.recipes.CachedPrefix;
import io.balsa.client.recipes.Configuration;
import io.balsa.client.recipes.Recipes;
import io.balsa.client.recipes.Registration;
import io.balsa.client.recipes.ServiceInstance;
import io.balsa.client.recipes.ServiceInstances;
import io.balsa.client.recipes.Settings;
import io.balsa.raft.testkit.checker.Violation;
import io.balsa.raft.testkit.simulation.SimulatedService.World;
import io.balsa.raft.testkit.world.Delay;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;

/// A process that updates a counter, uses a barrier, keeps a cache and settings, registers a
/// service and discovers those of others. [SharedKeys] checks its results.
final class SharedKeysUser {
    private final World world;
    private final SharedKeys shared;
    private final ClientProcess process;
    private final AsyncKeys keys;
    private final Recipes recipes;

    /// What it has not finished yet.
    private final List<String> unfinished = new ArrayList<>();

    private @Nullable Configuration<Long> configuration;
    private @Nullable Registration registration;
    private @Nullable ServiceInstances instances;
    private long cachedRevision;
    private boolean isHealthy = true;
    private boolean isFinishing;

    SharedKeysUser(
            World world,
            SharedKeys shared,
            ClientProcess process,
            AsyncKeys keys,
            Recipes recipes) {
        this.world = world;
        this.shared = shared;
        this.process = process;
        this.keys = keys;
        this.recipes = recipes;
    }

    /// What must succeed often for the simulation to mean something.
    static Stream<String> required() {
        return Stream.of(
                "adds",
                "waits at a set barrier",
                "waits for a revision",
                "changes of settings",
                "configurations",
                "registrations",
                "discoveries");
    }

    void begin() {
        var registry = recipes.registry(SharedKeys.SERVICES);
        retry("caches", () -> recipes.cacheAsync(SharedKeys.PREFIX), this::use);
        retry(
                "configurations",
                () -> recipes.configurationAsync(SharedKeys.SETTINGS, this::read),
                opened -> configuration = opened);
        retry(
                "registrations",
                () -> registry.registerAsync("web", "here", Map.of(), () -> isHealthy),
                opened -> registration = opened);
        retry("discoveries", () -> registry.discoverAsync("web"), opened -> instances = opened);
        repeat("adds", this::add);
        repeat("changes of the barrier", this::changeBarrier);
        repeat("waits at the barrier", this::passBarrier);
        repeat("changes of settings", this::changeSettingAndHealth);
    }

    /// Retries until it has succeeded once. Only call failures are expected.
    private <T> void retry(String what, Supplier<CompletableFuture<T>> step, Consumer<T> then) {
        unfinished.add(what);
        var pause = new Delay(0, 2 * world.electionMaxNanos()).draw(world.random());
        process.startAfter(
                pause,
                () -> {
                    var _ =
                            step.get()
                                    .thenAccept(then)
                                    .whenComplete((_, thrown) -> {
                                        unfinished.remove(what);
                                        if (thrown == null) {
                                            world.coverage().count("recipes: " + what);
                                        } else if (FailureCauses.of(thrown)
                                                instanceof CallFailure) {
                                            retry(what, step, then);
                                        } else {
                                            world.onViolation()
                                                    .accept(
                                                            new Violation(
                                                                    "NoExceptions",
                                                                    what + ": " + thrown));
                                        }
                                    });
                });
    }

    private <T> void repeat(String what, Supplier<CompletableFuture<T>> step) {
        retry(
                what,
                step,
                _ -> {
                    if (!isFinishing) {
                        repeat(what, step);
                    }
                });
    }

    private CompletableFuture<Long> add() {
        var amount = shared.nextAmount();
        return recipes.counter(SharedKeys.COUNTER)
                .addAsync(amount)
                .whenComplete((sum, thrown) -> {
                    if (thrown == null) {
                        shared.checkAdded(amount, sum);
                    } else if (thrown instanceof CallFailure failure
                            && !failure.mayHaveBeenApplied()) {
                        shared.checkRejected(amount);
                    }
                });
    }

    /// Its last operation on the barrier is always a release.
    private CompletableFuture<Void> changeBarrier() {
        var barrier = recipes.barrier(SharedKeys.BARRIER);
        if (world.random().nextBoolean()) {
            return barrier.releaseAsync();
        }
        return barrier.setAsync()
                .thenCompose(_ ->
                        isFinishing
                                ? barrier.releaseAsync()
                                : CompletableFuture.completedFuture(null));
    }

    private CompletableFuture<Void> passBarrier() {
        var since = shared.revision();
        if (shared.hasBarrier(since)) {
            world.coverage().count("recipes: waits at a set barrier");
        }
        return recipes.barrier(SharedKeys.BARRIER)
                .awaitAsync()
                .thenRun(() -> shared.checkPassed(since));
    }

    private CompletableFuture<Void> changeSettingAndHealth() {
        isHealthy = world.random().nextInt(4) > 0;
        return keys.put(SharedKeys.SETTINGS + SharedKeys.SETTING, "" + world.random().nextLong())
                .thenRun(() -> {});
    }

    private long read(Settings settings) {
        shared.checkSettings(settings);
        return settings.number(SharedKeys.SETTING, 0);
    }

    private void use(CachedPrefix cache) {
        cache.onChange(state -> {
            shared.checkCache(state, cachedRevision);
            cachedRevision = state.revision();
        });
        repeat(
                "waits for a revision",
                () -> {
                    var wanted = shared.revision();
                    return cache.awaitAsync(wanted)
                            .thenRun(() -> shared.checkCache(cache.state(), wanted));
                });
    }

    /// Stops repeating successful operations.
    void finish() {
        isFinishing = true;
    }

    /// The instances that others must eventually discover.
    Stream<ServiceInstance> offered() {
        return isHealthy && registration != null
                ? Stream.of(registration.instance())
                : Stream.empty();
    }

    /// Empty once all its calls have completed and its caches are up to date.
    ///
    /// @param offered the instances of all live processes
    List<String> waitsFor(Set<ServiceInstance> offered) {
        var missing = new ArrayList<>(unfinished);
        if (configuration == null || configuration.current() != shared.setting(shared.revision())) {
            missing.add("the latest settings");
        }
        if (instances == null || !Set.copyOf(instances.all()).equals(offered)) {
            missing.add("exactly the healthy services");
        }
        return missing;
    }
}

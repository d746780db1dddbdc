package io.balsa.simulator.workload.recipe;

import io.balsa.client.AsyncKeys;
import io.balsa.client.CallFailure;
import io.balsa.client.KeyRange;
import io.balsa.client.recipes.CachedPrefix;
import io.balsa.client.recipes.ConfigurationValues;
import io.balsa.client.recipes.Recipes;
import io.balsa.client.recipes.Registration;
import io.balsa.client.recipes.ServiceInstance;
import io.balsa.simulator.cluster.SimulatedApiClient;
import io.balsa.simulator.workload.WorkloadContext;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;

/// Adds to a counter, uses a barrier, keeps a cache and settings, registers a service and discovers
/// those of others.
final class SharedKeysUser {
    private static final String SERVICE = "web";
    private static final long PAUSE_MILLIS = 450;
    private static final long RETRY_MILLIS = 150;

    private final WorkloadContext context;
    private final SimulatedApiClient client;
    private final AsyncKeys keys;
    private final Recipes recipes;
    private final SharedKeys shared;

    /// The operations that have not succeeded yet.
    private final List<String> unfinished = new ArrayList<>();

    private @Nullable CachedPrefix cache;
    private @Nullable String setting;
    private @Nullable Registration registration;
    private @Nullable List<ServiceInstance> instances;
    private long cachedRevision;
    private boolean isHealthy = true;
    private boolean isFinishing;

    SharedKeysUser(
            WorkloadContext context,
            SimulatedApiClient client,
            AsyncKeys keys,
            Recipes recipes,
            SharedKeys shared) {
        this.context = context;
        this.client = client;
        this.keys = keys;
        this.recipes = recipes;
        this.shared = shared;
    }

    void start() {
        var registry = recipes.registry(SharedKeys.SERVICES);
        retry("a cache", () -> recipes.cacheAsync(SharedKeys.PREFIX), this::use);
        retry(
                "a configuration",
                () -> recipes.configurationAsync(SharedKeys.SETTINGS, this::read),
                opened -> FaultyListeners.add(opened, latest -> setting = latest));
        retry(
                "a registration",
                () -> registry.registerAsync(SERVICE, "here", Map.of(), () -> isHealthy),
                opened -> registration = opened);
        retry(
                "a discovery",
                () -> registry.discoverAsync(SERVICE),
                opened -> FaultyListeners.add(opened, latest -> instances = latest));
        actLater();
    }

    private void actLater() {
        client.startAfter(
                context.drawNanos(PAUSE_MILLIS),
                () -> {
                    if (!isFinishing) {
                        act();
                    } else if (shared.barriersHold.isSet()) {
                        // A request that sets it may arrive late, so one last release would not do.
                        once(
                                "a release of the barrier",
                                recipes.barrier(SharedKeys.BARRIER).releaseAsync());
                    }
                    actLater();
                });
    }

    private void act() {
        var barrier = recipes.barrier(SharedKeys.BARRIER);
        switch (context.random().nextInt(9)) {
            case 0, 1 -> add();
            case 2, 3 ->
                    once(
                            "a change of the barrier",
                            shared.barriersHold.isSet()
                                    ? barrier.releaseAsync()
                                    : barrier.setAsync());
            case 4 -> once("a change of the settings", changeSetting());
            case 5 -> once("a compaction", keys.compact(context.ledger().revision()));
            case 6 -> awaitCache();
            case 7 ->
                    once(
                            "a deletion of all instances",
                            keys.delete(KeyRange.startingWith(SharedKeys.SERVICES)));
            default -> isHealthy = !context.oneIn(3);
        }
    }

    /// Attempts an operation until it succeeds.
    private <T> void retry(
            String what, Supplier<CompletableFuture<T>> operation, Consumer<T> then) {
        unfinished.add(what);
        client.startAfter(
                context.drawNanos(RETRY_MILLIS),
                () ->
                        whenEnded(
                                what,
                                operation.get().thenAccept(then),
                                hasSucceeded -> {
                                    unfinished.remove(what);
                                    if (!hasSucceeded) {
                                        retry(what, operation, then);
                                    }
                                }));
    }

    private void once(String what, CompletableFuture<?> operation) {
        unfinished.add(what);
        whenEnded(what, operation, _ -> unfinished.remove(what));
    }

    /// An operation may only fail with a [CallFailure].
    private void whenEnded(String what, CompletableFuture<?> operation, Consumer<Boolean> onEnd) {
        context.world()
                .whenDone(
                        operation,
                        (_, failure) -> {
                            if (failure == null) {
                                context.world().count("recipes: " + what);
                            } else if (!(failure instanceof CallFailure)) {
                                context.world().fail(failure);
                            }
                            onEnd.accept(failure == null);
                        });
    }

    private void add() {
        var amount = shared.addsCountOnce.nextAmount(this);
        var added = recipes.counter(SharedKeys.COUNTER).addAsync(amount);
        context.world()
                .whenDone(
                        added,
                        (sum, failure) -> {
                            if (sum != null) {
                                shared.addsCountOnce.onAcknowledged(amount, sum);
                            } else if (failure instanceof CallFailure call
                                    && !call.mayHaveBeenApplied()) {
                                shared.addsCountOnce.onRejected(amount);
                            }
                        });
        once("an addition", added);
    }

    void passBarrierSoon() {
        client.start(() -> {
            var revision = context.ledger().revision();
            var passed = recipes.barrier(SharedKeys.BARRIER).awaitAsync();
            once(
                    "a wait at the barrier",
                    passed.thenRun(() -> shared.barriersHold.onPassed(client, revision)));
        });
    }

    private CompletableFuture<?> changeSetting() {
        return keys.put(
                        SharedKeys.SETTINGS + SharedKeys.SETTING,
                        "" + context.random().nextInt(1_000_000))
                .thenAccept(
                        put -> shared.currentViewsAreFresh.onAcknowledged(put.origin().revision()));
    }

    private String read(ConfigurationValues settings) {
        var value = settings.text(SharedKeys.SETTING, "");
        shared.cachesAreExact.onSetting(
                SharedKeys.SETTINGS + SharedKeys.SETTING, settings.revision(), value);
        return value;
    }

    private void use(CachedPrefix opened) {
        cache = opened;
        FaultyListeners.add(opened, state -> check(state, cachedRevision));
    }

    private void check(CachedPrefix.State state, long promised) {
        shared.cachesMoveOn.onState(state, promised);
        shared.cachesAreExact.onState(SharedKeys.PREFIX, state);
        cachedRevision = state.revision();
    }

    /// Also while the process is paused: it may look at its cache before its client runs again.
    void checkFreshness() {
        if (cache != null) {
            shared.currentViewsAreFresh.check(client, cache);
        }
    }

    private void awaitCache() {
        var opened = cache;
        if (opened != null) {
            var revision = context.ledger().revision();
            once(
                    "a wait for a revision",
                    opened.awaitAsync(revision).thenRun(() -> check(opened.state(), revision)));
        }
    }

    /// Its last wait is for a revision that changes no cached key, so it needs a progress
    /// notification.
    void finish() {
        isFinishing = true;
        retry(
                "a last write",
                () -> keys.put("recipes/uncached", ""),
                put -> {
                    shared.currentViewsAreFresh.onAcknowledged(put.origin().revision());
                    awaitCache();
                });
    }

    /// The instances that others must eventually discover.
    Stream<ServiceInstance> offered() {
        return isHealthy && registration != null
                ? Stream.of(registration.instance())
                : Stream.empty();
    }

    /// Empty once all its operations have ended and its caches are up to date.
    List<String> pending(Set<ServiceInstance> healthy) {
        FaultyListeners.checkLog(client);
        var missing = new ArrayList<>(unfinished);
        if (!shared.setting().equals(setting)) {
            missing.add("the latest settings");
        }
        if (instances == null || !new HashSet<>(instances).equals(healthy)) {
            missing.add("exactly the healthy services");
        }
        return missing;
    }
}

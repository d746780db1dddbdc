package io.balsa.client.recipes;

import static java.util.Objects.requireNonNull;

import io.balsa.client.Bytes;
import io.balsa.client.Listenable;
import io.balsa.client.Subscription;
import io.balsa.client.call.Listeners;
import io.balsa.client.internal.ClientRuntime;

import org.jspecify.annotations.Nullable;

import java.lang.System.Logger.Level;
import java.util.HashMap;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.Function;

/// Dynamic configuration: settings that are reloaded whenever their keys change. Thread-safe.
///
/// Changes from one transaction arrive together. Invalid settings are not applied: they are logged,
/// and [#error] reports what is wrong with them.
///
/// @param <T> the application's own type for its settings
public final class Configuration<T> implements LiveView<T> {
    private final ClientRuntime runtime;
    private final CachedPrefix cache;
    private final int prefixLength;
    private final Function<ConfigurationValues, T> reader;
    private final Listeners<T> listeners;
    private final Freshness freshness;
    private volatile @Nullable T current;
    private volatile @Nullable RuntimeException error;

    private Configuration(Recipes recipes, String prefix, Function<ConfigurationValues, T> reader) {
        this.runtime = recipes.runtime();
        this.cache = new CachedPrefix(recipes, Bytes.of(prefix), key -> !Queue.isEntry(key));
        this.prefixLength = prefix.length();
        this.reader = reader;
        this.listeners = new Listeners<>(runtime, this::current);
        this.freshness = new Freshness(runtime, this::isCurrent, cache::hasEnded);
    }

    /// Completes after the first attempt to read the settings: see [#checked].
    static <T> CompletableFuture<Configuration<T>> open(
            Recipes recipes, String prefix, Function<ConfigurationValues, T> reader) {
        var configuration = new Configuration<>(recipes, prefix, reader);
        return configuration.cache.open(configuration, configuration::load);
    }

    /// @throws RuntimeException thrown by the reader if there were no valid settings yet
    Configuration<T> checked() {
        var wrong = error;
        if (current == null) {
            close();
            throw requireNonNull(wrong);
        }
        return this;
    }

    private ConfigurationValues settings(CachedPrefix.State state) {
        var values = new HashMap<String, String>();
        for (var keyValue : state.keyValues().values()) {
            values.put(keyValue.name().substring(prefixLength), keyValue.text());
        }
        return new ConfigurationValues(values, state.revision());
    }

    /// Runs in the cache's watch, so a reader that blocks makes the cache say that it is stale.
    private void load() {
        try {
            var loaded = reader.apply(settings(cache.state()));
            if (!requireNonNull(loaded, "the reader returned null").equals(current)) {
                current = loaded;
                listeners.signal();
            }
            error = null;
        } catch (Throwable wrong) {
            error = wrong instanceof RuntimeException own ? own : new IllegalStateException(wrong);
            if (current != null) {
                runtime.log(Level.WARNING, "invalid settings were not applied: " + wrong);
            }
        }
    }

    /// The latest valid settings.
    public T current() {
        return requireNonNull(current);
    }

    /// Why the settings stored in the cluster are invalid; empty if they are the [#current] ones.
    public Optional<RuntimeException> error() {
        return Optional.ofNullable(error);
    }

    /// Reports the [#current] settings.
    @Override
    public Subscription onChange(Consumer<? super T> listener, Executor executor) {
        return listeners.onChange(listener, executor);
    }

    /// Also false while there is an [#error].
    @Override
    public boolean isCurrent() {
        return cache.isCurrent() && error == null;
    }

    @Override
    public Listenable<Boolean> freshness() {
        return freshness;
    }

    @Override
    public void close() {
        cache.close();
    }
}

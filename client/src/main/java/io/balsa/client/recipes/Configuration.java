package io.balsa.client.recipes;

import io.balsa.client.KeyValue;

import org.jspecify.annotations.Nullable;

import java.util.HashMap;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.function.Function;

/// Dynamic configuration: settings that are reloaded whenever their keys change. Thread-safe.
///
/// Changes from one transaction arrive together. Invalid settings are not applied: [#error] reports
/// what is wrong with them.
///
/// @param <T> the application's own type for its settings
public final class Configuration<T> implements AutoCloseable {
    private final CachedPrefix cache;
    private final int prefixLength;
    private final Function<Settings, T> reader;
    private final List<Consumer<T>> listeners = new CopyOnWriteArrayList<>();
    private volatile T current;
    private volatile @Nullable RuntimeException error;

    /// @throws RuntimeException thrown by the reader if the initial settings are invalid
    Configuration(CachedPrefix cache, String prefix, Function<Settings, T> reader) {
        this.cache = cache;
        this.prefixLength = prefix.length();
        this.reader = reader;
        try {
            this.current = reader.apply(settings(cache.state()));
        } catch (RuntimeException wrong) {
            cache.close();
            throw wrong;
        }
        cache.onChange(this::load);
    }

    private Settings settings(CachedPrefix.State state) {
        var values = new HashMap<String, String>();
        for (KeyValue keyValue : state.keyValues().values()) {
            values.put(keyValue.name().substring(prefixLength), keyValue.text());
        }
        return new Settings(values, state.revision());
    }

    /// The cache calls it from one thread at a time.
    private void load(CachedPrefix.State state) {
        T loaded;
        try {
            loaded = reader.apply(settings(state));
        } catch (RuntimeException wrong) {
            error = wrong;
            return;
        }
        error = null;
        if (!loaded.equals(current)) {
            current = loaded;
            listeners.forEach(listener -> listener.accept(loaded));
        }
    }

    /// The latest valid settings.
    public T current() {
        return current;
    }

    /// Why the settings stored in the cluster are invalid; empty if they are the [#current] ones.
    public Optional<RuntimeException> error() {
        return Optional.ofNullable(error);
    }

    /// Calls a listener whenever the settings change.
    public void onChange(Consumer<T> listener) {
        listeners.add(listener);
    }

    @Override
    public void close() {
        cache.close();
    }
}

package io.balsa.client.recipes;

import io.balsa.client.KeyValue;

import org.jspecify.annotations.Nullable;

import java.util.HashMap;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.function.Function;

/// Settings that are loaded again when somebody changes them.
///
/// Changes of one transaction arrive together. Settings that make no sense change nothing: [#error]
/// says what is wrong with them.
///
/// @param <T> the program's own type for its settings
public final class Configuration<T> implements AutoCloseable {
    private final CachedPrefix cache;
    private final int prefixLength;
    private final Function<Settings, T> reader;
    private final List<Consumer<T>> listeners = new CopyOnWriteArrayList<>();
    private volatile T current;
    private volatile @Nullable RuntimeException error;

    /// @throws RuntimeException if the first settings make no sense: what the reader threw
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
        for (KeyValue pair : state.keyValues().values()) {
            values.put(pair.name().substring(prefixLength), pair.text());
        }
        return new Settings(values, state.revision());
    }

    /// The cache calls it with one thread at a time.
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

    /// The latest settings that made sense.
    public T current() {
        return current;
    }

    /// What is wrong with the settings as they are in the group; empty if they are the [#current]
    /// ones.
    public Optional<RuntimeException> error() {
        return Optional.ofNullable(error);
    }

    /// Tells a listener the settings whenever they have changed.
    public void onChange(Consumer<T> listener) {
        listeners.add(listener);
    }

    @Override
    public void close() {
        cache.close();
    }
}

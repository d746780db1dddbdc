package io.balsa.springboot;

import io.balsa.client.BalsaClient;
import io.balsa.client.recipes.Configuration;

import org.jspecify.annotations.Nullable;
import org.springframework.core.env.EnumerablePropertySource;

import java.util.HashMap;
import java.util.Map;
import java.util.function.Consumer;

/// Exposes the current keys as properties. If `shop/settings/` was imported, the key
/// `shop/settings/orders/max` is the property `orders.max`.
final class SettingsSource extends EnumerablePropertySource<Configuration<Map<String, String>>>
        implements AutoCloseable {
    private final BalsaClient client;

    private SettingsSource(
            String name, Configuration<Map<String, String>> settings, BalsaClient client) {
        super(name, settings);
        this.client = client;
    }

    /// @param client owned by the source from now on
    /// @throws io.balsa.client.CallFailure if the cluster is unavailable
    static SettingsSource load(SettingsLocation location, BalsaClient client) {
        var settings =
                client.recipes().configuration(location.prefix(), it -> properties(it.values()));
        return new SettingsSource(location.toString(), settings, client);
    }

    private static Map<String, String> properties(Map<String, String> settings) {
        var properties = new HashMap<String, String>();
        settings.forEach((name, value) -> properties.put(name.replace('/', '.'), value));
        return properties;
    }

    void onChange(Consumer<Map<String, String>> listener) {
        source.onChange(listener);
    }

    @Override
    public String[] getPropertyNames() {
        return source.current().keySet().toArray(String[]::new);
    }

    @Override
    public @Nullable Object getProperty(String name) {
        return source.current().get(name);
    }

    @Override
    public void close() {
        source.close();
        client.close();
    }
}

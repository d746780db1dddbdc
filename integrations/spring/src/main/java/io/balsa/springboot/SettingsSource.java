package io.balsa.springboot;

import io.balsa.client.BalsaClient;
import io.balsa.client.CallFailure;
import io.balsa.client.recipes.Configuration;
import io.balsa.client.recipes.ConfigurationValues;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.core.env.EnumerablePropertySource;

import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/// Exposes keys as properties. If `shop/settings/` was imported, the key `shop/settings/orders/max`
/// is the property `orders.max`. Thread-safe.
///
/// Its properties change only when [SettingsReload] has found the [#latest] ones valid.
final class SettingsSource extends EnumerablePropertySource<SettingsLocation>
        implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(SettingsSource.class);

    private final BalsaClient client;
    private final CompletableFuture<Configuration<Map<String, String>>> watched =
            new CompletableFuture<>();

    @SuppressWarnings("ThreadLocalUsage") // Each source has its own preview.
    private final ThreadLocal<@Nullable Map<String, String>> preview = new ThreadLocal<>();

    private volatile Map<String, String> applied = Map.of();

    private SettingsSource(SettingsLocation location) {
        super(location.toString(), location);
        this.client = BalsaClient.of(location.properties().clientOptions());
    }

    /// An optional location is empty until the cluster is available.
    ///
    /// @throws CallFailure if the cluster is unavailable, and the location is required
    static SettingsSource load(SettingsLocation location) {
        var settings = new SettingsSource(location);
        try {
            settings.watch();
            settings.apply(settings.latest());
        } catch (CallFailure failure) {
            if (location.isRequired()) {
                settings.close();
                throw failure;
            }
            var retries = new Thread(() -> settings.retry(failure), "balsa-settings-import");
            retries.setDaemon(true);
            retries.start();
        }
        return settings;
    }

    private void watch() {
        var recipes = client.recipes();
        watched.complete(recipes.configuration(source.prefix(), SettingsSource::properties));
    }

    private void retry(CallFailure first) {
        LOG.warn("starting without the {}: {}", source, first.getMessage());
        while (!watched.isDone()) {
            try {
                TimeUnit.SECONDS.sleep(1);
                watch();
            } catch (RuntimeException failure) {
                LOG.debug("cannot import the {} yet: {}", source, failure.getMessage());
            } catch (InterruptedException shutdown) {
                return;
            }
        }
    }

    private static Map<String, String> properties(ConfigurationValues settings) {
        var properties = new HashMap<String, String>();
        settings.values().forEach((name, value) -> properties.put(name.replace('/', '.'), value));
        return Map.copyOf(properties);
    }

    /// Calls `listener` now and whenever the [#latest] settings change.
    @SuppressWarnings("FutureReturnValueIgnored") // Nothing waits for it.
    void onChange(Runnable listener) {
        watched.thenAccept(settings -> settings.onChange(latest -> listener.run()));
    }

    /// What the cluster has, as far as is known.
    Map<String, String> latest() {
        return isWatching() ? watched.join().current() : applied;
    }

    private boolean isWatching() {
        return watched.isDone() && !watched.isCancelled();
    }

    Map<String, String> applied() {
        return applied;
    }

    void apply(Map<String, String> settings) {
        applied = settings;
    }

    /// Shows other settings to this thread alone, until [#endPreview].
    void preview(Map<String, String> settings) {
        preview.set(settings);
    }

    void endPreview() {
        preview.remove();
    }

    /// Whether the properties are those in the cluster.
    boolean isCurrent() {
        return isWatching() && watched.join().isCurrent() && applied.equals(latest());
    }

    private Map<String, String> visible() {
        var previewed = preview.get();
        return previewed == null ? applied : previewed;
    }

    @Override
    public String[] getPropertyNames() {
        return visible().keySet().toArray(String[]::new);
    }

    @Override
    public @Nullable Object getProperty(String name) {
        return visible().get(name);
    }

    @Override
    public void close() {
        watched.cancel(false);
        client.close();
    }
}

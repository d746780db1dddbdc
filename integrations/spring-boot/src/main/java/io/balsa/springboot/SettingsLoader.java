package io.balsa.springboot;

import io.balsa.client.BalsaClient;
import io.balsa.client.CallFailure;

import org.springframework.boot.context.config.ConfigData;
import org.springframework.boot.context.config.ConfigDataLoader;
import org.springframework.boot.context.config.ConfigDataLoaderContext;
import org.springframework.boot.context.config.ConfigDataResourceNotFoundException;

import java.util.List;

/// Loads a [SettingsLocation], and keeps its client open to watch for changes.
final class SettingsLoader implements ConfigDataLoader<SettingsLocation> {
    /// @throws ConfigDataResourceNotFoundException if the cluster is unavailable; with `optional:`,
    ///   the application then starts without these settings
    @Override
    public ConfigData load(ConfigDataLoaderContext context, SettingsLocation location) {
        var client = BalsaClient.of(location.properties().clientOptions());
        try {
            return new ConfigData(List.of(SettingsSource.load(location, client)));
        } catch (CallFailure failure) {
            client.close();
            throw new ConfigDataResourceNotFoundException(location, failure);
        }
    }
}

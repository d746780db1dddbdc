package io.balsa.springboot;

import io.balsa.client.CallFailure;

import org.springframework.boot.context.config.ConfigData;
import org.springframework.boot.context.config.ConfigDataLoader;
import org.springframework.boot.context.config.ConfigDataLoaderContext;
import org.springframework.boot.context.config.ConfigDataResourceNotFoundException;

import java.util.List;

/// Loads a [SettingsLocation], and keeps its client open to watch for changes.
final class SettingsLoader implements ConfigDataLoader<SettingsLocation> {
    /// @throws ConfigDataResourceNotFoundException if the cluster is unavailable, and the location
    ///   is not optional
    @Override
    public ConfigData load(ConfigDataLoaderContext context, SettingsLocation location) {
        try {
            return new ConfigData(List.of(SettingsSource.load(location)));
        } catch (CallFailure failure) {
            throw new ConfigDataResourceNotFoundException(location, failure);
        }
    }
}

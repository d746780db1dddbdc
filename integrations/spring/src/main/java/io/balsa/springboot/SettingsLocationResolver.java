package io.balsa.springboot;

import org.springframework.boot.context.config.ConfigDataLocation;
import org.springframework.boot.context.config.ConfigDataLocationResolver;
import org.springframework.boot.context.config.ConfigDataLocationResolverContext;

import java.util.List;

/// Resolves `spring.config.import=balsa:PREFIX`.
final class SettingsLocationResolver implements ConfigDataLocationResolver<SettingsLocation> {
    private static final String SCHEME = "balsa:";

    @Override
    public boolean isResolvable(
            ConfigDataLocationResolverContext context, ConfigDataLocation location) {
        return location.hasPrefix(SCHEME);
    }

    @Override
    public List<SettingsLocation> resolve(
            ConfigDataLocationResolverContext context, ConfigDataLocation location) {
        var properties = context.getBinder().bindOrCreate("balsa", BalsaProperties.class);
        return List.of(
                new SettingsLocation(
                        location.getNonPrefixedValue(SCHEME), properties, !location.isOptional()));
    }
}

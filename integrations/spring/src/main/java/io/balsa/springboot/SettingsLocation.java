package io.balsa.springboot;

import org.springframework.boot.context.config.ConfigDataResource;

/// The key prefix that an application imports as properties, and the cluster to read it from.
final class SettingsLocation extends ConfigDataResource {
    private final String prefix;
    private final BalsaProperties properties;
    private final boolean isRequired;

    SettingsLocation(String prefix, BalsaProperties properties, boolean isRequired) {
        this.isRequired = isRequired;
        this.prefix = prefix;
        this.properties = properties;
    }

    String prefix() {
        return prefix;
    }

    boolean isRequired() {
        return isRequired;
    }

    BalsaProperties properties() {
        return properties;
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof SettingsLocation location && location.prefix.equals(prefix);
    }

    @Override
    public int hashCode() {
        return prefix.hashCode();
    }

    @Override
    public String toString() {
        return "keys that start with '%s' of %s".formatted(prefix, properties);
    }
}

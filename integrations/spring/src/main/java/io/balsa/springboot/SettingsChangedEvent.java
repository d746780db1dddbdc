package io.balsa.springboot;

import org.springframework.context.ApplicationEvent;

import java.util.Map;

/// Published when imported settings have changed. The environment and `@ConfigurationProperties`
/// beans already have the new values.
public final class SettingsChangedEvent extends ApplicationEvent {
    private static final long serialVersionUID = 1;

    private final transient Map<String, String> settings;

    SettingsChangedEvent(Object source, Map<String, String> settings) {
        super(source);
        this.settings = settings;
    }

    /// All imported settings of this location, by property name.
    public Map<String, String> settings() {
        return settings;
    }
}

package io.balsa.server;

import io.balsa.server.config.EffectiveSetting;
import io.balsa.server.config.ServerConfig;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;

/// The settings that a member runs with: those of its start, and what reloads have changed since.
/// Thread-safe.
public final class RunningConfig {
    private final Map<String, EffectiveSetting> running;

    /// The differences between a configuration and the running one, such as `logging.level: "info"
    /// -> "debug"`.
    ///
    /// @param pending those that need a restart
    public record Changes(List<String> reloaded, List<String> pending) {}

    public RunningConfig(List<EffectiveSetting> atStartup) {
        this.running = byKey(atStartup);
    }

    /// One line for each setting, with its source.
    public synchronized String text() {
        var text = new StringBuilder();
        running.forEach((key, setting) ->
                text.append("%s = %s # %s\n".formatted(key, value(running, key), setting.place())));
        return text.toString();
    }

    /// Takes over the settings that can be reloaded. The others stay pending, in later calls too.
    public synchronized Changes update(List<EffectiveSetting> settings) {
        var wanted = byKey(settings);
        var keys = new LinkedHashSet<>(wanted.keySet());
        keys.addAll(running.keySet()); // The list of peers may have become shorter.
        var hasSameBackups = value(running, "backup.url").equals(value(wanted, "backup.url"));
        var changes = new Changes(new ArrayList<>(), new ArrayList<>());
        for (var key : keys) {
            var isReloadable =
                    ServerConfig.RELOADABLE.contains(key)
                            && (hasSameBackups || !key.startsWith("backup."));
            if (!value(running, key).equals(value(wanted, key))) {
                (isReloadable ? changes.reloaded : changes.pending)
                        .add(
                                "%s: %s -> %s"
                                        .formatted(key, value(running, key), value(wanted, key)));
            }
            var setting = wanted.get(key);
            if (isReloadable && setting != null) {
                running.put(key, setting);
            }
        }
        return changes;
    }

    private static String value(Map<String, EffectiveSetting> settings, String key) {
        var setting = settings.get(key);
        return setting == null || setting.value().isEmpty() ? "none" : setting.value();
    }

    private static Map<String, EffectiveSetting> byKey(List<EffectiveSetting> settings) {
        var byKey = new LinkedHashMap<String, EffectiveSetting>();
        settings.forEach(setting -> byKey.put(setting.key(), setting));
        return byKey;
    }
}

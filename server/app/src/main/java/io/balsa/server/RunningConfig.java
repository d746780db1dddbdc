package io.balsa.server;

import io.balsa.server.main.config.ServerConfig;
import io.balsa.server.main.config.Settings;
import io.balsa.server.main.config.Values.Effective;
import io.balsa.server.setting.Setting;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/// The settings that a member runs with: those of its start, and what reloads have changed since.
/// Thread-safe.
public final class RunningConfig {
    private final Map<Setting<?>, Effective> running;

    /// The differences between a configuration and the running one, such as `logging.level: "info"
    /// -> "debug"`.
    ///
    /// @param pending those that need a restart
    public record Changes(List<String> reloaded, List<String> pending) {}

    public RunningConfig(ServerConfig atStartup) {
        this.running = bySetting(atStartup);
    }

    /// One line for each setting, with its source.
    public synchronized String text() {
        var text = new StringBuilder();
        running.forEach((setting, effective) ->
                text.append(
                        "%s = %s # %s\n".formatted(setting, value(effective), effective.place())));
        return text.toString();
    }

    /// Takes over the settings that can be reloaded. The others stay pending, in later calls too.
    public synchronized Changes update(ServerConfig config) {
        var wanted = bySetting(config);
        var changes = new Changes(new ArrayList<>(), new ArrayList<>());
        for (var setting : Settings.all()) {
            var condition = setting.reloadCondition();
            var isReloadable =
                    setting.isReloadable()
                            && (condition == null
                                    || value(running.get(condition))
                                            .equals(value(wanted.get(condition))));
            var from = value(running.get(setting));
            var to = value(wanted.get(setting));
            if (!from.equals(to)) {
                (isReloadable ? changes.reloaded : changes.pending)
                        .add("%s: %s -> %s".formatted(setting, from, to));
            }
            if (isReloadable) {
                running.compute(setting, (_, _) -> wanted.get(setting));
            }
        }
        return changes;
    }

    private static String value(@Nullable Effective setting) {
        return setting == null || setting.value().isEmpty() ? "none" : setting.value();
    }

    private static Map<Setting<?>, Effective> bySetting(ServerConfig config) {
        var all = new LinkedHashMap<Setting<?>, Effective>();
        config.effective().forEach(effective -> all.put(effective.setting(), effective));
        return all;
    }
}

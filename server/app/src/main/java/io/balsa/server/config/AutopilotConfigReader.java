package io.balsa.server.config;

import static java.util.concurrent.TimeUnit.SECONDS;

import io.balsa.server.config.Settings.Bounds;
import io.balsa.server.service.autopilot.AutopilotSettings;

/// Reads the `autopilot` section.
final class AutopilotConfigReader {
    private static final long SECONDS_MAX = 366 * 86_400;
    private static final long STABILIZATION_SECONDS = 10;
    private static final int VOTERS_MIN = 3;

    private AutopilotConfigReader() {}

    /// @param hasAssignedIds whether the cluster assigns this member's id, and not the operator
    static AutopilotSettings read(Settings settings, boolean hasAssignedIds) {
        var isEnabled = settings.flag("autopilot.enabled", hasAssignedIds);
        var stabilization = nanos(settings, "autopilot.stabilization_secs", STABILIZATION_SECONDS);
        var deadKey = "autopilot.remove_dead_after_secs";
        var dead = nanos(settings, deadKey, 0);
        if (dead > 0 && !isEnabled) {
            settings.addError(deadKey, deadKey + " requires autopilot.enabled = true");
        }
        var bounds = new Bounds(1, Integer.MAX_VALUE, "voters_min must be greater than 0");
        var votersMin = settings.number("autopilot.voters_min", VOTERS_MIN, bounds);
        return new AutopilotSettings(isEnabled, stabilization, dead, (int) votersMin);
    }

    private static long nanos(Settings settings, String key, long defaultSeconds) {
        var bounds = new Bounds(0, SECONDS_MAX, key + " must not be negative");
        return SECONDS.toNanos(settings.number(key, defaultSeconds, bounds));
    }
}

package io.balsa.server.features.autopilot;

import static io.balsa.server.setting.SettingType.FLAG;
import static io.balsa.server.setting.SettingType.integer;
import static io.balsa.server.setting.SettingType.seconds;

import io.balsa.server.features.Feature;
import io.balsa.server.features.FeatureContext;
import io.balsa.server.features.RunningFeature;
import io.balsa.server.features.autopilot.Autopilot.AutopilotSettings;
import io.balsa.server.kernel.membership.Automation;
import io.balsa.server.setting.Setting;
import io.balsa.server.setting.SettingValues;

import java.time.Duration;
import java.util.List;

/// Lets the leader replace, readmit and remove members, and follow their priorities.
public final class AutopilotFeature implements Feature {
    public static final Setting<Boolean> ENABLED =
            new Setting<>(
                    "autopilot.enabled",
                    FLAG,
                    "Let the leader [replace and readmit members](autopilot.md). On by"
                            + " default if the cluster assigns the ids.");
    public static final Setting<Duration> STABILIZATION =
            new Setting<>(
                            "autopilot.stabilization_secs",
                            seconds(0),
                            "How long a member must be healthy to be promoted or to lead,"
                                    + " and silent to lose its name.")
                    .or(10);
    public static final Setting<Duration> REMOVE_DEAD_AFTER =
            new Setting<>(
                            "autopilot.remove_dead_after_secs",
                            seconds(0),
                            "Remove members that have been silent for this long. 0 means never.")
                    .or(0);
    public static final Setting<Integer> VOTERS_MIN =
            new Setting<>(
                            "autopilot.voters_min",
                            integer(1, Integer.MAX_VALUE),
                            "Dead voters are removed only while there are more voters than this.")
                    .or(3);

    public static AutopilotSettings configured(SettingValues settings) {
        return new AutopilotSettings(
                settings.get(ENABLED),
                settings.get(STABILIZATION).toNanos(),
                settings.get(REMOVE_DEAD_AFTER).toNanos(),
                settings.get(VOTERS_MIN));
    }

    @Override
    public List<Setting<?>> settings() {
        return List.of(ENABLED, STABILIZATION, REMOVE_DEAD_AFTER, VOTERS_MIN);
    }

    @Override
    public void complete(SettingValues.Draft settings, boolean assignsIds) {
        settings.derive(ENABLED, assignsIds);
        if (settings.get(REMOVE_DEAD_AFTER).isPositive() && !settings.get(ENABLED)) {
            settings.reject(
                    REMOVE_DEAD_AFTER, REMOVE_DEAD_AFTER + " requires autopilot.enabled = true");
        }
    }

    @Override
    public Automation automation(SettingValues settings) {
        var autopilot = configured(settings);
        return autopilot.isEnabled()
                ? new Automation(
                        true, autopilot.removesDeadMembers(), autopilot.stabilizationNanos())
                : Automation.NONE;
    }

    @Override
    public RunningFeature start(FeatureContext member) {
        var kernel = member.kernel();
        var settings = configured(member.settings());
        var autopilot =
                new Autopilot(
                        settings,
                        kernel.node(),
                        kernel.store(),
                        kernel.membership().admin(),
                        kernel.health(),
                        member.priority(),
                        member.electionNanos(),
                        kernel.runtime().scheduler());
        autopilot.start();
        if (settings.isEnabled()) {
            kernel.joins().replaceMembersWith(autopilot);
        }
        return RunningFeature.NOTHING;
    }
}

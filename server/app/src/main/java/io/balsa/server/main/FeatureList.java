package io.balsa.server.main;

import io.balsa.server.features.Backups;
import io.balsa.server.features.Feature;
import io.balsa.server.features.autopilot.AutopilotFeature;
import io.balsa.server.features.backup.BackupFeature;
import io.balsa.server.features.compat.CompatFeature;
import io.balsa.server.features.console.ConsoleFeature;
import io.balsa.server.features.debug.DebugFeature;
import io.balsa.server.features.tracing.TracingFeature;
import io.balsa.server.features.warmup.WarmUpFeature;
import io.balsa.server.kernel.membership.Automation;
import io.balsa.server.kernel.pipeline.Endpoints;
import io.balsa.server.setting.SettingValues;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The features of this build. No other class of the server names one.
public final class FeatureList {
    private FeatureList() {}

    /// New instances, for one member, in the order in which they start.
    public static List<Feature> all() {
        var features = new ArrayList<Feature>();
        features.add(new AutopilotFeature());
        features.add(new BackupFeature());
        features.add(new CompatFeature());
        features.add(new ConsoleFeature());
        features.add(new DebugFeature());
        features.add(new TracingFeature());
        features.add(new WarmUpFeature());
        return List.copyOf(features);
    }

    /// The endpoints of a member with these features.
    public static Endpoints endpoints(List<Feature> features) {
        return new Endpoints(
                features.stream().map(Feature::endpoints).collect(Collectors.joining()));
    }

    /// What a feature does to the membership with these settings.
    public static Automation automation(SettingValues settings) {
        return all().stream()
                .map(feature -> feature.automation(settings))
                .filter(each -> !each.equals(Automation.NONE))
                .findFirst()
                .orElse(Automation.NONE);
    }

    /// How to read continuous backups; empty if no feature can.
    public static Optional<Backups> backups() {
        return all().stream().flatMap(feature -> Stream.ofNullable(feature.backups())).findFirst();
    }

    /// Like [#backups], for a caller that has been asked to read one.
    public static Backups requireBackups() throws IOException {
        return backups()
                .orElseThrow(() -> new IOException("this build of Balsa has no continuous backup"));
    }
}

package io.balsa.server.features;

import io.balsa.server.kernel.membership.Automation;
import io.balsa.server.setting.Setting;
import io.balsa.server.setting.SettingValues;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.util.List;
import java.util.function.Supplier;

/// A part of the server that can be deleted. It implements only the methods that it needs.
///
/// An instance serves one process or embedded member, through all restarts of that member.
public interface Feature {
    /// Its rows of the configuration.
    default List<Setting<?>> settings() {
        return List.of();
    }

    /// Derives the defaults of its settings, and checks them against each other.
    ///
    /// @param assignsIds whether the cluster assigns the ids of its members
    default void complete(SettingValues.Draft settings, boolean assignsIds) {}

    /// Loads the libraries and keys that its settings need, without starting anything.
    ///
    /// @throws IOException if one is missing or unusable; the message says what to do
    default void verify(SettingValues settings) throws IOException {}

    /// Its rows of [Endpoints], in the format of that table.
    default String endpoints() {
        return "";
    }

    /// What it does to the membership without an operator.
    default Automation automation(SettingValues settings) {
        return Automation.NONE;
    }

    /// How it reads continuous backups while no member runs; null if it does not.
    default @Nullable Backups backups() {
        return null;
    }

    /// Tells it that the member owns its process. The log has been configured.
    ///
    /// @param settings supplies the running configuration as text
    default void onProcessStart(Supplier<String> settings) {}

    /// Starts it for one member. The kernel runs, but hears neither peers nor clients yet.
    ///
    /// @throws IOException if the member cannot start; the message says why
    RunningFeature start(FeatureContext member) throws IOException;
}

package io.balsa.server.features;

import io.balsa.base.thread.OpenResources;
import io.balsa.server.api.binding.OwnAddresses;
import io.balsa.server.api.metrics.ServerMetrics;
import io.balsa.server.kernel.member.Kernel;
import io.balsa.server.setting.SettingValues;

import org.jspecify.annotations.Nullable;

/// What a feature is given when a member starts.
///
/// @param nameHash of the cluster's configured name
/// @param priority the member's priority as leader
/// @param electionNanos the minimum election timeout
/// @param metrics null in a simulation that measures nothing
/// @param resources are closed after the member's threads have stopped
public record FeatureContext(
        SettingValues settings,
        Kernel kernel,
        OwnAddresses self,
        int nameHash,
        int priority,
        long electionNanos,
        @Nullable ServerMetrics metrics,
        OpenResources resources) {}

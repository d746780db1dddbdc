package io.balsa.server.features.warmup;

import static io.balsa.server.setting.SettingType.FLAG;

import io.balsa.server.features.Feature;
import io.balsa.server.features.FeatureContext;
import io.balsa.server.features.RunningFeature;
import io.balsa.server.port.ClientPort.Handlers;
import io.balsa.server.port.limit.ClientPortLimits;
import io.balsa.server.setting.Setting;

import java.util.List;
import java.util.concurrent.CompletableFuture;

/// Runs a [WarmUp] while a restarted member catches up.
public final class WarmUpFeature implements Feature {
    /// The launcher sets it if the JVM has the profiles of a training run.
    public static final Setting<Boolean> ENABLED = Setting.internal("warm_up", FLAG).or(false);

    @Override
    public List<Setting<?>> settings() {
        return List.of(ENABLED);
    }

    @Override
    public RunningFeature start(FeatureContext member) {
        return new RunningFeature() {
            @Override
            public CompletableFuture<?> beforeClients(
                    Handlers clients, ClientPortLimits limits, CompletableFuture<?> ready) {
                if (ready.isDone() || !member.settings().get(ENABLED)) {
                    return ready;
                }
                var warm = WarmUp.start(limits, clients, member.kernel(), ready);
                member.kernel().probes().readiness().awaitWarmUp(warm);
                return warm;
            }
        };
    }
}

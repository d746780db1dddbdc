package io.balsa.server.features.debug;

import static java.util.Objects.requireNonNull;

import io.balsa.server.features.Feature;
import io.balsa.server.features.FeatureContext;
import io.balsa.server.features.RunningFeature;
import io.balsa.server.features.debug.DebugRequests.Diagnostics;
import io.grpc.BindableService;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.function.Supplier;

/// Serves `balsa debug`: the member's metrics and, if it owns its process, the state of that.
public final class DebugFeature implements Feature {
    /// `CollectWithPassword` verifies the password of a user with the role `root` itself.
    private static final String ENDPOINTS =
            """
            balsa.v1.DebugService/Collect              DIAGNOSIS  RECENT  WAITING         CHANGE
            balsa.v1.DebugService/CollectWithPassword  LOGIN      RECENT  WAITING         CHANGE
            """;

    private final @Nullable Diagnostics only;
    private volatile Diagnostics process = Diagnostics.NONE;

    public DebugFeature() {
        only = null;
    }

    /// Serves nothing but `diagnostics`, as a simulation needs it.
    public DebugFeature(Diagnostics diagnostics) {
        only = diagnostics;
    }

    @Override
    public String endpoints() {
        return ENDPOINTS;
    }

    @Override
    public void onProcessStart(Supplier<String> settings) {
        var log = new RecentLog();
        log.attach();
        process = new ProcessDiagnostics(settings, log);
    }

    @Override
    public RunningFeature start(FeatureContext member) {
        var kernel = member.kernel();
        var diagnostics =
                only != null
                        ? only
                        : new MetricsDiagnostics(requireNonNull(member.metrics()), process);
        var requests = new DebugRequests(diagnostics, kernel.login(), kernel.runtime());
        return new RunningFeature() {
            @Override
            public List<BindableService> services() {
                return List.of(new DebugService(requests).bind(kernel.pipeline()));
            }
        };
    }
}

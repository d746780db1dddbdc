package io.balsa.server.features.tracing;

import static io.balsa.server.setting.SettingType.FRACTION;
import static io.balsa.server.setting.SettingType.TEXT;
import static io.balsa.server.setting.SettingType.WORD;

import static java.util.Objects.requireNonNullElse;

import io.balsa.raft.metrics.MemberObserver;
import io.balsa.server.features.Feature;
import io.balsa.server.features.FeatureContext;
import io.balsa.server.features.RunningFeature;
import io.balsa.server.kernel.member.Kernel;
import io.balsa.server.port.http.HttpHandler;
import io.balsa.server.setting.Setting;
import io.balsa.server.setting.SettingType;
import io.balsa.server.setting.SettingValues;
import io.grpc.BindableService;
import io.grpc.ServerInterceptors;

import java.net.URI;
import java.util.List;

/// Sends OpenTelemetry traces, if `tracing.endpoint` is set.
public final class TracingFeature implements Feature {
    private static final SettingType<URI> COLLECTOR =
            TEXT.that(
                            text -> text.matches("https?://.*"),
                            "the http:// or https:// address of a collector")
                    .map(URI::create)
                    .that(uri -> uri.getHost() != null, "a URL with a host");

    public static final Setting<URI> ENDPOINT =
            new Setting<>(
                            "tracing.endpoint",
                            COLLECTOR,
                            "Send [traces](tracing.md) to this OTLP collector:"
                                    + " `http://HOST:4317` for gRPC, `http://HOST:4318/v1/traces`"
                                    + " for HTTP.")
                    .etcd("distributed-tracing-address");
    public static final Setting<Double> RATIO =
            new Setting<>(
                            "tracing.sample_ratio",
                            FRACTION,
                            "The fraction of requests to sample, where the client has not decided.")
                    .or(1.0);
    public static final Setting<String> SERVICE =
            Setting.internal("tracing_service_name", WORD).etcd("distributed-tracing-service-name");

    @Override
    public List<Setting<?>> settings() {
        return List.of(ENDPOINT, RATIO, SERVICE);
    }

    /// The configured options.
    ///
    /// @param cluster its name is the default name of the service
    public static Tracing.Options options(SettingValues settings, String cluster) {
        return new Tracing.Options(
                requireNonNullElse(settings.find(SERVICE), cluster), settings.get(RATIO));
    }

    @Override
    public RunningFeature start(FeatureContext member) {
        var collector = member.settings().find(ENDPOINT);
        if (collector == null) {
            return RunningFeature.NOTHING;
        }
        var options = options(member.settings(), member.self().cluster());
        return trace(
                member.kernel(),
                member.resources().add(Tracing.open(member.self().id(), options, collector)));
    }

    /// Records the spans of a member with `tracing`.
    public static RunningFeature trace(Kernel kernel, Tracing tracing) {
        kernel.store().traceWith(tracing.writes());
        return new RunningFeature() {
            @Override
            public BindableService aroundService(BindableService service) {
                return () -> ServerInterceptors.intercept(service, tracing.calls());
            }

            @Override
            public HttpHandler aroundRoutes(HttpHandler routes) {
                return tracing.traced(routes);
            }

            @Override
            public List<MemberObserver> observers() {
                return List.of(tracing.entries());
            }
        };
    }
}

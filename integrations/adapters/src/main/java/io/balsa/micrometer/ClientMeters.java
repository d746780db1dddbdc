package io.balsa.micrometer;

import io.balsa.client.ClientOptions.Attempt;
import io.balsa.client.ClientOptions.CallObserver;
import io.balsa.client.recipes.LiveView;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Timer;

import java.util.Locale;

/// Records every attempt of a client's calls in the timer `balsa.client.attempts`.
///
///     ClientOptions.of(members).withObserver(new ClientMeters(registry))
///
/// | Tag | Value |
/// | --- | --- |
/// | `method` | such as `etcdserverpb.KV/Put` |
/// | `member` | the contacted endpoint |
/// | `outcome` | `ok`, or the [io.balsa.client.FailureReason] in lower case |
public final class ClientMeters implements CallObserver {
    private final MeterRegistry registry;

    public ClientMeters(MeterRegistry registry) {
        this.registry = registry;
    }

    /// Registers the gauge `balsa.client.view.current`: 1 while the view is current, otherwise 0.
    ///
    /// @param name the value of the tag `view`
    public void monitor(String name, LiveView<?> view) {
        Gauge.builder("balsa.client.view.current", view, each -> each.isCurrent() ? 1 : 0)
                .description("Whether a cache, a configuration or a service list is up to date.")
                .tag("view", name)
                .register(registry);
    }

    @Override
    public void onEnd(Attempt attempt) {
        Timer.builder("balsa.client.attempts")
                .description(
                        "Latency of each attempt, until the member responded or the"
                                + " client gave up.")
                .tag("method", attempt.method())
                .tag("member", attempt.member().toString())
                .tag(
                        "outcome",
                        attempt.failure()
                                .map(reason -> reason.name().toLowerCase(Locale.ROOT))
                                .orElse("ok"))
                .register(registry)
                .record(attempt.time());
    }
}

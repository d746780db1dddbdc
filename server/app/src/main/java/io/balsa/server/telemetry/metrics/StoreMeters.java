package io.balsa.server.telemetry.metrics;

import io.balsa.server.service.store.RequestListener;
import io.balsa.server.service.store.RequestListener.Access;
import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.MeterRegistry;

import java.util.EnumMap;
import java.util.Map;

/// `storage_reads_total`, `storage_writes_total` and `storage_deletes_total`, by `status`: requests
/// of this member's clients over all protocols.
final class StoreMeters implements RequestListener {
    private final Map<Access, Counter> successes;
    private final Map<Access, Counter> errors;

    StoreMeters(MeterRegistry registry) {
        this.successes = counters(registry, "success");
        this.errors = counters(registry, "error");
    }

    private static Map<Access, Counter> counters(MeterRegistry registry, String status) {
        var counters = new EnumMap<Access, Counter>(Access.class);
        for (var access : Access.values()) {
            var name =
                    switch (access) {
                        case READ -> "storage_reads";
                        case WRITE -> "storage_writes";
                        case DELETE -> "storage_deletes";
                    };
            counters.put(
                    access,
                    Counter.builder(name)
                            .description("requests to the store")
                            .tag("status", status)
                            .register(registry));
        }
        return counters;
    }

    /// The requests that succeeded.
    double successes(Access access) {
        var counter = successes.get(access);
        return counter == null ? 0 : counter.count();
    }

    @Override
    public void onEnd(Access access, boolean succeeded) {
        var counter = (succeeded ? successes : errors).get(access);
        if (counter != null) {
            counter.increment();
        }
    }
}

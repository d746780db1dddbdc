package io.balsa.server.telemetry.metrics;

import io.balsa.server.service.memory.Account;
import io.balsa.server.service.memory.HeapPart;
import io.balsa.server.service.memory.Ledger;
import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tags;

import java.util.Arrays;
import java.util.Locale;
import java.util.function.LongSupplier;

/// The meters of the parts of the heap, and of the ledger's accounts.
record MemoryMeters(MeterRegistry registry, RecentMetrics recent) {
    void bind(Ledger ledger, LongSupplier stateBytes, LongSupplier cacheBytes) {
        for (var part : HeapPart.values()) {
            var bytesMax = part.bytes(Runtime.getRuntime().maxMemory());
            gauge("balsa_memory_limit_bytes", "size of a part of the heap", part, () -> bytesMax);
        }
        bindUse(HeapPart.STATE, stateBytes);
        bindUse(HeapPart.CACHE, cacheBytes);
        bindUse(HeapPart.CONNECTIONS, ledger::connectionBytes);
        bindUse(
                HeapPart.CLIENTS,
                () -> Arrays.stream(Account.values()).mapToLong(ledger::used).sum());
        for (var account : Account.values()) {
            var tags = Tags.of("account", name(account));
            Gauge.builder("balsa_client_memory_bytes", () -> ledger.used(account))
                    .description("memory that clients make the member hold")
                    .tags(tags)
                    .register(registry);
            FunctionCounter.builder(
                            "balsa_client_memory_shortages", ledger, it -> it.shortages(account))
                    .description("times that a client could not get memory at once")
                    .tags(tags)
                    .register(registry);
        }
    }

    private void bindUse(HeapPart part, LongSupplier bytes) {
        gauge("balsa_memory_bytes", "memory in use of a part of the heap", part, bytes);
        if (part == HeapPart.STATE || part == HeapPart.CLIENTS) {
            var bytesMax = part.bytes(Runtime.getRuntime().maxMemory());
            recent.value(
                    name(part) + "_memory_percent", () -> 100.0 * bytes.getAsLong() / bytesMax);
        }
    }

    private void gauge(String name, String what, HeapPart part, LongSupplier bytes) {
        Gauge.builder(name, bytes::getAsLong)
                .description(what)
                .tag("part", name(part))
                .register(registry);
    }

    private static String name(Enum<?> constant) {
        return constant.name().toLowerCase(Locale.ROOT);
    }
}

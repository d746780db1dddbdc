package io.balsa.server.api.gateway;

import static org.assertj.core.api.Assertions.assertThat;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.balsa.server.api.binding.Json;
import io.balsa.wire.etcd.RangeRequest;

import org.junit.jupiter.api.Test;

import java.nio.ByteBuffer;

/// By default, Jackson keeps every field name for later requests. Clients could fill the heap with
/// names that never repeat.
class FieldNamesTest {
    @Test
    void theGatewayKeepsNone() throws Exception {
        var name = "gateway".repeat(7_000);

        RequestReader.read(objectWith(name), RangeRequest.getDefaultInstance(), true);

        assertThat(isInternedElsewhere(name)).isFalse();
    }

    @Test
    void theOtherRoutesKeepNone() throws Exception {
        var name = "route".repeat(7_000);

        var first = Json.value(objectWith(name)).propertyNames().iterator().next();
        var second = Json.value(objectWith(name)).propertyNames().iterator().next();

        assertThat(first).isNotSameAs(second);
        assertThat(isInternedElsewhere(name)).isFalse();
    }

    private static ByteBuffer objectWith(String name) {
        return UTF_8.encode("{\"%s\": 1}".formatted(name));
    }

    @SuppressWarnings("ReferenceEquality")
    private static boolean isInternedElsewhere(String name) {
        return name.intern() != name;
    }
}

package io.balsa.client.recipes;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.util.Map;

class InstanceFormatTest {
    private static ServiceInstance instance(String address, Map<String, String> metadata) {
        return new ServiceInstance("web", "1", address, metadata);
    }

    private static ServiceInstance read(String value) {
        return InstanceFormat.read("web", "1", value);
    }

    @Test
    void anAddressAloneIsWrittenAsItIs() {
        var instance = instance("10.0.0.1:80", Map.of());

        assertThat(InstanceFormat.write(instance)).isEqualTo("10.0.0.1:80");
        assertThat(read("10.0.0.1:80")).isEqualTo(instance);
    }

    @Test
    void readsWhatItHasWritten() {
        var odd = Map.of("zone", "b", "quote\"", "back\\slash\n\u0001", "", "größer {,}");
        for (var address : new String[] {"10.0.0.1:80", "{\"Addr\":\"x\"}", ""}) {
            var instance = instance(address, odd);

            assertThat(read(InstanceFormat.write(instance))).isEqualTo(instance);
        }
    }

    /// As `endpoints.Manager` writes it.
    @Test
    void readsTheFormatOfEtcdsGoClient() {
        assertThat(read("{\"Op\":0,\"Addr\":\"10.0.0.9:25\",\"Metadata\":null}"))
                .isEqualTo(instance("10.0.0.9:25", Map.of()));
        assertThat(
                        read(
                                """
                                {"Addr":"a\\u002db", "Metadata": {"weight":2.5, "tags": ["x", {}]}}
                                """))
                .isEqualTo(instance("a-b", Map.of("weight", "2.5", "tags", "[\"x\",{}]")));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"", "{", "[::1]:80", "{\"Addr\"", "{\"Addr\":{}}", "{} x", "\"a\"", "null"})
    void treatsAnythingElseAsAnAddress(String value) {
        assertThat(read(value)).isEqualTo(instance(value, Map.of()));
    }

    @Test
    void treatsTooDeeplyNestedJsonAsAnAddress() {
        var deep = "[".repeat(100_000);

        assertThat(read(deep).address()).isEqualTo(deep);
    }
}

package io.balsa.cli.serve;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.util.List;
import java.util.Map;

class EtcdTokensTest {
    private static final String TTL = "auth.token_ttl_secs";

    private static EtcdSettings settings(String... arguments) {
        return EtcdSettings.of(EtcdFlags.of(List.of(arguments), Map.of()));
    }

    @Test
    void theTtlFlagAppliesToSimpleTokens() {
        assertThat(EtcdSettingsTest.texts(settings("--auth-token-ttl=5"))).containsEntry(TTL, "5");
        assertThat(EtcdSettingsTest.texts(settings("--auth-token-ttl=0"))).doesNotContainKey(TTL);
    }

    @Test
    void jwtTokensHaveTheirOwnOptions() {
        var settings =
                settings(
                        "--auth-token=jwt,pub-key=a,priv-key=b,sign-method=EdDSA,ttl=10m,kid=1",
                        "--auth-token-ttl=5");

        assertThat(EtcdSettingsTest.texts(settings))
                .containsEntry("auth.jwt_public_key_file", "a")
                .containsEntry("auth.jwt_private_key_file", "b")
                .containsEntry("auth.token", "EdDSA")
                .containsEntry(TTL, "600");
        assertThat(settings.notes())
                .anyMatch(note -> note.contains("kid has no effect"))
                .anyMatch(note -> note.contains("--auth-token-ttl has no effect"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"fancy", "jwt", "jwt,RS256", "jwt,sign-method=RS256,ttl=10"})
    void rejectsWhatEtcdRejects(String value) {
        assertThatThrownBy(() -> settings("--auth-token=" + value))
                .hasMessageStartingWith("--auth-token: ");
    }
}

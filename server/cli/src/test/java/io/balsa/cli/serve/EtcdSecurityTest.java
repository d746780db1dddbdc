package io.balsa.cli.serve;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import java.util.List;
import java.util.Map;

class EtcdSecurityTest {
    private static final String TLS = "--listen-client-urls=https://a:1 --cert-file=c --key-file=k";

    private static Map<String, String> settings(String arguments) {
        return EtcdSettingsTest.texts(
                EtcdSettings.of(EtcdFlags.of(List.of(arguments.split(" ", -1)), Map.of())));
    }

    @ParameterizedTest
    @ValueSource(strings = {"", " --client-cert-auth=false"})
    void aCaAloneRequiresACertificateButMapsNoUser(String more) {
        assertThat(settings(TLS + " --trusted-ca-file=ca" + more))
                .containsEntry("tls.client_cert_auth", "true")
                .containsEntry("internal.common_name_is_user", "false");
    }

    @Test
    void theCommonNameIsAUserWithClientCertAuth() {
        assertThat(settings(TLS + " --trusted-ca-file=ca --client-cert-auth=1"))
                .containsEntry("tls.client_cert_auth", "true")
                .containsEntry("internal.common_name_is_user", "true");
    }

    @Test
    void anUnknownSwitchDoesNotSwallowTheNextFlag() {
        assertThat(settings(TLS + " --experimental-initial-corrupt-check --trusted-ca-file=ca"))
                .containsEntry("tls.client_cert_auth", "true");
    }

    @Test
    void listensAtExactlyTheGivenUrls() {
        assertThat(settings(TLS + " --listen-client-urls=http://127.0.0.1:1,https://10.0.0.1:2"))
                .containsEntry("http.listen_addr", "https://10.0.0.1:2,http://127.0.0.1:1");
        assertThat(settings("--listen-peer-urls=http://127.0.0.1:1,http://[::1]:1"))
                .containsEntry("node.listen_addr", "http://127.0.0.1:1,http://[::1]:1");
        assertThat(settings("--listen-client-http-urls=unix://a:1"))
                .containsEntry("internal.http_only_urls", "unix://a:1");
    }

    @Test
    void aMetricsUrlAloneMayHaveTls() {
        assertThat(settings("--listen-metrics-urls=https://a:1 --cert-file=c --key-file=k"))
                .containsEntry("metrics.listen_addr", "https://a:1")
                .containsEntry("tls.cert_file", "c");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "--cert-file=c",
                "--trusted-ca-file=ca",
                "--client-cert-auth",
                "--auto-tls",
                "--peer-cert-file=c",
                "--peer-client-cert-auth"
            })
    void warnsOfTlsFlagsWithoutATlsUrl(String flag) {
        var flags = EtcdFlags.of(List.of(flag), Map.of());

        assertThat(EtcdSettingsTest.texts(EtcdSettings.of(flags)).keySet())
                .noneMatch(key -> key.contains("tls"));
        assertThat(flags.warnings()).singleElement().asString().startsWith("PLAINTEXT");
    }

    @Test
    void letsNoMemberAddItself() {
        assertThat(EtcdSettingsTest.texts(EtcdSettings.of(EtcdFlags.of(List.of(), Map.of()))))
                .containsEntry("admin.self_join", "false");
    }

    @Test
    void honoursSupportedFlagsAndAcceptsThoseAlreadyMet() {
        var met =
                " --tls-min-version=TLS1.2 --cipher-suites= --auth-token=simple"
                        + " --auth-token-ttl=300 --peer-auto-tls=false";
        assertThat(settings("--cors=https://a --enable-grpc-gateway=false" + met))
                .containsEntry("http.cors_origins", "https://a")
                .containsEntry("internal.monitoring_only", "true");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "--listen-client-urls=https://a:1 | needs --cert-file",
                "--listen-peer-urls=https://a:1 | needs --peer-cert-file",
                "--initial-advertise-peer-urls=https://a:1 | needs --peer-cert-file",
                "--listen-metrics-urls=https://a:1 | needs --cert-file",
                "--listen-client-urls=http://b:1,unixs://a:1 | needs --cert-file",
                "--initial-advertise-peer-urls=https://a:1 --peer-cert-file=c | peer-urls too",
                "--client-cert-auth=yes | true or false",
                "--log-level --client-cert-auth | needs a value",
            })
    void rejectsUrlsAndCertificatesThatDisagree(String arguments, String message) {
        assertThatThrownBy(() -> settings(arguments)).hasMessageContaining(message);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "--proxy=readonly",
            })
    void rejectsARestrictionThatItCannotEnforce(String flag) {
        assertThatThrownBy(() -> settings(flag))
                .hasMessageContaining(flag.replaceFirst("=.*", ": not supported"));
    }
}

package io.balsa.server.main.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.balsa.server.TestCertificates;
import io.balsa.server.main.config.Listener.Purpose;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;

class ListenerConfigTest {
    @TempDir private Path directory = Path.of("");

    @ParameterizedTest
    @CsvSource({
        "http://10.0.0.1:2379/, HTTP, 10.0.0.1:2379",
        "HTTPS://[::1]:0, HTTPS, [::1]:0",
        "unix://localhost:12345, UNIX, localhost:12345",
        "unixs:///run/balsa.sock, UNIXS, /run/balsa.sock",
        "unix:/run/balsa.sock, UNIX, /run/balsa.sock"
    })
    void parsesEtcdsForms(String text, ListenUrl.Scheme scheme, String location) {
        assertThat(ListenUrl.parse(text)).isEqualTo(new ListenUrl(scheme, location));
    }

    @ParameterizedTest
    @ValueSource(strings = {"tcp://a:1", "http://a", "http://a:1/b", "unix://"})
    void rejectsOtherForms(String text) {
        assertThatThrownBy(() -> withTls(Map.of("http.listen_addr", text)))
                .hasMessageContaining("http.listen_addr: invalid URL \"%s\"", text);
    }

    @Test
    void aSimpleAddressHasTlsIfThereIsACertificateExceptForMetrics() throws Exception {
        var config = withTls(Map.of("metrics.listen_addr", "127.0.0.1:2381"));

        assertThat(config.listeners())
                .map(each -> each.purpose() + " " + each.url())
                .containsExactly(
                        "peers http://127.0.0.1:2380",
                        "clients https://127.0.0.1:2379",
                        "metrics http://127.0.0.1:2381");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "https://10.0.0.1:1,http://127.0.0.1:1 | [https://10.0.0.1:1, http://127.0.0.1:1]",
                "http://127.0.0.1:1,http://localhost:1 | [http://127.0.0.1:1]",
                "http://127.0.0.1:1,http://0.0.0.0:1,http://[::]:1 | [http://0.0.0.0:1]",
                "http://127.0.0.1:1,https://0.0.0.0:1 | [http://127.0.0.1:1, https://0.0.0.0:1]",
                "http://127.0.0.1:0,http://localhost:0 | [http://127.0.0.1:0, http://localhost:0]"
            })
    void mergesOnlyUrlsThatOneSocketServesExactly(String given, String bound) throws Exception {
        var config = withTls(Map.of("http.listen_addr", given));

        assertThat(config.listenUrls(Purpose.CLIENTS)).hasToString(bound);
        assertThat(config.listeners()).noneMatch(Listener::isTlsOptional);
    }

    @Test
    void anAddressWithBothSchemesServesBoth() throws Exception {
        var config = withTls(Map.of("http.listen_addr", "http://[::1]:1,https://[::1]:1"));

        var url = ListenUrl.parse("https://[::1]:1");
        assertThat(config.listeners().stream().filter(each -> each.purpose() == Purpose.CLIENTS))
                .containsExactly(new Listener(Purpose.CLIENTS, url, "http.listen_addr", true));
    }

    @Test
    void theFirstTcpUrlIsTheClientAddress() throws Exception {
        var config =
                withTls(Map.of("http.listen_addr", "unixs://a,http://10.0.0.1:2,https://[::1]:3"));

        assertThat(config.clientListen()).hasToString("10.0.0.1:2");
        assertThat(config.listenUrls(Purpose.CLIENTS)).hasSize(3);
        assertThat(config.hasClientTls()).isFalse();
    }

    @Test
    void saysWhatAUrlNeeds() {
        var settings =
                Map.of("metrics.listen_addr", "https://a:1", "node.listen_addr", "unix:///a");

        assertThatThrownBy(() -> ConfigReader.withoutFile(settings))
                .hasMessageContaining("https://a:1 needs a certificate: set tls.cert_file")
                .hasMessageContaining("as in unix://localhost:2380");
    }

    private ServerConfig withTls(Map<String, String> settings) throws Exception {
        var all = new HashMap<>(new TestCertificates(directory).settings("tls", "clients"));
        all.putAll(settings);
        return ConfigReader.withoutFile(all);
    }
}

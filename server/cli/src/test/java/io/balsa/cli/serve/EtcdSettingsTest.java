package io.balsa.cli.serve;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.balsa.server.features.tracing.TracingFeature;
import io.balsa.server.main.config.ConfigException;
import io.balsa.server.main.config.ConfigReader;
import io.balsa.server.main.config.ServerConfig;
import io.balsa.server.main.config.ServerConfig.Format;
import io.balsa.server.main.config.ServerConfig.Level;
import io.balsa.server.main.config.Settings;
import io.balsa.server.port.limit.ClientPortLimits.KeepAlive;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.net.URI;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

class EtcdSettingsTest {
    private static EtcdSettings settings(String arguments) {
        return EtcdSettings.of(EtcdFlags.of(List.of(arguments.split(" ", -1)), Map.of()));
    }

    private static ServerConfig config(String arguments) throws ConfigException {
        return ConfigReader.read(null, settings(arguments).overrides(Map.of()));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    --name=a --data-dir=              | node.data_dir  | a.etcd/member/balsa
                    --log-level=PANIC                 | logging.level                | error
                    --log-level=warn --debug          | logging.level                | debug
                    --log-format=json                 | logging.format               | json
                    --log-format=console              | logging.format               | text
                    --log-outputs=default             | logging.outputs              | stderr
                    --log-output=stdout,a.log         | logging.outputs              | stdout,a.log
                    --metrics=extensive               | internal.extensive_metrics            | true
                    --metrics=basic                   | internal.extensive_metrics            |
                    --auto-compaction-retention=2     | history.retention_secs       | 7200
                    --auto-compaction-retention=10ms  | history.retention_secs       | 1
                    --auto-compaction-retention=0s    | history.retention_secs       |
                    --snapshot-count=0                | snapshot.entries_max         |
                    --quota-backend-bytes=-1          | limits.store_bytes_max       |
                    --cors=http://a/                  | http.cors_origins            | http://a
                    --host-whitelist=a.example,::1    | http.allowed_hosts           | a.example
                    """)
    void setsTheEquivalentSetting(String arguments, String key, String value)
            throws ConfigException {
        assertThat(texts(settings(arguments)).get(key)).isEqualTo(value);
        config(arguments);
    }

    @Test
    void translatesLogRotation() throws ConfigException {
        var config =
                config(
                        "--enable-log-rotation --log-outputs=a.log --log-rotation-config-json="
                                + "{\"MaxSize\":1,\"maxage\":2,\"maxbackups\":3}");

        assertThat(config.get(Settings.LOG_FILE_BYTES)).isEqualTo(1 << 20);
        assertThat(config.get(Settings.LOG_DAYS)).isEqualTo(2);
        assertThat(config.get(Settings.LOG_FILES)).isEqualTo(3);
    }

    @Test
    void aHugeSizeOfLogFilesDoesNotWrapAround() throws ConfigException {
        var config =
                config(
                        "--enable-log-rotation --log-outputs=a.log --log-rotation-config-json="
                                + "{\"maxsize\":17592186044417}");

        assertThat(config.get(Settings.LOG_FILE_BYTES)).isEqualTo(1L << 40);
    }

    @ParameterizedTest
    @CsvSource({"maxsize, 0.5", "maxage, '\"week\"'", "maxbackups, [1]"})
    void rejectsALimitOfLogRotationThatIsNoInteger(String key, String value) {
        var arguments =
                "--enable-log-rotation --log-outputs=a.log --log-rotation-config-json={\"%s\":%s}"
                        .formatted(key, value);

        assertThatThrownBy(() -> config(arguments))
                .hasMessage(
                        "%s in --log-rotation-config-json must be an integer, not %s", key, value);
    }

    @Test
    void tracesOverGrpc() throws ConfigException {
        var config =
                config(
                        "--experimental-enable-distributed-tracing"
                                + " --distributed-tracing-address=otel:4317"
                                + " --distributed-tracing-sampling-rate=100");

        var endpoint = URI.create("http://otel:4317");
        assertThat(config.get(TracingFeature.ENDPOINT)).isEqualTo(endpoint);
        assertThat(config.get(TracingFeature.RATIO)).isEqualTo(0.0001);
        assertThat(config.get(TracingFeature.SERVICE)).isEqualTo("etcd");
    }

    @Test
    void translatesKeepAlive() throws ConfigException {
        var config =
                config(
                        "--grpc-keepalive-interval=1ms --grpc-keepalive-timeout=2ms"
                                + " --grpc-keepalive-min-time=3ms");

        assertThat(config.portLimits().keepAlive()).isEqualTo(new KeepAlive(1_000_000, 2_000_000));
    }

    @Test
    void saysWhereItIsStricterThanEtcd() {
        assertThat(settings("--name=a").notes())
                .anyMatch(note -> note.contains("--cors"))
                .anyMatch(note -> note.contains("--host-whitelist"));
        assertThat(settings("--cors=* --host-whitelist=*").notes())
                .noneMatch(note -> note.contains("--cors") || note.contains("--host-whitelist"));
    }

    @Test
    void readsOnlyThoseOtherVariablesThatAreMeantForBalsa() throws ConfigException {
        var environment = Map.of("LOG_LEVEL", "verbose", "BALSA_LOGGING_FORMAT", "json");

        var config = ConfigReader.read(null, settings("--name=a").overrides(environment));

        assertThat(config.get(Settings.LOG_LEVEL)).isEqualTo(Level.INFO);
        assertThat(config.get(Settings.LOG_FORMAT)).isEqualTo(Format.JSON);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    --heartbeat-interval=2000        | --heartbeat-interval
                    --log-level=loud                 | --log-level must be
                    --log-format=xml                 | --log-format must be
                    --auto-compaction-mode=revisions | --auto-compaction-mode must be
                    --auto-compaction-retention=1d   | --auto-compaction-retention must be
                    """)
    void anErrorNamesTheFlag(String arguments, String message) {
        assertThatThrownBy(() -> config(arguments)).hasMessageContaining(message);
    }

    /// The settings by key, as `--set` would give them.
    static Map<String, String> texts(EtcdSettings settings) {
        var texts = new HashMap<String, String>();
        settings.values()
                .forEach((setting, literal) ->
                        texts.put(
                                setting.key(),
                                literal instanceof List<?> items
                                        ? items.stream()
                                                .map(String::valueOf)
                                                .collect(Collectors.joining(","))
                                        : literal.toString()));
        return texts;
    }
}

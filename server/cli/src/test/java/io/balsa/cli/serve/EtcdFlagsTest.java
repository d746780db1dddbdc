package io.balsa.cli.serve;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.balsa.cli.CliRunner;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/// The command line, the variables and the configuration file are read by etcd's rules.
class EtcdFlagsTest {
    @TempDir private Path directory;

    private static EtcdFlags flags(String arguments) {
        return flags(arguments, Map.of());
    }

    private static EtcdFlags flags(String arguments, Map<String, String> environment) {
        return EtcdFlags.of(List.of(arguments.split(" ", -1)), environment);
    }

    private Path file(String content) throws IOException {
        return Files.writeString(directory.resolve("etcd.yml"), content);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    -name a                        | name                | a
                    --name=a=b                     | name                | a=b
                    --name=                        | name                | ''
                    --name a --name b --           | name                | b
                    --name -x                      | name                | -x
                    --pre-vote                     | pre-vote            | true
                    --pre-vote=F                   | pre-vote            | false
                    --max-wals=0                   | max-wals            | 0
                    --max-wals=010                 | max-wals            | 8
                    --max-wals=0x1F                | max-wals            | 31
                    --max-wals=0b11                | max-wals            | 3
                    --max-wals=1_000               | max-wals            | 1000
                    --max-wals=18446744073709551615 | max-wals           | 9223372036854775807
                    --quota-backend-bytes -1       | quota-backend-bytes | -1
                    --raft-read-timeout=0          | raft-read-timeout   | 0
                    --raft-read-timeout=1m.5s      | raft-read-timeout   | 60500000000
                    --raft-read-timeout=-2ms3us    | raft-read-timeout   | -2003000
                    --experimental-memory-mlock    | memory-mlock        | true
                    """)
    void parsesValuesAsGoDoes(String arguments, String flag, String value) {
        assertThat(flags(arguments).take(flag)).hasToString(value);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    --pre-vote=yes                 | --pre-vote must be true or false
                    --pre-vote=                    | must be true or false
                    --pre-vote false               | also for true and false
                    --max-wals=-1                  | 0 or more
                    --max-wals=08                  | must be an integer
                    --max-wals=1e3                 | must be an integer
                    --max-wals=                    | must be an integer
                    --raft-read-timeout=5          | must be a duration
                    --raft-read-timeout=1d         | must be a duration
                    --raft-read-timeout=9999999h   | less than 292 years
                    ---name=a                      | is not a flag
                    --experimental-unheard-of      | is not a flag of etcd
                    --wal-dir --client-cert-auth   | --wal-dir needs a value
                    grpc-proxy start               | Balsa has no grpc-proxy
                    """)
    void rejectsInvalidArguments(String arguments, String message) {
        assertThatThrownBy(() -> flags(arguments)).hasMessageContaining(message);
    }

    @Test
    void unknownVariablesAreWarningsWithoutTheirValues() {
        var environment =
                Map.of(
                        "ETCD_VERSION", "3.5.21",
                        "ETCD_ROOT_PASSWORD", "secret",
                        "ETCDCTL_API", "3",
                        "ETCD_MAX_WALS", "",
                        "ETCD_DATA_DIR", "d");

        var flags = flags("--name=a", environment);

        assertThat(flags.warnings())
                .containsExactly(
                        "unrecognized environment variable ETCD_ROOT_PASSWORD",
                        "unrecognized environment variable ETCD_VERSION");
        assertThat(flags.rest())
                .extracting(EtcdFlags.Given::place)
                .containsExactly("ETCD_DATA_DIR", "--name");
    }

    @Test
    void aVariableMayRepeatAFlagButNotContradictIt() {
        assertThat(flags("--name=a", Map.of("ETCD_NAME", "a")).take("name")).isEqualTo("a");
        assertThatThrownBy(() -> flags("--name=a", Map.of("ETCD_NAME", "b")))
                .hasMessageStartingWith("ETCD_NAME conflicts with --name");
    }

    @ParameterizedTest
    @CsvSource({
        "--memory-mlock=false, ETCD_EXPERIMENTAL_MEMORY_MLOCK",
        "--experimental-memory-mlock=false, ETCD_EXPERIMENTAL_MEMORY_MLOCK",
        "--experimental-memory-mlock=false, ETCD_MEMORY_MLOCK",
    })
    void aVariableMayNotContradictAFlagUnderItsOtherName(String flag, String variable) {
        assertThatThrownBy(() -> flags(flag, Map.of(variable, "true")))
                .hasMessageStartingWith(variable + " conflicts with --");
    }

    @Test
    void anInvalidVariableIsNamed() {
        assertThatThrownBy(() -> flags("--name=a", Map.of("ETCD_AUTO_TLS", "yes")))
                .hasMessage("ETCD_AUTO_TLS must be true or false, not 'yes'");
    }

    @Test
    void aFileReplacesFlagsAndVariables() throws IOException {
        var environment = Map.of("ETCD_CONFIG_FILE", "" + file("name: b"), "ETCD_AUTO_TLS", "yes");

        var flags = flags("--client-cert-auth", environment);

        assertThat(flags.rest()).extracting(EtcdFlags.Given::value).containsExactly("b");
        assertThat(flags.warnings())
                .containsExactly("the configuration file replaces --client-cert-auth");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    {"Name": "a"}                                | name                 | a
                    raft-read-timeout: 5000000000                | raft-read-timeout    | 5000000000
                    raft-read-timeout: 5s                        | raft-read-timeout    | 5000000000
                    quota-backend-bytes: 8.589934592e+09         | quota-backend-bytes  | 8589934592
                    pre-vote: off                                | pre-vote             | false
                    proxy: off                                   | proxy                | off
                    log-outputs: [stderr, a]                     | log-outputs          | stderr,a
                    socket-options: {reuse-port: yes}            | socket-reuse-port    | true
                    peer-transport-security: {allowed-cn: [a, b]} | peer-cert-allowed-cn | a,b
                    """)
    void readsTheValuesOfAFile(String content, String flag, String value) throws IOException {
        assertThat(flags("--config-file=" + file(content)).take(flag)).hasToString(value);
    }

    @ParameterizedTest
    @CsvSource({
        "quota-backend-bytes, 1.5, an integer",
        "quota-backend-bytes, .nan, an integer",
        "max-wals, .inf, an integer",
        "raft-read-timeout, 1.5, a duration",
        "raft-read-timeout, -.inf, a duration",
    })
    void rejectsANumberInAFileThatIsNoInteger(String key, String value, String expected)
            throws IOException {
        var arguments = "--config-file=" + file(key + ": " + value);

        assertThatThrownBy(() -> flags(arguments))
                .hasMessageStartingWith(key + " in ")
                .hasMessageContaining("must be " + expected);
    }

    @ParameterizedTest
    @ValueSource(strings = {"nmae: a", "cert-file: c", "client-transport-security: {ca-file: c}"})
    void aKeyThatEtcdDoesNotReadIsAWarning(String content) throws IOException {
        var flags = flags("--config-file=" + file(content));

        assertThat(flags.rest()).isEmpty();
        assertThat(flags.warnings()).singleElement().asString().startsWith("unrecognized key");
    }

    @Test
    void resolvesAliasesAndMergeKeys() throws IOException {
        var content =
                """
                name: &name 2026-01-01
                data-dir: *name
                peer-transport-security: &tls {client-cert-auth: true, cert-file: p}
                client-transport-security: {<<: *tls, cert-file: c}
                ---
                """;

        var flags = flags("--config-file=" + file(content));

        assertThat(flags.take("client-cert-auth")).hasToString("true");
        assertThat(flags.take("cert-file")).isEqualTo("c");
        assertThat(flags.take("data-dir")).isEqualTo("2026-01-01");
    }

    @Test
    void rejectsAFileOfVariables() throws IOException {
        var arguments = "--config-file=" + file("ETCD_NAME=a");

        assertThatThrownBy(() -> flags(arguments)).hasMessageContaining("keys with values");
    }

    @ParameterizedTest
    @ValueSource(strings = {"--version", "-version", "--config-file=/missing -version=true"})
    void printsEtcdsVersionLines(String arguments) {
        var outcome = CliRunner.run(("etcd " + arguments).split(" "));

        assertThat(outcome.exitCode()).isZero();
        assertThat(outcome.out())
                .matches("etcd Version: 3\\.\\d+\\.\\d+\\RGit SHA: .*balsa.*\\R(Go .*\\R){2}");
    }

    @ParameterizedTest
    @ValueSource(strings = {"--help", "-h", "-help"})
    void theHelpListsTheFlags(String flag) {
        assertThat(CliRunner.run("etcd", flag).out())
                .containsSubsequence("Usage: balsa etcd", "--max-txn-ops number", "sets limits.");
    }

    @Test
    void aFlagWithOneDashIsNotAShortOption() {
        var outcome = CliRunner.run("etcd", "-heartbeat-interval=x");

        assertThat(outcome.err()).contains("--heartbeat-interval must be an integer");
    }
}

package io.balsa.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;

import io.balsa.cli.CliRunner.Outcome;
import io.balsa.cli.terminal.OutputJson;
import io.balsa.testkit.TestCluster;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Checks that a failure with `--output json` is one object on one line of standard error.
class JsonFailuresIT {
    @RegisterExtension final TestCluster cluster = new TestCluster();

    @ParameterizedTest
    @ValueSource(
            strings = {
                "put a --output json",
                "put a -o JSON",
                "put a -ojson",
                "put a --output=json",
                "get a b -o json",
                "get -o json --frobnicate"
            })
    void anInvalidCommandLine(String line) throws Exception {
        var failure = failure(CliRunner.run(line.split(" ")));

        assertThat(failure.get("code").asText()).isEqualTo("usage");
        assertThat(failure.get("exit_code").asInt()).isEqualTo(2);
        assertThat(failure.get("member").isNull()).isTrue();
        assertThat(failure.get("hint").asText()).contains("--help'");
    }

    @Test
    void onlyTheOutputOptionRequestsJson() {
        assertThat(CliRunner.run("get", "--", "-o", "json").err()).startsWith("balsa: ");
        assertThat(CliRunner.run("get", "a", "b", "-o", "table").err()).startsWith("balsa: ");
    }

    @Test
    void noMemberIsReachable() throws Exception {
        var unused = TestCluster.unusedEndpoint();

        for (var command : new String[] {"get k", "cluster transfer", "cluster watch"}) {
            var failure = failure(CliRunner.run((command + " -o json -e " + unused).split(" ")));

            assertThat(failure.get("code").asText()).isEqualTo("unreachable");
            assertThat(failure.get("member").asText()).isEqualTo(unused);
            assertThat(failure.get("exit_code").asInt()).isEqualTo(3);
            assertThat(failure.get("message").asText()).contains(unused + ": connection refused");
            assertThat(failure.get("hint").asText()).contains("--endpoints");
        }
    }

    @Test
    void rejectedRequestsAndMissingKeys() throws Exception {
        var endpoint = TestCluster.endpoint(cluster.alone());

        var unknown =
                failure(CliRunner.run("member", "promote", "9", "-o", "json", "-e", endpoint));
        assertThat(unknown.get("code").asText()).isEqualTo("unknown_member");
        assertThat(unknown.get("member").asText()).isEqualTo(endpoint);
        assertThat(unknown.get("hint").asText()).contains("lists the members");
        assertThat(unknown.get("may_have_happened").asBoolean()).isFalse();

        var missing = CliRunner.run("get", "k", "-o", "json", "-e", endpoint);
        assertThat(OutputJson.parse(missing.err()).get("code").asText()).isEqualTo("not_found");
        assertThat(OutputJson.parse(missing.out()).get("count").asInt()).isZero();
        assertThat(missing.exitCode()).isOne();

        var other =
                CliRunner.run("put", "k", "v", "--if-version", "2", "-o", "json", "-e", endpoint);
        assertThat(OutputJson.parse(other.err()).get("code").asText()).isEqualTo("compare_failed");
        assertThat(OutputJson.parse(other.out()).get("succeeded").asBoolean()).isFalse();
    }

    private static JsonNode failure(Outcome outcome) throws Exception {
        assertThat(outcome.out()).isEmpty();
        assertThat(outcome.err()).hasLineCount(1);
        var failure = OutputJson.parse(outcome.err());
        assertThat(failure.get("exit_code").asInt()).isEqualTo(outcome.exitCode());
        assertThat(failure.get("message").asText()).isNotEmpty();
        return failure;
    }
}

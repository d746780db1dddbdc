package io.balsa.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.cli.CliRunner.Outcome;
import io.balsa.cli.terminal.OutputJson;
import io.balsa.testkit.TestCluster;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import tools.jackson.databind.JsonNode;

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

        assertThat(failure.get("code").asString()).isEqualTo("usage");
        assertThat(failure.get("exit_code").asInt()).isEqualTo(2);
        assertThat(failure.get("member").isNull()).isTrue();
        assertThat(failure.get("hint").asString()).contains("--help'");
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

            assertThat(failure.get("code").asString()).isEqualTo("unreachable");
            assertThat(failure.get("member").asString()).isEqualTo(unused);
            assertThat(failure.get("exit_code").asInt()).isEqualTo(3);
            assertThat(failure.get("message").asString()).contains(unused + ": connection refused");
            assertThat(failure.get("hint").asString()).contains("--endpoints");
        }
    }

    @Test
    void rejectedRequestsAndMissingKeys() throws Exception {
        var endpoint = TestCluster.endpoint(cluster.alone());

        var unknown =
                failure(CliRunner.run("member", "promote", "9", "-o", "json", "-e", endpoint));
        assertThat(unknown.get("code").asString()).isEqualTo("unknown_member");
        assertThat(unknown.get("member").asString()).isEqualTo(endpoint);
        assertThat(unknown.get("hint").asString()).contains("lists the members");
        assertThat(unknown.get("may_have_happened").asBoolean()).isFalse();

        var missing = CliRunner.run("get", "k", "-o", "json", "-e", endpoint);
        assertThat(OutputJson.parse(missing.err()).get("code").asString()).isEqualTo("not_found");
        assertThat(OutputJson.parse(missing.out()).get("count").asInt()).isZero();
        assertThat(missing.exitCode()).isOne();

        var other =
                CliRunner.run("put", "k", "v", "--if-version", "2", "-o", "json", "-e", endpoint);
        assertThat(OutputJson.parse(other.err()).get("code").asString())
                .isEqualTo("compare_failed");
        assertThat(OutputJson.parse(other.out()).get("succeeded").asBoolean()).isFalse();
    }

    private static JsonNode failure(Outcome outcome) throws Exception {
        assertThat(outcome.out()).isEmpty();
        assertThat(outcome.err()).hasLineCount(1);
        var failure = OutputJson.parse(outcome.err());
        assertThat(failure.get("exit_code").asInt()).isEqualTo(outcome.exitCode());
        assertThat(failure.get("message").asString()).isNotEmpty();
        return failure;
    }
}

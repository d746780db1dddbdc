package io.balsa.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.cli.member.ClientCommandOptions;
import io.balsa.cli.member.GlobalOptions;
import io.balsa.cli.terminal.ExitCode;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

import picocli.CommandLine.Model.CommandSpec;

import java.util.List;
import java.util.Set;

class GlobalOptionsTest {
    static Set<String> names() {
        return CommandSpec.forAnnotatedObject(new ClientCommandOptions()).optionsMap().keySet();
    }

    @ParameterizedTest
    @MethodSource("names")
    void everyConnectionOptionMayPrecedeTheCommand(String name) {
        assertThat(move(name + " x get foo")).isEqualTo("get " + name + " x foo");
        assertThat(move(name + "=x get foo")).isEqualTo("get " + name + "=x foo");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    -eh:1 --user ann get a            | get -eh:1 --user ann a
                    --user get get get                | get --user get get
                    --user ann lease grant 5          | lease grant --user ann 5
                    -e h:1 user --user root add ann   | user add -e h:1 --user root ann
                    --user ann lock a -- ls --user b  | lock --user ann a -- ls --user b
                    -o json tls --dir d list          | tls --dir d list -o json
                    get a --user ann                  | get a --user ann
                    --user ann --help                 | --help
                    """)
    void optionsMoveBehindTheInnermostCommand(String line, String moved) {
        assertThat(move(line)).isEqualTo(moved);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    --user ann               | Missing required subcommand
                    --user                   | Missing required subcommand
                    --user ann gte a         | gte
                    --usr ann get a          | --usr
                    --user ann config check  | --user
                    -e nowhere get a         | is not an endpoint
                    """)
    void aUsageErrorNamesWhatIsWrong(String line, String message) {
        var outcome = CliRunner.run(line.split(" "));

        assertThat(outcome.exitCode()).isEqualTo(ExitCode.USAGE);
        assertThat(outcome.err()).contains(message);
    }

    @Test
    void onlyTheNamedCommandIsBuilt() {
        assertThat(Main.commandLine(List.of("--user", "ann", "get", "a")).getSubcommands())
                .containsOnlyKeys("get");
    }

    private static String move(String line) {
        var arguments = List.of(line.split(" "));
        return String.join(
                " ", GlobalOptions.moveAfterCommand(Main.commandLine(arguments), arguments));
    }
}

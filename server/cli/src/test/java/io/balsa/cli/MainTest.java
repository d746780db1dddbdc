package io.balsa.cli;

import static org.assertj.core.api.Assertions.assertThat;

import static java.util.Objects.requireNonNull;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

import picocli.CommandLine;

import java.util.List;
import java.util.stream.Stream;

class MainTest {
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '"',
            textBlock =
                    """
                    frobnicate                    | Unmatched argument
                    get a b                       | Unmatched argument
                    get a -o xml                  | but was 'xml'
                    get a -e nowhere              | 'nowhere' is not an endpoint
                    get a --limit -1              | --limit must be at least 1
                    get a --limit 0               | --limit must be at least 1
                    get -dash                     | after --
                    get a --raw --prefix          | --raw is for the value of one key
                    put a                         | Missing required parameter: 'VALUE'
                    bench                         | Missing required parameter: 'put|get'
                    bench delete                  | but was 'delete'
                    bench put --clients 0         | --clients must be 1 to
                    bench put --duration 10       | '10' is not a duration such as 500ms
                    bench put --key-bytes 3       | --key-bytes 3 is too short
                    demo --members 12             | --members must be 1 to 9
                    demo --members 2 --peer-ports 1,2,3 | --peer-ports lists 3 ports for 2 members
                    serve --log-level loud        | --log-level: logging.level must be one of trace
                    serve --set nonsense          | KEY=VALUE
                    serve --set node.nodeid=1     | did you mean node.node_id?
                    serve --config /nowhere.toml  | /nowhere.toml
                    config                        | Missing required subcommand
                    config check --node-id 0      | --node-id: node_id must be greater than 0
                    config check /nowhere.toml    | /nowhere.toml
                    """)
    void anInvalidCommandLineExitsWithTwoAndSaysWhy(String line, String message) {
        var outcome = CliRunner.run(line.split(" "));

        assertThat(outcome.err()).startsWith("balsa: ").contains(message);
        assertThat(outcome.exitCode()).isEqualTo(2);
        assertThat(outcome.out()).isEmpty();
        assertThat(outcome.err().lines().count()).isLessThan(6);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '"',
            textBlock =
                    """
                    get a --consistency strong    | but was 'strong'
                    get a --timeout 0ms           | --timeout must be at least 1ms
                    get --prefix a --from b       | cannot be combined with --from or --to
                    get --from b --to a           | --from 'b' is not before --to 'a'
                    get                           | specify a KEY
                    put a b --if-absent --if-version 1 | mutually exclusive
                    del a --prefix --if-absent    | a condition is for one key
                    cluster                       | Missing required subcommand
                    cluster init                  | name it with --endpoints
                    member add 2         | '2' is not a member such as
                    member promote               | Missing required parameter
                    help lease gramt              | 'balsa lease' has no command 'gramt'
                    bench put --json              | Unknown option: '--json'
                    cluster watch --changes 0     | --changes must be at least 1
                    txn --if-value a b            | no operation given
                    txn --if-revision a b --delete a | then a number, not 'b'
                    role revoke-permission --from-key r | --from-key takes one KEY
                    put a b --if-version 0        | --if-version must be at least 1
                    """)
    void anInvalidReadOrWriteContactsNoMember(String line, String message) {
        anInvalidCommandLineExitsWithTwoAndSaysWhy(line, message);
    }

    @Test
    void theHelpGroupsTheCommands() {
        assertThat(CliRunner.run("--help").out())
                .containsSubsequence("Keys:", "  put ", "Security:", "  user ", "Exit codes:")
                .isEqualTo(CliRunner.run("help").out());
    }

    @Test
    void theHelpOfACommandIgnoresItsParameters() {
        assertThat(CliRunner.run("help", "bench", "put").out()).contains("balsa bench");
    }

    static Stream<String> commands() {
        return Main.commandLine().getSubcommands().keySet().stream();
    }

    @ParameterizedTest
    @MethodSource("commands")
    void aCommandIsTheSameAloneAndAmongAll(String command) {
        assertThat(help(Main.commandLine(List.of(command)), command))
                .isEqualTo(help(Main.commandLine(), command));
    }

    private static String help(CommandLine line, String command) {
        return requireNonNull(line.getSubcommands().get(command)).getUsageMessage();
    }

    @Test
    void otherCommandsAreBuiltOnlyWhereTheyAreNeeded() {
        assertThat(Main.commandLine(List.of("get", "a")).getSubcommands()).containsOnlyKeys("get");
        assertThat(Main.commandLine(List.of("completion", "bash")).getSubcommands())
                .containsKeys("get", "put");
        assertThat(Main.commandLine(List.of("gte", "a")).getSubcommands()).containsKeys("get");
    }
}

package io.balsa.junit;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.toSet;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.util.HashMap;
import java.util.stream.Stream;

/// The program of a [ProcessMember]: runs a [LocalMember], and executes one [Command] per line of
/// standard input. It ends with that input, so it never outlives the JVM of the tests.
final class MemberMain {
    /// Distinguishes responses from the log, which shares the output with them.
    static final String RESPONSE = "balsa-junit-response:";

    /// The methods of [StartedMember]. Arguments follow the name, separated by spaces.
    enum Command {
        CLIENT_PORT,
        LEADERSHIP,
        CAMPAIGN,
        SEPARATE_FROM,
        STOP
    }

    private MemberMain() {}

    /// Runs a member.
    ///
    /// @param arguments settings, as `key=value`
    public static void main(String[] arguments) throws IOException {
        var settings = new HashMap<String, String>();
        for (var argument : arguments) {
            var setting = argument.split("=", 2);
            settings.put(setting[0], setting[1]);
        }
        var output = System.out;
        var member = LocalMember.start(settings);
        var input = new BufferedReader(new InputStreamReader(System.in, UTF_8));
        for (var line = input.readLine(); line != null; line = input.readLine()) {
            output.println(RESPONSE + execute(member, line.split(" ", -1)));
        }
        System.exit(0);
    }

    private static String execute(StartedMember member, String[] words) {
        return switch (Command.valueOf(words[0])) {
            case CLIENT_PORT -> Integer.toString(member.clientPort());
            case LEADERSHIP -> member.leadership().name();
            case CAMPAIGN -> {
                member.campaign();
                yield "";
            }
            case SEPARATE_FROM -> {
                member.separateFrom(
                        Stream.of(words).skip(1).map(Integer::valueOf).collect(toSet()));
                yield "";
            }
            case STOP -> {
                member.stop();
                yield "";
            }
        };
    }
}

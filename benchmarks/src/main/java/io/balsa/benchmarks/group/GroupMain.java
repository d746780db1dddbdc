package io.balsa.benchmarks.group;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.balsa.benchmarks.group.contender.Contender;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.PrintStream;
import java.nio.file.Path;

/// The process of one contender. Each input line requests one turn, whose results it prints. Exits
/// at the end of its input.
final class GroupMain {
    private GroupMain() {}

    /// One turn: the number of clients, the time, and the size of the values.
    record Turn(int clients, long nanos, int valueBytes) {
        static Turn parse(String line) {
            var words = line.split(" ", -1);
            return new Turn(
                    Integer.parseInt(words[0]),
                    Long.parseLong(words[1]),
                    Integer.parseInt(words[2]));
        }

        String line() {
            return clients + " " + nanos + " " + valueBytes;
        }
    }

    public static void main(String[] words) throws Exception {
        var responses = System.out;
        System.setOut(System.err); // Keeps library output out of the results.
        var contender = Contenders.named(words[0]);
        responses.println(contender.setUp());
        try (var group = contender.start(Path.of(words[1]))) {
            responses.println("ready");
            takeTurns(group, responses);
        }
        System.exit(0); // Other libraries leave threads running.
    }

    private static void takeTurns(Contender.Group group, PrintStream responses)
            throws IOException, InterruptedException {
        var commands = new BufferedReader(new InputStreamReader(System.in, UTF_8));
        for (var line = commands.readLine(); line != null; line = commands.readLine()) {
            var turn = Turn.parse(line);
            var loop = new ClosedLoop(group, turn.valueBytes());
            var before = ResourceUsage.soFar(group.syncs());
            var result = loop.run(turn.clients(), turn.nanos());
            var usage = ResourceUsage.soFar(group.syncs()).since(before);
            responses.println(Measurement.of(result, usage).line());
        }
    }
}

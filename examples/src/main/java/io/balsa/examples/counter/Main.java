package io.balsa.examples.counter;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.balsa.raft.Consistency;
import io.balsa.raft.RaftMember;
import io.balsa.raft.RaftNode;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.file.Path;
import java.util.concurrent.CompletionException;

/// Adds each number of its input, and reads at an empty line. Arguments: id, members, directory.
public final class Main {
    private Main() {}

    public static void main(String[] arguments) throws IOException {
        var counter = new Counter();
        var member =
                RaftMember.of(counter)
                        .id(Long.parseLong(arguments[0]))
                        .initialMembers(arguments[1])
                        .dataDirectory(Path.of(arguments[2]))
                        .start();
        member.closeOnShutdown();
        try (member;
                var input = new BufferedReader(new InputStreamReader(System.in, UTF_8))) {
            for (var line = input.readLine(); line != null; line = input.readLine()) {
                System.out.println(execute(member, counter, line.strip()));
            }
        }
    }

    private static String execute(RaftNode<Long> node, Counter counter, String line) {
        try {
            var value =
                    line.isEmpty()
                            ? node.read(Consistency.LINEARIZABLE, counter::value).join()
                            : node.propose(Counter.add(Long.parseLong(line))).join().result();
            return value.toString();
        } catch (NumberFormatException e) {
            return "enter a number to add, or an empty line to read";
        } catch (CompletionException failure) {
            return "request failed: " + failure.getCause();
        }
    }
}

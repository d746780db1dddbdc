package io.balsa.scenarios.library;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.balsa.raft.Applied;
import io.balsa.raft.Consistency;
import io.balsa.raft.RaftMember;
import io.balsa.raft.RaftNode;
import io.balsa.raft.Snapshotting;
import io.balsa.raft.StateMachine;
import io.balsa.raft.StateView;
import io.balsa.raft.model.EntryId;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.zip.CRC32C;

/// An application that misuses its embedded member. It reads one command per line, and prints the
/// result. [CarelessApplicationIT] runs three of them.
final class CarelessMember {
    private static final int COMMAND_BYTES = 8;
    private static final Duration TIMEOUT = Duration.ofMinutes(2);

    private final RaftNode<Long> node;
    private final Commands commands;

    private CarelessMember(RaftNode<Long> node, Commands commands) {
        this.node = node;
        this.commands = commands;
    }

    /// Runs the member. The arguments are its id, all members as `1=host:port,2=host:port`, its
    /// directory, and the shortest election timeout in milliseconds.
    public static void main(String[] arguments) throws IOException {
        var commands = new Commands();
        var member =
                RaftMember.of(commands)
                        .id(Long.parseLong(arguments[0]))
                        .initialMembers(arguments[1])
                        .dataDirectory(Path.of(arguments[2]))
                        .electionTimeout(Duration.ofMillis(Long.parseLong(arguments[3])))
                        .start();
        var application = new CarelessMember(member, commands);
        long end;
        try (member;
                var input = new BufferedReader(new InputStreamReader(System.in, UTF_8))) {
            var line = input.readLine();
            while (line != null && !line.equals("end")) {
                System.out.println(line + ": " + application.execute(line.split(" ")));
                line = input.readLine();
            }
            end = System.nanoTime();
        }
        System.out.println("end: took " + millisSince(end) / 1_000 + " s");
    }

    private static long millisSince(long nanos) {
        return (System.nanoTime() - nanos) / 1_000_000;
    }

    private String execute(String[] words) {
        var start = System.nanoTime();
        try {
            return switch (words[0]) {
                case "reuse" -> reuse(Integer.parseInt(words[1]));
                case "flood" -> flood(Integer.parseInt(words[1]));
                case "propose" -> {
                    node.await().recovered(TIMEOUT).join();
                    yield "applied as " + node.propose(UTF_8.encode("x")).join().id();
                }
                case "throw" -> "applied as " + node.propose(UTF_8.encode("throw")).join().id();
                case "wait" -> node.read(Consistency.LOCAL, this::waitOnTheApplyThread).join();
                case "snapshot" -> startEndlessSnapshot();
                default -> node.read(Consistency.LINEARIZABLE, commands::summary).join();
            };
        } catch (CompletionException failure) {
            return "failed after %d s: %s"
                    .formatted(millisSince(start) / 1_000, failure.getCause());
        }
    }

    /// Uses one buffer for all commands, fills it again for each, and reads in between.
    private String reuse(int count) {
        var buffer = ByteBuffer.allocate(COMMAND_BYTES);
        var results = new ArrayList<CompletableFuture<?>>();
        for (var number = 0; number < count; number++) {
            buffer.clear().putLong(number).flip();
            results.add(node.propose(buffer));
            buffer.getLong();
        }
        results.forEach(CompletableFuture::join);
        return "all applied";
    }

    /// Proposes many commands as fast as a loop can.
    private String flood(int count) {
        var term = node.state().term();
        var results = new ArrayList<CompletableFuture<Applied<Long>>>();
        for (var number = 0; number < count; number++) {
            results.add(node.propose(ByteBuffer.allocate(COMMAND_BYTES).putLong(number).flip()));
        }
        var failed = results.stream().filter(result -> result.handle((_, e) -> e).join() != null);
        return "%d failed, %d terms later".formatted(failed.count(), node.state().term() - term);
    }

    private String waitOnTheApplyThread() {
        return "applied as " + node.propose(UTF_8.encode("x")).join().id();
    }

    private String startEndlessSnapshot() {
        var _ = node.trigger().snapshot();
        commands.awaitSnapshot();
        return "is being written";
    }

    /// Tracks the number of commands, and a checksum over all of them in order.
    private static final class Commands implements StateMachine<Long>, Snapshotting {
        private final CRC32C sum = new CRC32C();
        private final CompletableFuture<Boolean> isWriting = new CompletableFuture<>();
        private long count;
        private long empty;

        @Override
        public Long apply(EntryId id, ByteBuffer command) {
            if (command.equals(UTF_8.encode("throw"))) {
                throw new IllegalArgumentException("unexpected command");
            }
            count++;
            empty += command.hasRemaining() ? 0 : 1;
            sum.update(command);
            return count;
        }

        String summary() {
            return "%d commands, %d empty, sum %08x".formatted(count, empty, sum.getValue());
        }

        void awaitSnapshot() {
            isWriting.join();
        }

        /// Writes until it is cancelled.
        @Override
        public StateView view() {
            return out -> {
                while (true) {
                    out.write(new byte[COMMAND_BYTES]);
                    isWriting.complete(true);
                }
            };
        }

        @Override
        public void restore(InputStream in) {
            throw new IllegalStateException("no snapshot was ever completed");
        }
    }
}

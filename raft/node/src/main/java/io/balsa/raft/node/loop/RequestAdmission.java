package io.balsa.raft.node.loop;

import io.balsa.raft.node.Applied;
import io.balsa.raft.node.Consistency;
import io.balsa.raft.node.NodeLimits;
import io.balsa.raft.node.RaftException;
import io.balsa.raft.node.RaftNode.LocalRead;
import io.balsa.raft.node.RequestOptions;
import io.balsa.raft.node.apply.PendingRequest;
import io.balsa.raft.node.apply.PendingRequest.Command;
import io.balsa.raft.node.metrics.RaftCounter;
import io.balsa.raft.node.monitor.CounterRecorder;
import io.balsa.raft.node.runtime.Nanos;

import org.jspecify.annotations.Nullable;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/// Checks proposals and reads against the limits, then passes them to the lanes.
public final class RequestAdmission<R> {
    private final RunningMember<R> runningMember;
    private final Inbox<R> inbox;
    private final NodeLimits limits;
    private final QueueBudget reads;
    private final CounterRecorder counterRecorder;

    public RequestAdmission(RunningMember<R> runningMember) {
        this.runningMember = runningMember;
        inbox = runningMember.inbox();
        limits = runningMember.setup().nodeLimits();
        counterRecorder = runningMember.metrics().counterRecorder();
        var limit = new QueueBudget.Limit("pending reads", "readsMax", limits.readsMax());
        reads = new QueueBudget(limit, limit);
    }

    public CompletableFuture<Applied<R>> propose(ByteBuffer command, RequestOptions options) {
        var tooLarge = tooLarge(command);
        if (tooLarge != null) {
            return CompletableFuture.failedFuture(refused(tooLarge, 1));
        }
        var answer = new CompletableFuture<Applied<R>>();
        var pending = new Command<R>(taken(command, options), answer, expiry(options));
        var limit = inbox.offer(item(pending, options));
        if (limit != null) {
            pending.fail(refused(limit.exceeded(), 1));
        }
        return answer;
    }

    /// A copy of the command, so that the caller can reuse the buffer.
    private static ByteBuffer taken(ByteBuffer command, RequestOptions options) {
        if (options.isUncopied()) {
            return command.asReadOnlyBuffer();
        }
        var bytes = command.remaining();
        return ByteBuffer.allocate(bytes).put(0, command, command.position(), bytes);
    }

    private Inbox.Item<R> item(Command<R> pending, RequestOptions options) {
        return options.term() == 0
                ? new Inbox.Item.Propose<>(pending)
                : new Inbox.Item.ProposeAll<>(List.of(pending), pending.bytes(), options.term());
    }

    public List<CompletableFuture<Applied<R>>> proposeAll(
            List<ByteBuffer> commands, RequestOptions options) {
        var answers = new ArrayList<CompletableFuture<Applied<R>>>(commands.size());
        commands.forEach(_ -> answers.add(new CompletableFuture<>()));
        RaftException refusal = tooLarge(commands);
        if (refusal == null && !commands.isEmpty()) {
            var limit = inbox.offer(together(commands, answers, options));
            refusal = limit == null ? null : limit.exceeded();
        }
        if (refusal != null) {
            var reason = refused(refusal, commands.size());
            answers.forEach(answer -> answer.completeExceptionally(reason));
        }
        return answers;
    }

    private Inbox.Item<R> together(
            List<ByteBuffer> commands,
            List<CompletableFuture<Applied<R>>> answers,
            RequestOptions options) {
        var expiry = expiry(options);
        var callers = new ArrayList<Command<R>>(commands.size());
        var bytes = 0L;
        for (var answer : answers) {
            var command = taken(commands.get(callers.size()), options);
            callers.add(new Command<>(command, answer, expiry));
            bytes += command.remaining();
        }
        return new Inbox.Item.ProposeAll<>(List.copyOf(callers), bytes, options.term());
    }

    public boolean submit(ByteBuffer command) {
        RaftException refusal = tooLarge(command);
        if (refusal == null) {
            var taken = taken(command, RequestOptions.DEFAULT);
            var pending = new Command<R>(taken, null, Long.MAX_VALUE);
            var limit = inbox.offer(new Inbox.Item.Propose<>(pending));
            refusal = limit == null ? null : limit.exceeded();
        }
        if (refusal != null) {
            counterRecorder.refused(refusal, 1);
        }
        return refusal == null && !inbox.isClosed();
    }

    private RaftException.@Nullable TooLarge tooLarge(ByteBuffer command) {
        return command.remaining() <= limits.commandBytesMax()
                ? null
                : new RaftException.TooLarge(
                        "the command has %d bytes; the limit (commandBytesMax) is %d"
                                .formatted(command.remaining(), limits.commandBytesMax()));
    }

    /// Commands that belong together must fit into one message.
    private RaftException.@Nullable TooLarge tooLarge(List<ByteBuffer> commands) {
        var message = runningMember.setup().limits();
        var count = commands.size();
        var bytes = 0L;
        for (var command : commands) {
            var tooLarge = tooLarge(command);
            if (tooLarge != null) {
                return tooLarge;
            }
            bytes += command.remaining();
        }
        if (count > message.messageEntriesMax()) {
            return new RaftException.TooLarge(
                    "there are %d commands in one proposal; the limit (messageEntriesMax) is %d"
                            .formatted(count, message.messageEntriesMax()));
        }
        if (count > 1 && bytes > message.messageBytesMax()) {
            return new RaftException.TooLarge(
                    "the commands of one proposal have %d bytes; the limit (messageBytesMax) is %d"
                            .formatted(bytes, message.messageBytesMax()));
        }
        return null;
    }

    public <T> CompletableFuture<T> read(
            Consistency consistency, Supplier<T> question, RequestOptions options) {
        var answer = new CompletableFuture<T>();
        var query = new PendingRequest.Read<>(question, answer, expiry(options), options.reader());
        var limit = reads.add(1, 0);
        if (limit != null) {
            query.fail(refused(limit.exceeded(), 1));
            return answer;
        }
        var _ = answer.whenComplete((_, _) -> reads.remove(1, 0));
        switch (consistency) {
            case LOCAL -> {
                counterRecorder.count(RaftCounter.READS_LOCAL);
                runningMember.ask(query);
                if (options.timeoutNanos() > 0) { // ApplyMonitor enforces the default timeout.
                    inbox.put(new Inbox.Item.ExpireLater<>(query));
                }
            }
            case LINEARIZABLE -> {
                counterRecorder.count(RaftCounter.READS_LINEARIZABLE);
                ask(query, false);
            }
            case LEASE -> {
                counterRecorder.count(RaftCounter.READS_LEASE);
                ask(query, true);
            }
        }
        return answer;
    }

    private void ask(PendingRequest.Read<?> query, boolean lease) {
        var limit = inbox.offer(new Inbox.Item.Read<>(query, lease));
        if (limit != null) {
            query.fail(refused(limit.exceeded(), 1));
        }
    }

    public <T> CompletableFuture<LocalRead<T>> readLocal(Supplier<T> question) {
        return read(
                Consistency.LOCAL,
                () -> {
                    var answer = question.get();
                    var state = runningMember.state();
                    return new LocalRead<>(
                            answer,
                            state.appliedIndex(),
                            state.commitIndex(),
                            state.leaderContactAgeNanos());
                },
                RequestOptions.DEFAULT);
    }

    private <E extends RaftException> E refused(E reason, int requests) {
        counterRecorder.refused(reason, requests);
        return reason;
    }

    private long expiry(RequestOptions options) {
        var patience =
                options.timeoutNanos() == 0 ? limits.requestTimeoutNanos() : options.timeoutNanos();
        return patience == Long.MAX_VALUE ? patience : Nanos.after(runningMember.now(), patience);
    }
}

package io.balsa.raft.node.loop;

import io.balsa.base.time.Nanos;
import io.balsa.raft.Applied;
import io.balsa.raft.Consistency;
import io.balsa.raft.RaftException;
import io.balsa.raft.RaftNode.LocalRead;
import io.balsa.raft.RequestId;
import io.balsa.raft.RequestOptions;
import io.balsa.raft.metrics.RaftCounter;
import io.balsa.raft.node.apply.PendingRequest;
import io.balsa.raft.node.apply.PendingRequest.Command;
import io.balsa.raft.node.limit.QueueBudget;
import io.balsa.raft.node.machine.SessionHeader;
import io.balsa.raft.node.machine.StateMachineAdapter;
import io.balsa.raft.node.monitor.CounterRecorder;
import io.balsa.raft.node.options.NodeLimits;

import org.jspecify.annotations.Nullable;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;

/// Checks proposals and reads against the limits, then passes them to the lanes.
public final class RequestAdmission<R> {
    private final NodeLifecycle<R> lifecycle;
    private final Inbox<R> inbox;
    private final NodeLimits limits;
    private final StateMachineAdapter<R> machine;
    private final QueueBudget reads;
    private final CounterRecorder counterRecorder;

    public RequestAdmission(NodeLifecycle<R> lifecycle) {
        this.lifecycle = lifecycle;
        inbox = lifecycle.inbox();
        machine = StateMachineAdapter.of(lifecycle.setup().machine());
        limits = lifecycle.setup().nodeLimits();
        counterRecorder = lifecycle.metrics().counterRecorder();
        var limit = new QueueBudget.Limit("pending reads", "readsMax", limits.readsMax());
        reads = new QueueBudget(limit, limit);
    }

    public CompletableFuture<Applied<R>> propose(ByteBuffer command, RequestOptions options) {
        var tooLarge = tooLarge(command);
        if (tooLarge != null) {
            return CompletableFuture.failedFuture(rejected(tooLarge, 1));
        }
        var future = new RequestTimeouts.Future<Applied<R>>();
        var pending =
                new Command<R>(taken(command, options, 0), future, expiry(options), waits(options));
        var limit = inbox.offer(item(pending, options));
        if (limit != null) {
            pending.fail(rejected(limit.exceeded(), 1));
        }
        return future;
    }

    /// A copy of the command, so that the caller can reuse the buffer.
    ///
    /// @param position its place in a batch
    private ByteBuffer taken(ByteBuffer given, RequestOptions options, int position) {
        var first = options.requestId().orElse(null);
        if (first != null) {
            var id = new RequestId(first.session(), first.serial() + position, first.seenIndex());
            var shareBytes = lifecycle.setup().environment().driver().shareBytes();
            var version = lifecycle.gate().charter().version();
            var session = new SessionHeader(id, options.acknowledgedBelow(), shareBytes, version);
            return machine.envelope(given, session).asReadOnlyBuffer();
        }
        var command = machine.envelope(given, null);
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
        var futures = new ArrayList<CompletableFuture<Applied<R>>>(commands.size());
        commands.forEach(unused -> futures.add(new CompletableFuture<>()));
        RaftException rejection = tooLarge(commands);
        if (rejection == null && !commands.isEmpty()) {
            var limit = inbox.offer(batchOf(commands, futures, options));
            rejection = limit == null ? null : limit.exceeded();
        }
        if (rejection != null) {
            var reason = rejected(rejection, commands.size());
            futures.forEach(future -> future.completeExceptionally(reason));
        }
        return futures;
    }

    private Inbox.Item<R> batchOf(
            List<ByteBuffer> commands,
            List<CompletableFuture<Applied<R>>> futures,
            RequestOptions options) {
        var expiry = expiry(options);
        var callers = new ArrayList<Command<R>>(commands.size());
        var bytes = 0L;
        for (var future : futures) {
            var command = taken(commands.get(callers.size()), options, callers.size());
            callers.add(new Command<>(command, future, expiry, waits(options)));
            bytes += command.remaining();
        }
        return new Inbox.Item.ProposeAll<>(List.copyOf(callers), bytes, options.term());
    }

    public boolean submit(ByteBuffer command) {
        var wasOpen = !inbox.isClosed(); // By a later look, the command may have been applied.
        RaftException rejection = tooLarge(command);
        if (rejection == null) {
            var taken = taken(command, RequestOptions.DEFAULT, 0);
            var pending = new Command<R>(taken, null, Long.MAX_VALUE, false);
            var limit = inbox.offer(new Inbox.Item.Propose<>(pending));
            rejection = limit == null ? null : limit.exceeded();
        }
        if (rejection != null) {
            counterRecorder.rejected(rejection, 1);
        }
        return rejection == null && wasOpen;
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
        var message = lifecycle.setup().limits();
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
            Consistency consistency,
            Callable<T> query,
            RequestOptions options,
            @Nullable Executor reader) {
        var limit = reads.add(1, 0);
        if (limit != null) {
            return CompletableFuture.failedFuture(rejected(limit.exceeded(), 1));
        }
        var future = new BudgetedRead<T>(reads);
        var read =
                new PendingRequest.Read<>(
                        query, future, expiry(options), reader, !options.failsFast());
        switch (consistency) {
            case LOCAL -> {
                counterRecorder.count(RaftCounter.READS_LOCAL);
                lifecycle.read(read);
                if (options.timeout().isPositive()) { // ApplyMonitor enforces the default timeout.
                    inbox.put(new Inbox.Item.ExpireLater<>(read));
                }
            }
            case LINEARIZABLE -> {
                counterRecorder.count(RaftCounter.READS_LINEARIZABLE);
                enqueue(read, false);
            }
            case LEASE -> {
                counterRecorder.count(RaftCounter.READS_LEASE);
                enqueue(read, true);
            }
        }
        return future;
    }

    private void enqueue(PendingRequest.Read<?> read, boolean lease) {
        var limit = inbox.offer(new Inbox.Item.Read<>(read, lease));
        if (limit != null) {
            read.fail(rejected(limit.exceeded(), 1));
        }
    }

    public <T> CompletableFuture<LocalRead<T>> readLocal(Callable<T> query) {
        return read(
                Consistency.LOCAL,
                () -> {
                    var result = query.call();
                    var state = lifecycle.state();
                    return new LocalRead<>(
                            result,
                            state.appliedIndex(),
                            state.commitIndex(),
                            state.leaderContactAgeNanos());
                },
                RequestOptions.DEFAULT,
                null);
    }

    private <E extends RaftException> E rejected(E reason, int requests) {
        counterRecorder.rejected(reason, requests);
        return reason;
    }

    /// A command for the leader of one term has no other leader to wait for.
    private static boolean waits(RequestOptions options) {
        return !options.failsFast() && options.term() == 0;
    }

    private long expiry(RequestOptions options) {
        var timeout =
                options.timeout().isZero()
                        ? limits.requestTimeoutNanos()
                        : Nanos.of(options.timeout());
        return timeout == Long.MAX_VALUE ? timeout : Nanos.after(lifecycle.now(), timeout);
    }

    /// The future of a read, which returns its place in the budget before its callbacks run. A
    /// callback can therefore start the next read, even at the limit.
    static final class BudgetedRead<T> extends RequestTimeouts.Future<T> {
        private final QueueBudget budget;
        private final AtomicBoolean isCounted = new AtomicBoolean(true);

        /// @param budget already counts this read
        BudgetedRead(QueueBudget budget) {
            this.budget = budget;
        }

        @Override
        public boolean complete(T result) {
            release();
            return super.complete(result);
        }

        @Override
        public boolean completeExceptionally(Throwable failure) {
            release();
            return super.completeExceptionally(failure);
        }

        @Override
        public boolean cancel(boolean mayInterrupt) {
            release();
            return super.cancel(mayInterrupt);
        }

        /// Neither this method nor those below call [#complete].
        @Override
        public CompletableFuture<T> completeAsync(Supplier<? extends T> result, Executor executor) {
            return super.completeAsync(
                    () -> {
                        try {
                            return result.get();
                        } finally {
                            release();
                        }
                    },
                    executor);
        }

        @Override
        public void obtrudeValue(T result) {
            release();
            super.obtrudeValue(result);
        }

        @Override
        public void obtrudeException(Throwable failure) {
            release();
            super.obtrudeException(failure);
        }

        private void release() {
            if (isCounted.compareAndSet(true, false)) {
                budget.remove(1, 0);
            }
        }
    }
}

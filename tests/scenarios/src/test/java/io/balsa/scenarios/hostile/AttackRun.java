package io.balsa.scenarios.hostile;

import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static java.util.concurrent.TimeUnit.SECONDS;

import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.stub.ClientCalls;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.time.Duration;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.LongAdder;
import java.util.stream.IntStream;

/// The threads, connections and counters of one attack in one phase.
///
/// Requests are encoded in advance and responses are not decoded, so that an attack costs its
/// client little. Members are numbered from 0, which is the leader.
final class AttackRun {
    /// How long an attack holds what it has pinned, before it moves on to the next member.
    private static final Duration ROUND = Duration.ofSeconds(10);

    private static final long CALL_TIMEOUT_SECONDS = 10;
    private static final long STOP_TIMEOUT_SECONDS = 30;

    private final Attacker attacker;
    private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
    private final Queue<ManagedChannel> channels = new ConcurrentLinkedQueue<>();
    private final LongAdder attempts = new LongAdder();
    private final Tally outcomes = new Tally();
    private final Tally violations = new Tally();
    private volatile boolean isStopped;

    /// Sends one request, and returns its outcome.
    interface Attempt {
        String send(int member) throws IOException;
    }

    /// Pins resources of a member, calls [AttackRun#hold], and releases them.
    interface Round {
        void run(int member) throws InterruptedException;
    }

    AttackRun(Attacker attacker) {
        this.attacker = attacker;
    }

    int members() {
        return attacker.ports().size();
    }

    String token(User user) {
        return attacker.token(user);
    }

    RawHttp http(int member) {
        return new RawHttp(attacker.source(), attacker.ports().get(member));
    }

    /// A new connection without a login.
    ManagedChannel connect(int member) {
        var channel = attacker.connect(member);
        channels.add(channel);
        return channel;
    }

    /// A new connection to each member.
    ///
    /// @param token empty for none
    List<Channel> connectToAll(String token) {
        return IntStream.range(0, members())
                .<Channel>mapToObj(this::connect)
                .map(channel -> token.isEmpty() ? channel : Rpc.withToken(channel, token))
                .toList();
    }

    /// Keeps up to `clients` requests outstanding, spread over the members. All start at once. Each
    /// client pauses after a response, for `pause` on average.
    void repeat(int clients, Duration pause, Attempt attempt) {
        for (var client = 0; client < clients; client++) {
            var member = client % members();
            fork(() -> {
                while (!isStopped) {
                    count(member, attempt);
                    var factor = ThreadLocalRandom.current().nextDouble(0.5, 1.5);
                    MILLISECONDS.sleep((long) (factor * pause.toMillis()));
                }
            });
        }
    }

    /// Attacks one member after the other, beginning with the leader.
    void rotate(Round round) {
        fork(() -> {
            for (var member = 0; !isStopped; member = (member + 1) % members()) {
                round.run(member);
            }
        });
    }

    /// Sends one request to each member.
    void once(Attempt attempt) {
        IntStream.range(0, members()).forEach(member -> fork(() -> count(member, attempt)));
    }

    void hold() throws InterruptedException {
        SECONDS.sleep(ROUND.toSeconds());
    }

    /// Sends a request in this thread, and counts it with its outcome.
    void count(int member, Attempt attempt) {
        attempts.increment();
        try {
            outcome(attempt.send(member));
        } catch (IOException failure) {
            outcome(failure.getClass().getSimpleName());
        }
    }

    /// Makes a unary call, and returns the name of its status code.
    static String call(Channel channel, MethodDescriptor<?, ?> method, byte[] request) {
        var options = CallOptions.DEFAULT.withDeadlineAfter(CALL_TIMEOUT_SECONDS, SECONDS);
        try {
            ClientCalls.blockingUnaryCall(channel, raw(method), options, request);
            return Status.Code.OK.name();
        } catch (StatusRuntimeException failure) {
            return failure.getStatus().getCode().name();
        }
    }

    /// Opens a stream, sends `requests`, and discards all responses until the channel is closed.
    void stream(Channel channel, MethodDescriptor<?, ?> method, List<byte[]> requests) {
        attempts.increment();
        var call = channel.newCall(raw(method), CallOptions.DEFAULT);
        call.start(
                new ClientCall.Listener<>() {
                    @Override
                    public void onMessage(byte[] response) {
                        outcome("stream response");
                    }

                    @Override
                    public void onClose(Status status, Metadata trailers) {
                        var isOwn = String.valueOf(status.getDescription()).contains("shutdownNow");
                        outcome(isOwn ? "held" : status.getCode().name());
                    }
                },
                new Metadata());
        call.request(Integer.MAX_VALUE);
        requests.forEach(call::sendMessage);
    }

    /// Records that a member allowed what it must reject.
    void violation(String what) {
        violations.add(what);
    }

    List<String> violations() {
        return violations.lines();
    }

    /// Attempts without an outcome were outstanding when the attack stopped.
    String summary() {
        return "%d attempts: %s".formatted(attempts.sum(), String.join(", ", outcomes.lines()));
    }

    /// Cancels all requests, without waiting.
    void stop() {
        isStopped = true;
        threads.shutdownNow();
    }

    /// Waits for the threads after [#stop], and closes all connections.
    void awaitStopped() throws InterruptedException {
        if (!threads.awaitTermination(STOP_TIMEOUT_SECONDS, SECONDS)) {
            violation("the attack does not stop");
        }
        channels.forEach(ManagedChannel::shutdownNow);
        if (attempts.sum() == 0) {
            violation("the attack sent nothing");
        }
    }

    private void outcome(String outcome) {
        if (!isStopped) {
            outcomes.add(outcome);
        }
    }

    private interface Task {
        void run() throws InterruptedException;
    }

    private void fork(Task task) {
        threads.execute(() -> {
            try {
                task.run();
            } catch (InterruptedException _) {
                // Stopped.
            } catch (RuntimeException bug) {
                violation("the attack failed: " + bug);
            }
        });
    }

    private static MethodDescriptor<byte[], byte[]> raw(MethodDescriptor<?, ?> method) {
        var marshaller = new DiscardingMarshaller();
        return method.toBuilder(marshaller, marshaller).build();
    }

    private static final class DiscardingMarshaller implements MethodDescriptor.Marshaller<byte[]> {
        @Override
        public InputStream stream(byte[] request) {
            return new ByteArrayInputStream(request);
        }

        @Override
        public byte[] parse(InputStream response) {
            return new byte[0];
        }
    }
}

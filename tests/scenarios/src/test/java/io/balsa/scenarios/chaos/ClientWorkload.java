package io.balsa.scenarios.chaos;

import io.balsa.client.BalsaClient;
import io.balsa.client.Bytes;
import io.balsa.client.CallFailure;
import io.balsa.client.Condition;
import io.balsa.client.Consistency;
import io.balsa.client.FailureReason;
import io.balsa.client.KeyRange;
import io.balsa.client.KeyValue;
import io.balsa.client.Keys;
import io.balsa.client.Operation;
import io.balsa.client.RangeQuery;
import io.balsa.client.Transaction;
import io.balsa.raft.testkit.history.Register.Action;
import io.balsa.raft.testkit.history.Register.Result;
import io.balsa.raft.testkit.history.RegisterActionGenerator;

import org.jspecify.annotations.Nullable;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.TimeUnit;

/// Clients that read and write until they are stopped. Half of the requests may fail over to any
/// member; the others are pinned to one member, even if it is partitioned.
final class ClientWorkload implements AutoCloseable {
    private static final int READERS_AND_WRITERS = 6;
    private static final int REGISTERS = 8;

    private static final long PAUSE_MILLIS = 15;
    private static final long BULK_PAUSE_MILLIS = 500;
    private static final int BULK_BYTES = 256 << 10;
    private static final int BULK_KEYS = 4;

    static final String RECEIPTS = "receipt-";

    private final BalsaClient everywhere;
    private final List<BalsaClient> single;
    private final ClientHistory clientHistory;
    private final List<Thread> threads = new ArrayList<>();
    private final ConcurrentLinkedQueue<Throwable> unexpectedErrors = new ConcurrentLinkedQueue<>();
    private final ConcurrentSkipListMap<FailureReason, Integer> failures =
            new ConcurrentSkipListMap<>();
    private volatile boolean isStopped;
    private volatile boolean isFlooding;

    private interface Step {
        void run(int count) throws Exception;
    }

    /// @param everywhere a client of all members
    /// @param single one client per member
    ClientWorkload(BalsaClient everywhere, List<BalsaClient> single, ClientHistory clientHistory) {
        this.everywhere = everywhere;
        this.single = single;
        this.clientHistory = clientHistory;
    }

    /// @param seed determines the requests; their results depend on timing
    void start(long seed) {
        var random = new SplittableRandom(seed);
        for (var client = 0; client < READERS_AND_WRITERS; client++) {
            var registers = new Client(client, random.split());
            repeat("client-" + client, registers::run);
        }
        repeat("receipts", this::writeReceipt);
        repeat("bulk", this::writeBulk);
    }

    /// Sets whether bulk writes fill the logs as fast as possible.
    void flood(boolean isFlooding) {
        this.isFlooding = isFlooding;
    }

    /// How often calls failed, by reason.
    String failures() {
        return failures.toString();
    }

    /// Failures that no fault explains.
    List<Throwable> unexpectedErrors() {
        return List.copyOf(unexpectedErrors);
    }

    /// Stops the clients, and waits for their outstanding requests.
    void stop() throws InterruptedException {
        isStopped = true;
        for (var thread : threads) {
            thread.join();
        }
    }

    /// Stops the clients without waiting.
    @Override
    public void close() {
        isStopped = true;
    }

    private void repeat(String name, Step step) {
        threads.add(
                Thread.ofPlatform()
                        .name(name)
                        .start(() -> {
                            try {
                                for (var count = 0; !isStopped; count++) {
                                    repeat(step, count);
                                }
                            } catch (InterruptedException _) {
                                Thread.currentThread().interrupt();
                            } catch (Exception | AssertionError error) {
                                unexpectedErrors.add(error);
                            }
                        }));
    }

    private void repeat(Step step, int count) throws Exception {
        try {
            step.run(count);
        } catch (CallFailure failure) {
            failures.merge(failure.reason(), 1, Integer::sum);
            switch (failure.reason()) {
                case INVALID,
                        TOO_LARGE,
                        INTERNAL,
                        SESSION_LOST,
                        UNAUTHENTICATED,
                        LOGIN_EXPIRED,
                        PERMISSION_DENIED,
                        UNSUPPORTED,
                        COMPACTED,
                        CLUSTER_CHANGED,
                        NOT_FOUND ->
                        unexpectedErrors.add(failure);
                case UNKNOWN_MEMBER,
                        UNREACHABLE,
                        NO_LEADER,
                        NOT_LEADER,
                        NOT_A_MEMBER,
                        OVERLOADED,
                        DISK_FULL,
                        STORE_FULL,
                        TIMED_OUT,
                        STOPPED,
                        CHANGE_REJECTED,
                        ALREADY_INITIALIZED,
                        CLOSED,
                        INTERRUPTED -> {}
            }
        }
        TimeUnit.MILLISECONDS.sleep(PAUSE_MILLIS);
    }

    private void writeReceipt(int count) {
        var key = "%s%06d".formatted(RECEIPTS, count);
        clientHistory.receipt(key, () -> everywhere.keys().put(key, "text of " + key));
    }

    private void writeBulk(int count) throws InterruptedException {
        if (!isFlooding) {
            TimeUnit.MILLISECONDS.sleep(BULK_PAUSE_MILLIS);
        }
        var key = Bytes.of("bulk-" + count % BULK_KEYS);
        everywhere.keys().put(key, Bytes.copyOf(new byte[BULK_BYTES]));
    }

    /// A client of the registers.
    private final class Client {
        private final int number;
        private final SplittableRandom random;
        private @Nullable String seen;

        Client(int number, SplittableRandom random) {
            this.number = number;
            this.random = random;
        }

        void run(int count) throws Exception {
            var register = random.nextInt(REGISTERS);
            var action =
                    RegisterActionGenerator.draw(random, "%d-%d".formatted(number, count), seen);
            var keys = chooseClient().keys().withTimeout(Duration.ofSeconds(random.nextInt(1, 6)));
            var consistency =
                    random.nextBoolean() ? Consistency.LINEARIZABLE : Consistency.FOLLOWER;
            var result =
                    clientHistory.register(
                            number,
                            register,
                            action,
                            key -> execute(keys, key, action, consistency));
            if (result instanceof Result.Value(var value)) {
                seen = value;
            }
        }

        private BalsaClient chooseClient() {
            return random.nextBoolean() ? everywhere : single.get(random.nextInt(single.size()));
        }
    }

    /// Executes an action of the checker's register model through a client.
    static Result execute(Keys keys, String name, Action action, Consistency consistency) {
        var key = Bytes.of(name);
        return switch (action) {
            case Action.Get() ->
                    new Result.Value(
                            keys.range(RangeQuery.of(KeyRange.of(key)).with(consistency))
                                    .first()
                                    .map(KeyValue::text)
                                    .orElse(null));
            case Action.Put(var value) -> {
                keys.put(name, value);
                yield new Result.Done();
            }
            case Action.Delete() -> new Result.Deleted(keys.delete(KeyRange.of(key)).count() > 0);
            case Action.CompareAndSet(var expected, var value) ->
                    new Result.Compared(
                            keys.commit(
                                            Transaction.when(expected(name, expected))
                                                    .then(Operation.put(name, value)))
                                    .succeeded());
        };
    }

    private static Condition expected(String name, @Nullable String value) {
        return value == null ? Condition.absent(name) : Condition.value(name, value);
    }
}

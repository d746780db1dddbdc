package io.balsa.simulator.workload.keys;

import io.balsa.client.AsyncKeys;
import io.balsa.client.BalsaClient;
import io.balsa.client.CallFailure;
import io.balsa.client.Condition;
import io.balsa.client.KvResponse;
import io.balsa.client.Operation;
import io.balsa.client.Transaction;
import io.balsa.kv.store.model.SessionSerial.SessionLimits;
import io.balsa.simulator.cluster.SimulatedApiClient;
import io.balsa.simulator.property.keys.ExactlyOnce;
import io.balsa.simulator.workload.Workload;
import io.balsa.simulator.workload.WorkloadContext;

import org.jspecify.annotations.Nullable;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/// Applications that write with the Java client, which retries within a session. They often replace
/// their client, and in half of the runs the store keeps so few sessions that it evicts them.
public final class IdempotentWritesWorkload implements Workload {
    private static final String PREFIX = "once/";

    /// The mean time between two bursts, of all writers together.
    private static final long PAUSE_MILLIS = 200;

    private final WorkloadContext context;
    private final ExactlyOnce exactlyOnce;
    private final List<Writer> writers = new ArrayList<>();
    private int writes;
    private boolean isFinishing;

    public IdempotentWritesWorkload(WorkloadContext context) {
        this.context = context;
        this.exactlyOnce =
                context.checking(new ExactlyOnce(context.world(), context.ledger(), PREFIX));
        if (context.oneIn(2)) {
            var usual = SessionLimits.DEFAULT;
            var sessionsMax = context.random().nextInt(2, 5);
            context.cluster()
                    .limitSessions(
                            new SessionLimits(
                                    sessionsMax, usual.outcomesMax(), usual.outcomeBytesMax()));
        }
    }

    @Override
    public void start() {
        var lateCopies = new LateCopies(context, PREFIX, () -> isFinishing);
        context.cluster().clientNetwork().observe(lateCopies::observe);
        for (var number = 1; number <= context.clients(); number++) {
            writers.add(new Writer(context.cluster().newClient("writer " + number)));
        }
        writers.forEach(Writer::scheduleBurst);
    }

    @Override
    public void finish() {
        isFinishing = true;
        writers.forEach(writer -> writer.process.start(writer::writeLast));
    }

    @Override
    public List<String> pending() {
        return writers.stream()
                .filter(writer -> !writer.isServed || writer.inFlight > 0)
                .map(writer -> "a write of " + writer.process)
                .toList();
    }

    private final class Writer {
        private final SimulatedApiClient process;
        private BalsaClient client;
        private int inFlight;
        private boolean isServed;

        Writer(SimulatedApiClient process) {
            this.process = process;
            this.client = process.javaClient(context.javaOptions());
        }

        void scheduleBurst() {
            process.startAfter(context.drawNanos(PAUSE_MILLIS * context.clients()), this::burst);
        }

        private void burst() {
            if (isFinishing) {
                return;
            }
            if (inFlight == 0 && context.oneIn(2)) {
                client.close();
                client = process.javaClient(context.javaOptions());
            }
            for (var count = context.random().nextInt(1, 3); count > 0 && inFlight < 3; count--) {
                var _ = write();
            }
            scheduleBurst();
        }

        void writeLast() {
            context.world()
                    .whenDone(
                            write(),
                            (_, failure) -> {
                                isServed = failure == null;
                                if (!isServed) {
                                    process.startAfter(context.drawNanos(100), this::writeLast);
                                }
                            });
        }

        private CompletableFuture<? extends KvResponse> write() {
            var key = PREFIX + context.random().nextInt(2);
            var value = "w" + ++writes;
            var put = Operation.put(key, value);
            var keys = keys();
            CompletableFuture<? extends KvResponse> response =
                    context.oneIn(3)
                            ? keys.commit(
                                    Transaction.when(Condition.exists(key))
                                            .then(put)
                                            .otherwise(put))
                            : put(keys, key, value);
            inFlight++;
            context.world().whenDone(response, (result, failure) -> onEnd(value, result, failure));
            return response;
        }

        /// Every other put requests the previous key-value, which a retry then has to rebuild.
        private CompletableFuture<? extends KvResponse> put(
                AsyncKeys keys, String key, String value) {
            return writes % 2 == 0 ? keys.getAndPut(key, value) : keys.put(key, value);
        }

        /// Some writes time out early, which leaves their outcome open.
        private AsyncKeys keys() {
            return !isFinishing && context.oneIn(5)
                    ? client.asyncKeys()
                            .withTimeout(Duration.ofMillis(1).plusNanos(context.drawNanos(30)))
                    : client.asyncKeys();
        }

        private void onEnd(
                String value, @Nullable KvResponse response, @Nullable Throwable failure) {
            inFlight--;
            if (response != null) {
                exactlyOnce.onAcknowledged(value, response.origin().revision());
            } else if (!(failure instanceof CallFailure known)) {
                throw new AssertionError("a write fails without a CallFailure", failure);
            } else if (known.mayHaveBeenApplied()) {
                context.world().count("idempotent writes: the outcome stays unknown");
            } else {
                context.world().count("idempotent writes: reported as not applied");
                exactlyOnce.onNotApplied(value);
            }
        }
    }
}

package io.balsa.junit;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.client.BalsaClient;
import io.balsa.client.CallFailure;
import io.balsa.client.ClientOptions;
import io.balsa.client.LeaseState;
import io.balsa.client.Operation;
import io.balsa.client.Transaction;
import io.balsa.client.recipes.HeldLock;
import io.balsa.raft.testkit.contract.Polling;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Map;
import java.util.Queue;
import java.util.Random;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicIntegerArray;
import java.util.stream.IntStream;

/// Several clients contend for one lock while members fail one at a time. `-Dfaults.rounds=100`
/// runs longer, and `-Dfaults.seed` replays the faults of a run.
@Tag("nightly")
class LocksUnderFaultsIT {
    private static final int CLIENTS = 3;
    private static final int WRITES_OF_A_HOLDER = 10;
    private static final int HOLDERS_PER_FAULT = 4;
    private static final Duration TTL = Duration.ofSeconds(6);

    @RegisterExtension static final BalsaCluster balsa = BalsaCluster.ofThree();

    private final Map<Integer, HeldLock> holders = new ConcurrentHashMap<>();
    private final AtomicIntegerArray turns = new AtomicIntegerArray(CLIENTS);
    private final Queue<Write> writes = new ConcurrentLinkedQueue<>();
    private final Queue<String> violations = new ConcurrentLinkedQueue<>();
    private volatile boolean isStopped;

    /// A holder's write that the store accepted.
    private record Write(long revision, long token) {}

    @Test
    void areExclusiveAndStarveNoClient() throws Exception {
        var seed = Long.getLong("faults.seed", System.nanoTime());
        var random = new Random(seed);
        var threads = new ArrayList<Thread>();
        for (var id = 0; id < CLIENTS; id++) {
            var client = id;
            threads.add(Thread.ofVirtual().start(() -> work(client)));
        }
        for (var round = 0; round < Integer.getInteger("faults.rounds", 3); round++) {
            awaitTurns("before a fault");
            var fault = inject(random);
            awaitTurns("with " + fault);
            heal();
        }
        for (var id = 0; id < CLIENTS; id++) {
            var client = id;
            var before = turns.get(client);
            Polling.until("client " + client + " gets the lock", () -> turns.get(client) > before);
        }
        isStopped = true;
        for (var thread : threads) {
            thread.interrupt();
            thread.join();
        }

        assertThat(violations).as("-Dfaults.seed=%d", seed).isEmpty();
        var inOrder = writes.stream().sorted(Comparator.comparingLong(Write::revision)).toList();
        assertThat(inOrder).extracting(Write::token).isSorted();
    }

    /// The cluster always has a quorum, so the lock keeps changing hands.
    private void awaitTurns(String when) {
        var enough = sum() + HOLDERS_PER_FAULT;
        Polling.until("the lock changes hands " + when, () -> sum() >= enough);
    }

    private int sum() {
        return IntStream.range(0, CLIENTS).map(turns::get).sum();
    }

    private static String inject(Random random) {
        var victim = random.nextBoolean() ? balsa.leader() : balsa.members().get(random.nextInt(3));
        switch (random.nextInt(5)) {
            case 0 -> victim.stop();
            case 1 -> victim.disconnectClients();
            case 2 -> victim.freeze();
            case 3 -> balsa.partition(victim);
            default -> victim.pause();
        }
        return "a fault of " + victim;
    }

    private static void heal() throws Exception {
        balsa.reconnect();
        for (var member : balsa.members()) {
            member.heal();
            member.start();
        }
    }

    private void work(int id) {
        var options = ClientOptions.of(balsa.endpoints()).withTimeout(Duration.ofSeconds(20));
        try (var client = BalsaClient.of(options)) {
            var lock = client.recipes().withTtl(TTL).lock("a");
            while (!isStopped) {
                try (var held = lock.acquire()) {
                    claim(id, held);
                    use(client, held);
                    holders.remove(id);
                } catch (CallFailure failure) {
                    holders.remove(id); // The next iteration acquires the lock again.
                }
            }
        }
    }

    private void claim(int id, HeldLock held) {
        holders.forEach((other, theirs) -> {
            if (theirs.state() != LeaseState.LOST) {
                violations.add("client %d has the lock, and %d believes so".formatted(id, other));
            }
        });
        holders.put(id, held);
        turns.incrementAndGet(id);
    }

    private void use(BalsaClient client, HeldLock held) {
        for (var i = 0; i < WRITES_OF_A_HOLDER; i++) {
            var write = Operation.put("protected", "" + held.fencingToken());
            var done = client.keys().commit(Transaction.when(held.stillHeld()).then(write));
            if (done.succeeded()) {
                writes.add(new Write(done.origin().revision(), held.fencingToken()));
            }
        }
    }
}

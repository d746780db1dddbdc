package io.balsa.server.recipes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.balsa.client.BalsaClient;
import io.balsa.client.Bytes;
import io.balsa.client.CallFailure;
import io.balsa.client.ClientOptions;
import io.balsa.client.KeyRange;
import io.balsa.client.LeaseState;
import io.balsa.client.Operation;
import io.balsa.client.RangeQuery;
import io.balsa.client.Transaction;
import io.balsa.client.recipes.HeldLock;
import io.balsa.client.recipes.Recipes;
import io.balsa.server.VirtualMembers;
import io.balsa.simulator.cluster.RequestProxy;
import io.balsa.simulator.cluster.SimulatedServer;
import io.balsa.wire.etcd.LeaseGrpc;
import io.balsa.wire.etcd.WatchGrpc;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeoutException;
import java.util.function.BiFunction;
import java.util.stream.Stream;

/// The Java client's locks, permits and elections, among other keys and an operator's commands.
class LockRecipesTest {
    /// So that no renewal reveals a loss.
    private static final Duration TTL = Duration.ofHours(1);

    private static final Duration SHORT_TTL = Duration.ofSeconds(4);
    private static final Duration MOMENT = Duration.ofMillis(100);

    @RegisterExtension final VirtualMembers members = new VirtualMembers();
    private final SimulatedServer member = members.alone();
    private int calls;
    private int holders;
    private final ClientOptions options =
            ClientOptions.of(member.address()).withObserver(_ -> calls++);
    private final BalsaClient client = members.client().javaClient(options);
    private final Recipes recipes = client.recipes().withTtl(TTL);

    @SuppressWarnings("ImmutableEnumChecker") // The functions have no state.
    enum Kind {
        LOCK((recipes, name) -> recipes.lock(name).acquireAsync()),
        SEVERAL_LOCKS((recipes, name) -> recipes.locks(name, name + "-2").acquireAsync()),
        READ_LOCK((recipes, name) -> recipes.readLock(name).acquireAsync()),
        WRITE_LOCK((recipes, name) -> recipes.writeLock(name).acquireAsync()),
        PERMIT((recipes, name) -> recipes.semaphore(name, 2).acquireAsync()),
        LEADERSHIP((recipes, name) -> recipes.election(name).campaignAsync(name));

        private final BiFunction<Recipes, String, CompletableFuture<HeldLock>> acquisition;

        Kind(BiFunction<Recipes, String, CompletableFuture<HeldLock>> acquisition) {
            this.acquisition = acquisition;
        }
    }

    private CompletableFuture<HeldLock> request(Kind kind, String name) {
        var request = kind.acquisition.apply(recipes, name);
        members.advance(MOMENT);
        return request;
    }

    private HeldLock acquire(Kind kind, String name) {
        return members.await(request(kind, name));
    }

    private long count(String prefix) {
        var keys = RangeQuery.of(KeyRange.startingWith(prefix)).limit(1);
        return members.await(client.asyncKeys().range(keys)).count();
    }

    private void assertLostAtOnce(HeldLock held, CompletableFuture<?> cause) {
        var states = new ArrayList<LeaseState>();
        held.onChange(states::add);
        members.await(cause);
        members.advance(MOMENT);

        assertThat(held.state()).isEqualTo(LeaseState.LOST);
        assertThat(states).endsWith(LeaseState.LOST);
        assertThatThrownBy(() -> members.await(held.end())).isInstanceOf(CallFailure.class);
        var write = Transaction.when(held.stillHeld()).then(Operation.put("protected", ""));
        assertThat(members.await(client.asyncKeys().commit(write)).succeeded()).isFalse();
    }

    @ParameterizedTest
    @EnumSource
    void aHolderWhoseKeyIsDeletedHasLost(Kind kind) {
        var held = acquire(kind, "x");

        assertLostAtOnce(held, client.asyncKeys().delete(KeyRange.of(held.key())));
    }

    @ParameterizedTest
    @EnumSource(mode = EnumSource.Mode.EXCLUDE, names = "READ_LOCK")
    void waitsForTheHolderIfKeysComeWithoutTheirLeases(Kind kind) {
        var onEtcd = members.client().javaClient(options, List.of(new KeysWithoutLeases()));
        var held = acquire(kind, "x");
        if (kind == Kind.PERMIT) {
            acquire(kind, "x");
        }

        var next = kind.acquisition.apply(onEtcd.recipes(), "x");
        members.advance(MOMENT);

        assertThat(next).isNotDone();
        members.await(held.release());
        assertThat(members.await(next).fencingToken()).isGreaterThan(held.fencingToken());
    }

    @Test
    void aHolderWhoseLeaseIsRevokedHasLost() {
        var held = acquire(Kind.LOCK, "x");
        var lease = members.await(client.asyncKeys().get(held.key())).orElseThrow().lease();

        assertLostAtOnce(held, client.asyncLeases().revoke(lease));
    }

    @Test
    void aKeyThatIsOverwrittenPassesTheLockOn() {
        var held = acquire(Kind.LOCK, "x");
        var next = request(Kind.LOCK, "x");

        assertLostAtOnce(held, client.asyncKeys().put(held.key(), Bytes.EMPTY));
        assertThat(next).isCompleted();
    }

    @Test
    void severalLocksAreLostWithAnyOfThem() {
        var held = acquire(Kind.SEVERAL_LOCKS, "x");

        assertLostAtOnce(held, client.asyncKeys().delete(KeyRange.startingWith("x-2/")));
    }

    @Test
    void aWaiterThatHasLostOneOfItsKeysDoesNotAcquire() {
        var held = acquire(Kind.LOCK, "x");
        var waiter = request(Kind.SEVERAL_LOCKS, "x");

        members.await(client.asyncKeys().delete(KeyRange.startingWith("x-2/")));
        members.await(held.release());

        assertThatThrownBy(() -> members.await(waiter)).hasMessageContaining("was deleted");
    }

    @Test
    void aHolderNoticesADeletionThatWasCompacted() {
        var proxy = new RequestProxy(members.client());
        proxy.hold(WatchGrpc.getWatchMethod());
        var lock = proxy.client(options).recipes().withTtl(TTL).lock("x");
        var held = members.await(lock.acquireAsync());
        var keys = client.asyncKeys();
        members.await(keys.delete(KeyRange.of(held.key())));
        members.await(keys.compact(members.await(keys.put("y", "")).origin().revision()));

        proxy.pass(WatchGrpc.getWatchMethod());

        assertThatThrownBy(() -> members.await(held.end())).hasMessageContaining("was deleted");
    }

    @Test
    void aDisconnectedHolderSeesTheLossBeforeTheNextOneHasTheLock() {
        var proxy = new RequestProxy(members.client());
        var cutOff = proxy.client(options);
        var old = members.await(cutOff.recipes().withTtl(SHORT_TTL).lock("x").acquireAsync());
        var next = request(Kind.LOCK, "x");
        var stateThen = next.thenApply(_ -> old.state());

        proxy.hold(LeaseGrpc.getLeaseKeepAliveMethod());
        proxy.hold(LeaseGrpc.getLeaseRevokeMethod());
        proxy.hold(WatchGrpc.getWatchMethod());
        members.client().resetConnections();

        assertThat(members.await(stateThen)).isEqualTo(LeaseState.LOST);
        assertThat(next.join().fencingToken()).isGreaterThan(old.fencingToken());
        proxy.pass(LeaseGrpc.getLeaseRevokeMethod());
        var late = Transaction.when(old.stillHeld()).then(Operation.put("protected", ""));
        assertThat(members.await(cutOff.asyncKeys().commit(late)).succeeded()).isFalse();
        members.await(old.release());
        assertThat(next.join().state()).isEqualTo(LeaseState.HELD);
        assertThat(count("x/")).isOne();
    }

    @Test
    void aLostReleaseDelaysTheNextHolderByAtMostTheTtl() {
        var proxy = new RequestProxy(members.client());
        var lock = proxy.client(options).recipes().withTtl(SHORT_TTL).lock("x");
        var held = members.await(lock.acquireAsync());
        var next = request(Kind.LOCK, "x");

        proxy.hold(LeaseGrpc.getLeaseRevokeMethod());
        var _ = held.release();
        members.advance(MOMENT);
        assertThat(next).isNotDone();
        members.advance(SHORT_TTL);

        assertThat(next).isCompleted();
    }

    @Test
    void aListenerThatIsAddedLateLearnsOfTheLoss() {
        var held = acquire(Kind.LOCK, "x");
        members.await(held.release());

        assertThat(firstState(held)).isEqualTo(LeaseState.LOST);
    }

    private LeaseState firstState(HeldLock held) {
        var state = new CompletableFuture<LeaseState>();
        held.onChange(state::complete);
        return members.await(state);
    }

    @ParameterizedTest
    @EnumSource
    void otherKeysAndNamesDoNotInterfere(Kind kind) {
        var first = acquire(Kind.WRITE_LOCK, "x");
        var second = request(Kind.LOCK, "x");
        var lease = members.await(client.asyncLeases().grant(TTL)).id();
        for (var key : List.of("x/", "x/jobs", "x/42", "x/cafe", "x/read-1", "x/write/1")) {
            members.await(client.asyncKeys().put(key, ""));
            members.await(client.asyncKeys().put(Bytes.of(key + "0"), Bytes.EMPTY, lease));
        }
        for (var name : List.of("x/42", "x/read", "x/write", "x/", "x/read-")) {
            acquire(kind, name);
        }

        var waiter = request(kind, "x");
        assertThat(waiter).isNotDone();
        members.await(first.release());
        members.await(members.await(second).release());

        assertThat(members.await(waiter).state()).isEqualTo(LeaseState.HELD);
    }

    @Test
    void aReaderWaitsForAPlainLock() {
        var held = acquire(Kind.LOCK, "x");
        var reader = request(Kind.READ_LOCK, "x");
        assertThat(reader).isNotDone();

        members.await(held.release());

        assertThat(members.await(reader).state()).isEqualTo(LeaseState.HELD);
    }

    @Test
    void aTimeoutHoldsWhileTheClusterDoesNotRespond() {
        member.running().process().control().pause();

        var attempt = recipes.lock("x").tryAcquireAsync(Duration.ofMillis(200));
        members.advance(Duration.ofMillis(201));

        assertThat(attempt).isCompletedWithValue(Optional.empty());
        member.running().process().control().resume();
        members.advance(Duration.ofSeconds(10));
        assertThat(count("x/")).isZero();
    }

    @Test
    void aCancelledAttemptLeavesTheQueue() {
        var held = acquire(Kind.LOCK, "x");
        var attempt = recipes.lock("x").tryAcquireAsync(TTL);
        members.await(() -> count("x/") == 2);

        attempt.cancel(false);
        members.await(held.release());
        members.advance(MOMENT);

        assertThat(count("x/")).isZero();
    }

    /// Time passes within the callback, as it would if that blocked.
    @Test
    void anAttemptLeavesTheQueueBeforeItsCallbacksRun() {
        acquire(Kind.LOCK, "x");

        var keysLeft = recipes.lock("x").tryAcquireAsync(Duration.ZERO).thenApply(_ -> keysLeft());

        assertThat(members.await(keysLeft)).isOne();
    }

    @ParameterizedTest
    @EnumSource
    void aWaiterThatItsCallerEndsLeavesTheQueueBeforeItsCallbacksRun(Kind kind) {
        acquire(Kind.LOCK, "x");
        var _ = request(Kind.LOCK, "x");
        var waiter = request(kind, "x");
        var keysLeft = waiter.handle((_, _) -> keysLeft());

        waiter.completeExceptionally(new TimeoutException());

        assertThat(keysLeft).isCompletedWithValue(2L);
    }

    private long keysLeft() {
        members.advance(MOMENT);
        return count("x/");
    }

    @Test
    void aLeaseThatItsCallerNoLongerWaitsForIsNotRenewed() {
        var ttl = Duration.ofSeconds(10);

        client.asyncLeases().keepAlive(ttl, _ -> {}).cancel(false);
        recipes.withTtl(ttl).lock("x").tryAcquireAsync(TTL).complete(Optional.empty());
        members.advance(ttl.multipliedBy(2));

        assertThat(members.await(client.asyncLeases().list())).isEmpty();
    }

    @Test
    void aTtlMustBePositive() {
        assertThatThrownBy(() -> recipes.withTtl(Duration.ZERO))
                .isInstanceOf(IllegalArgumentException.class);
    }

    @ParameterizedTest
    @EnumSource(names = {"LOCK", "PERMIT"})
    void aReleaseWakesOnlyTheNextWaiter(Kind kind) {
        serveInTurn(kind, 50);
    }

    @Test
    @Tag("nightly")
    void servesTenThousandWaiters() {
        serveInTurn(Kind.LOCK, 10_000);
    }

    @Test
    @Tag("nightly")
    void tenThousandWaitersKeepTheirLeases() {
        var lock = client.recipes().lock("x");
        var holder = members.await(lock.acquireAsync());
        var waiters = Stream.generate(lock::acquireAsync).limit(10_000).toList();

        members.advance(Duration.ofSeconds(35)); // More than twice the default TTL.

        assertThat(holder.state()).isEqualTo(LeaseState.HELD);
        assertThat(waiters).noneMatch(CompletableFuture::isDone);
        assertThat(count("x/")).isEqualTo(1 + waiters.size());
    }

    private void serveInTurn(Kind kind, int count) {
        var gate = new CompletableFuture<Void>();
        var turns =
                Stream.generate(() -> kind.acquisition.apply(recipes, "x"))
                        .limit(count)
                        .map(turn ->
                                turn.thenCompose(held -> gate.thenCompose(_ -> work(kind, held))))
                        .toList();
        members.await(() -> count("x/") == count);
        members.advance(Duration.ofSeconds(1));

        calls = 0;
        gate.complete(null);
        members.await(CompletableFuture.allOf(turns.toArray(CompletableFuture[]::new)));

        assertThat(calls).isLessThanOrEqualTo(5 * count);
    }

    private CompletableFuture<Void> work(Kind kind, HeldLock held) {
        assertThat(++holders).as("holders").isLessThanOrEqualTo(kind == Kind.PERMIT ? 2 : 1);
        var done = new CompletableFuture<Void>();
        members.client().startAfter(Duration.ofMillis(2).toNanos(), () -> done.complete(null));
        return done.thenRun(() -> holders--).thenCompose(_ -> held.release());
    }
}

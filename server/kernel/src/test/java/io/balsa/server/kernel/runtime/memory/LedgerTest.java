package io.balsa.server.kernel.runtime.memory;

import static io.balsa.server.kernel.runtime.memory.Ledger.Account.REQUESTS;
import static io.balsa.server.kernel.runtime.memory.Ledger.Account.RESPONSES;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.server.kernel.runtime.memory.Ledger.Account;
import io.balsa.server.kernel.runtime.memory.Ledger.Classification;
import io.balsa.server.kernel.runtime.memory.Ledger.Classification.Reserve;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

import java.lang.ref.WeakReference;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.SplittableRandom;
import java.util.stream.Stream;

class LedgerTest {
    private static final long BYTES = 60 << 20;

    private final Ledger ledger = new Ledger(BYTES);
    private final Map<List<Object>, Payer> payers = new HashMap<>();
    private final Queue<Runnable> tasks = new ArrayDeque<>();

    @Test
    void aLoneOwnerGetsMostOfIt() {
        for (var connection = 0; connection < 20; connection++) {
            fill(budget(RESPONSES, "a", true, connection));
        }

        assertThat(used()).isBetween(BYTES * 84 / 100, BYTES * 86 / 100);
    }

    @Test
    void aGreedyOwnerAndAllUntrustedOnesLeaveCapacityForALargeRequest() {
        for (var account : Account.values()) {
            for (var connection = 0; connection < 20; connection++) {
                fill(budget(account, "greedy", true, connection));
            }
            for (var network = 0; network < 1_000; network++) {
                fill(budget(account, network, false, 0));
            }
        }

        assertThat(reservation(REQUESTS, "newcomer").add(1 << 19)).isTrue();
    }

    @ParameterizedTest
    @EnumSource
    void twentyGreedyOwnersLeaveCapacityForAnOrdinaryRequest(Account account) {
        for (var owner = 0; owner < 20; owner++) {
            fill(budget(account, owner, true, 0));
        }

        assertThat(reservation(REQUESTS, "newcomer").add(8 << 10)).isTrue();
    }

    @ParameterizedTest
    @EnumSource
    void aGreedyConnectionLeavesCapacityForItsOwnersOthersAndForRenewals(Account account) {
        fill(budget(account, "a", true, "greedy"));

        assertThat(reservation(account, "a").add(1 << 17)).isTrue();
        var renewal = new Classification("a", true, Reserve.RENEWAL);
        assertThat(ledger.newPayer(renewal).budget(account).reservation().add(1 << 20)).isTrue();
    }

    @Test
    void untrustedOwnersShareAQuarter() {
        for (var network = 0; network < 1_000; network++) {
            fill(budget(RESPONSES, network, false, 0));
        }

        assertThat(used()).isBetween(BYTES / 5, BYTES / 4);
    }

    @Test
    void oneUntrustedOwnerLeavesHalfOfThatToTheOthers() {
        for (var connection = 0; connection < 50; connection++) {
            fill(budget(RESPONSES, "greedy", false, connection));
        }

        assertThat(budget(RESPONSES, "other", false, 0).reservation().add(BYTES / 20)).isTrue();
    }

    @Test
    void waitsAreServedInOrderAsMemoryIsReleased() {
        var first = reservation(REQUESTS, "a");
        var second = reservation(REQUESTS, "a");
        var served = new ArrayList<String>();
        assertThat(first.add(BYTES / 4)).isTrue();
        second.addLater(BYTES / 4, tasks::add, () -> served.add("second"));
        reservation(REQUESTS, "a").addLater(BYTES / 4, tasks::add, () -> served.add("third"));
        assertThat(tasks).isEmpty();

        first.end();
        runTasks();
        assertThat(served).containsExactly("second");

        second.end();
        runTasks();
        assertThat(served).containsExactly("second", "third");
    }

    @Test
    void aMessageThatDoesNotFitKeepsNoOtherOut() {
        assertThat(reservation(REQUESTS, "a").add(BYTES / 4)).isTrue();
        assertThat(reservation(REQUESTS, "a").add(BYTES / 4)).isFalse();
        assertThat(reservation(REQUESTS, "a").addLater(BYTES / 4, tasks::add, () -> {})).isTrue();

        assertThat(reservation(REQUESTS, "a").add(1 << 20)).isTrue();
    }

    @Test
    void prepaidMemoryServesItsBudgetWhileOthersTakeAllTheRest() {
        var budget = budget(RESPONSES, "a", true, 0);
        assertThat(budget.prepay(2 << 20)).isCompletedWithValue(true);
        fill(budget(RESPONSES, "a", true, 0));
        var full = used();

        for (var piece = 0; piece < 3; piece++) {
            var reservation = budget.reservation();
            assertThat(reservation.add(2 << 20)).isTrue();
            reservation.release();
            assertThat(used()).isEqualTo(full);
        }
        budget.settle();
        assertThat(used()).isEqualTo(full - (2 << 20));
    }

    @Test
    void aPrepaymentWaitsUnlessItIsSettledOrCanNeverFit() {
        var first = budget(RESPONSES, "a", true, 0);
        var abandoned = budget(RESPONSES, "a", true, 0);
        assertThat(first.prepay(BYTES / 2)).isCompletedWithValue(true);
        var never = abandoned.prepay(BYTES / 2);
        var second = budget(RESPONSES, "a", true, 0).prepay(BYTES / 2);
        assertThat(budget(RESPONSES, "a", true, 0).prepay(BYTES)).isCompletedWithValue(false);
        assertThat(second).isNotDone();

        abandoned.settle();
        first.settle();

        assertThat(never).isNotDone();
        assertThat(second).isDone();
        assertThat(used()).isEqualTo(BYTES / 2);
    }

    @Test
    void nobodyWaitsForWhatCanNeverFit() {
        assertThat(reservation(REQUESTS, "a").addLater(BYTES / 2, tasks::add, () -> {})).isFalse();
    }

    @Test
    void neverExceedsItsSizeAndReturnsToZero() {
        var random = new SplittableRandom(1);
        var accounts = Account.values();
        var reservations = new ArrayList<Reservation>();
        for (var i = 0; i < 20_000; i++) {
            var account = accounts[random.nextInt(accounts.length)];
            var budget = budget(account, random.nextInt(50), random.nextBoolean(), i % 3);
            var reservation = budget.reservation();
            var bytes = random.nextInt(1 << random.nextInt(22));
            if (!reservation.add(bytes)) {
                reservation.addLater(bytes, tasks::add, () -> {});
            }
            reservations.add(reservation);
            reservations.get(random.nextInt(reservations.size())).resize(random.nextInt(100));
            reservations.get(random.nextInt(reservations.size())).end();
            if (random.nextInt(10) == 0) {
                runTasks();
            }
            assertThat(used() - ledger.used(Account.DECODED)).isLessThanOrEqualTo(BYTES);
            assertThat(used()).isLessThanOrEqualTo(ledger.bytesMax());
        }

        reservations.forEach(Reservation::end);
        runTasks();

        assertThat(used()).isZero();
    }

    @Test
    void remembersAnOwnerThatHoldsSomething() {
        var held = newConnection("a");
        assertThat(held.add(BYTES / 2)).isTrue();

        System.gc();

        assertThat(newConnection("a").add(BYTES / 4)).isFalse();
        assertThat(newConnection("b").add(BYTES / 4)).isTrue();
        held.end();
    }

    @Test
    void forgetsAnOwnerThatIsGone() {
        var owner = visitOnce();

        System.gc();

        assertThat(owner.get()).isNull();
    }

    private WeakReference<Object> visitOnce() {
        var owner = new Object();
        var held = newConnection(owner);
        assertThat(held.add(1)).isTrue();
        held.end();
        return new WeakReference<>(owner);
    }

    private Reservation newConnection(Object owner) {
        return ledger.newPayer(new Classification(owner, true, Reserve.NONE))
                .budget(RESPONSES)
                .reservation();
    }

    private void runTasks() {
        while (!tasks.isEmpty()) {
            tasks.remove().run();
        }
    }

    private long used() {
        return Stream.of(Account.values()).mapToLong(ledger::used).sum();
    }

    private Reservation reservation(Account account, Object owner) {
        return budget(account, owner, true, 0).reservation();
    }

    private MemoryBudget budget(
            Account account, Object owner, boolean isTrusted, Object connection) {
        var call = new Classification(owner, isTrusted, Reserve.NONE);
        return payers.computeIfAbsent(List.of(call, connection), _ -> ledger.newPayer(call))
                .budget(account);
    }

    private static void fill(MemoryBudget budget) {
        while (budget.reservation().add(1 << 10)) {
            // It is never released.
        }
    }
}

package io.balsa.raft.node.loop;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Named.named;

import io.balsa.raft.node.limit.QueueBudget;
import io.balsa.raft.node.loop.RequestAdmission.BudgetedRead;

import org.junit.jupiter.api.Named;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

class BudgetedReadTest {
    private static final QueueBudget.Limit ONE = new QueueBudget.Limit("reads", "reads_max", 1);

    private final QueueBudget budget = new QueueBudget(ONE, ONE);

    static List<Named<Consumer<CompletableFuture<String>>>> completions() {
        var failure = new IllegalStateException();
        return List.of(
                named("complete", read -> read.complete("a")),
                named("completeExceptionally", read -> read.completeExceptionally(failure)),
                named("cancel", read -> read.cancel(false)),
                named("completeAsync", read -> read.completeAsync(() -> "a")),
                named(
                        "completeAsync that fails",
                        read ->
                                read.completeAsync(() -> {
                                    throw failure;
                                })),
                named("obtrudeValue", read -> read.obtrudeValue("a")),
                named("obtrudeException", read -> read.obtrudeException(failure)));
    }

    @ParameterizedTest
    @MethodSource("completions")
    void returnsItsPlaceOnceAndBeforeItsCallbacksRun(
            Consumer<CompletableFuture<String>> completion) {
        assertThat(budget.add(1, 0)).isNull();
        var read = new BudgetedRead<String>(budget);
        var isNextAdmitted = read.handle((_, _) -> budget.add(1, 0) == null);

        completion.accept(read);
        assertThat(isNextAdmitted.join()).isTrue();

        read.complete("again");
        assertThat(budget.add(1, 0)).isEqualTo(ONE);
    }
}

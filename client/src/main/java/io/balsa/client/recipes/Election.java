package io.balsa.client.recipes;

import io.balsa.client.Bytes;
import io.balsa.client.KeyValue;
import io.balsa.client.Operation;
import io.balsa.client.RangeQuery;
import io.balsa.client.RangeQuery.SortBy;
import io.balsa.client.Transaction;
import io.balsa.client.call.BlockingCalls;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/// A leader election. The next candidate becomes the leader when the current one resigns or its
/// lease expires. Thread-safe.
public final class Election {
    private final Recipes recipes;
    private final Queue queue;

    Election(Recipes recipes, String name) {
        this.recipes = recipes;
        this.queue = Queue.exclusive(name);
    }

    /// Runs a task whenever this process is the leader. The task's thread is interrupted when
    /// leadership is lost or the candidacy is closed, and the task must then return. When it
    /// returns, leadership passes to the next candidate.
    ///
    /// @param value published while this process is the leader, such as its address
    public Candidacy run(String value, Consumer<HeldLock> task) {
        return Candidacy.begin(recipes, this, value, task);
    }

    /// Waits indefinitely until this process is the leader. Close the result to resign.
    ///
    /// @param value published while this process is the leader, such as its address
    /// @throws io.balsa.client.CallFailure if the cluster is unavailable, or the thread is
    ///   interrupted
    public HeldLock campaign(String value) {
        return Acquisition.await(recipes, new Acquisition.Request(List.of(queue), value));
    }

    /// The non-blocking form of [#campaign]. Cancel the future to withdraw.
    public CompletableFuture<HeldLock> campaignAsync(String value) {
        return Acquisition.begin(recipes, new Acquisition.Request(List.of(queue), value));
    }

    /// Updates the leader's published value.
    ///
    /// @return false if this process is no longer the leader
    public boolean proclaim(HeldLock leadership, String value) {
        var change = Operation.putKeepingLease(leadership.key(), Bytes.of(value));
        return BlockingCalls.change(
                        recipes.keys()
                                .commit(Transaction.when(leadership.stillHeld()).then(change)))
                .succeeded();
    }

    /// The leader's key; empty if there is no leader. Its value is the published value, and its
    /// create revision is the fencing token.
    public Optional<KeyValue> leader() {
        var oldestFirst = RangeQuery.of(queue.rivals()).ascending(SortBy.CREATE_REVISION);
        for (var limit = 1; ; limit *= Queue.LIMIT_GROWTH) {
            var page = BlockingCalls.read(recipes.keys().range(oldestFirst.limit(limit)));
            var leader = queue.entries(page).stream().findFirst();
            if (leader.isPresent() || !page.more()) {
                return leader;
            }
        }
    }

    /// The leader, kept up to date until the result is closed.
    ///
    /// @throws io.balsa.client.CallFailure if the cluster is unavailable
    public ObservedLeader observe() {
        return Waits.take(observeAsync(), ObservedLeader::close);
    }

    /// The non-blocking form of [#observe].
    public CompletableFuture<ObservedLeader> observeAsync() {
        return ObservedLeader.open(recipes, queue);
    }
}

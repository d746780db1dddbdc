package io.balsa.client.recipes;

import static java.util.Comparator.comparingLong;

import io.balsa.client.Bytes;
import io.balsa.client.KeyRange;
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
    private final String name;
    private final Queue queue;

    Election(Recipes recipes, String name) {
        this.recipes = recipes;
        this.name = name;
        this.queue = Queue.exclusive(name);
    }

    /// Runs a task whenever this process is the leader. The task's thread is interrupted when
    /// leadership is lost or the candidacy is closed, and the task must then return. When it
    /// returns, leadership passes to the next candidate.
    ///
    /// @param value published while this process is the leader, such as its address
    public Candidacy run(String value, Consumer<HeldLock> task) {
        return Candidacy.begin(this, value, task);
    }

    /// Waits indefinitely until this process is the leader. Close the result to resign.
    ///
    /// @param value published while this process is the leader, such as its address
    /// @throws io.balsa.client.CallFailure if the cluster is unavailable, or the thread is
    ///   interrupted
    public HeldLock campaign(String value) {
        return recipes.acquire(List.of(queue), value).await();
    }

    /// The non-blocking form of [#campaign]. Cancel the future to withdraw.
    public CompletableFuture<HeldLock> campaignAsync(String value) {
        return recipes.acquire(List.of(queue), value).result();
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
        var first =
                RangeQuery.of(KeyRange.startingWith(queue.ahead()))
                        .ascending(SortBy.CREATE_REVISION)
                        .limit(1);
        return BlockingCalls.read(recipes.keys().range(first)).first();
    }

    /// Calls a listener with the leader, now and after every change, until the result is closed.
    /// The result caches the keys of all candidates.
    public CachedPrefix observe(Consumer<Optional<KeyValue>> listener) {
        var candidates = recipes.cache(name + "/");
        candidates.onChange(now ->
                listener.accept(
                        now.keyValues().values().stream()
                                .min(comparingLong(KeyValue::createRevision))));
        return candidates;
    }
}

package io.balsa.client.recipes;

import static java.util.Comparator.comparingLong;

import com.google.protobuf.ByteString;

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

/// An election, which one candidate wins at a time. The next one leads when the leader resigns or
/// is gone.
public final class Election {
    private final Recipes recipes;
    private final String name;
    private final Queue queue;

    Election(Recipes recipes, String name) {
        this.recipes = recipes;
        this.name = name;
        this.queue = Queue.exclusive(name);
    }

    /// Runs a task whenever this process leads. The task's thread is interrupted when leadership is
    /// lost or the candidacy is closed, and the task must end then. When it returns, the next
    /// candidate leads.
    ///
    /// @param value what others read about the leader, such as its address
    public Candidacy run(String value, Consumer<HeldLock> task) {
        return Candidacy.begin(this, value, task);
    }

    /// Waits until this process leads, for as long as it takes. Closing the answer resigns.
    ///
    /// @param value what others read about the leader, such as its address
    /// @throws io.balsa.client.CallFailure if no member answers, or the thread was interrupted
    public HeldLock campaign(String value) {
        return recipes.acquire(List.of(queue), value).await();
    }

    /// The same without a thread that waits. Cancelling the future gives up.
    public CompletableFuture<HeldLock> campaignAsync(String value) {
        return recipes.acquire(List.of(queue), value).result();
    }

    /// Changes what others read about the leader.
    ///
    /// @return false if this process leads no longer
    public boolean proclaim(HeldLock leadership, String value) {
        var change = Operation.putKeepingLease(leadership.key(), ByteString.copyFromUtf8(value));
        return BlockingCalls.change(
                        recipes.keys()
                                .commit(Transaction.when(leadership.stillHeld()).then(change)))
                .succeeded();
    }

    /// The leader's key; empty if nobody leads. Its value is what the leader says about itself, and
    /// its create revision is the fencing token.
    public Optional<KeyValue> leader() {
        var first =
                RangeQuery.of(KeyRange.startingWith(queue.ahead()))
                        .ascending(SortBy.CREATE_REVISION)
                        .limit(1);
        return BlockingCalls.read(recipes.keys().range(first)).first();
    }

    /// Tells a listener who leads, now and whenever that changes, until the answer is closed. That
    /// has the keys of all candidates.
    public CachedPrefix observe(Consumer<Optional<KeyValue>> listener) {
        var candidates = recipes.cache(name + "/");
        candidates.onChange(now ->
                listener.accept(
                        now.keyValues().values().stream()
                                .min(comparingLong(KeyValue::createRevision))));
        return candidates;
    }
}

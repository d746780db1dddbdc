package io.balsa.client.recipes;

import static java.util.concurrent.TimeUnit.MILLISECONDS;

import io.balsa.client.Bytes;
import io.balsa.client.CallFailure;
import io.balsa.client.Condition;
import io.balsa.client.FailureReason;
import io.balsa.client.KeptLease;
import io.balsa.client.KeyChanges;
import io.balsa.client.KeyRange;
import io.balsa.client.KeyValue;
import io.balsa.client.KvResponse.Page;
import io.balsa.client.LeaseState;
import io.balsa.client.RangeQuery;
import io.balsa.client.WatchQuery;
import io.balsa.client.call.FailureCauses;
import io.balsa.client.call.Results;

import java.util.Optional;
import java.util.function.Consumer;

/// Watches a holder's own key for as long as its lease lasts. Renewals do not notice that the key
/// was deleted or overwritten, and notice a revocation only up to a third of the TTL later.
///
/// @param onLoss may run more than once
record KeyGuard(Recipes recipes, KeptLease lease, Bytes key, Consumer<Throwable> onLoss) {
    private static final long RETRY_NANOS = MILLISECONDS.toNanos(100);

    /// Whether a key that was read is still attached to this lease.
    static boolean isAttached(Optional<KeyValue> keyValue, KeptLease lease) {
        return keyValue.filter(found -> found.lease() == lease.id()).isPresent();
    }

    /// The same check, by the cluster.
    static Condition attachment(Bytes key, KeptLease lease) {
        return Condition.compare(
                KeyRange.of(key), Condition.Attribute.LEASE, Condition.Relation.EQUAL, lease.id());
    }

    static CallFailure gone(Bytes key) {
        return new CallFailure(
                FailureReason.NOT_FOUND,
                "key %s was deleted or overwritten, or its lease has ended".formatted(key),
                false);
    }

    /// @param revision one at which the key was attached to the lease
    void watchAfter(long revision) {
        var query = WatchQuery.of(KeyRange.of(key)).from(revision + 1);
        var watch = recipes.keys().watch(query, this::onChanges);
        Results.ignore(lease.end().whenComplete((nothing, loss) -> watch.close()));
        Results.ignore(
                watch.end()
                        .whenComplete((nothing, thrown) -> {
                            if (thrown != null) {
                                readLater();
                            }
                        }));
    }

    private void onChanges(KeyChanges changes) {
        for (var change : changes.changes()) {
            if (change.isDeletion() || change.current().lease() != lease.id()) {
                onLoss.accept(gone(key));
            }
        }
    }

    /// Whatever has ended the watch, such as a compaction or a restore, may have hidden a deletion.
    private void readLater() {
        if (lease.state() != LeaseState.LOST) {
            recipes.runtime().startAfter(RETRY_NANOS, this::read);
        }
    }

    private void read() {
        Results.ignore(
                recipes.keys()
                        .range(RangeQuery.of(KeyRange.of(key)))
                        .whenComplete((page, thrown) -> {
                            if (thrown == null) {
                                onRead(page);
                            } else if (FailureCauses.isTransient(thrown)) {
                                readLater();
                            } else {
                                onLoss.accept(FailureCauses.of(thrown));
                            }
                        }));
    }

    private void onRead(Page page) {
        if (isAttached(page.first(), lease)) {
            watchAfter(page.origin().revision());
        } else {
            onLoss.accept(gone(key));
        }
    }
}

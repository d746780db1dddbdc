package io.balsa.client;

import io.balsa.wire.etcd.RangeRequest;
import io.balsa.wire.etcd.RangeRequest.SortOrder;
import io.balsa.wire.etcd.RangeRequest.SortTarget;

/// Which keys to read, and how. Immutable: each method returns a modified copy.
public final class RangeQuery {
    private final RangeRequest request;
    private final Consistency consistency;

    private RangeQuery(RangeRequest request, Consistency consistency) {
        this.request = request;
        this.consistency = consistency;
    }

    /// What the response contains for each key.
    public enum Content {
        KEY_VALUES,
        /// Keys and metadata, without values. etcd 3.7 omits the leases too.
        KEYS,
        /// Only the number of keys.
        COUNT
    }

    /// The sort key of the response.
    public enum SortBy {
        KEY,
        VALUE,
        VERSION,
        CREATE_REVISION,
        MOD_REVISION
    }

    /// A linearizable read of all key-values in this range at the latest revision, in key order.
    public static RangeQuery of(KeyRange keys) {
        return new RangeQuery(
                RangeRequest.newBuilder()
                        .setKey(keys.first().toProto())
                        .setRangeEnd(keys.end().toProto())
                        .build(),
                Consistency.LINEARIZABLE);
    }

    private RangeQuery with(RangeRequest.Builder changed) {
        return new RangeQuery(changed.build(), consistency);
    }

    /// Returns at most this many keys; 0 for no limit.
    ///
    /// @throws IllegalArgumentException if it is negative
    public RangeQuery limit(int limit) {
        if (limit < 0) {
            throw new IllegalArgumentException(
                    "invalid limit %d: use 0 for no limit".formatted(limit));
        }
        return with(request.toBuilder().setLimit(limit));
    }

    /// Reads at this revision, which must not be compacted; 0 for the latest.
    ///
    /// @throws IllegalArgumentException if it is negative
    public RangeQuery at(long revision) {
        if (revision < 0) {
            throw new IllegalArgumentException(
                    "invalid revision %d: use 0 for the latest".formatted(revision));
        }
        return with(request.toBuilder().setRevision(revision));
    }

    public RangeQuery with(Content content) {
        return with(
                request.toBuilder()
                        .setKeysOnly(content == Content.KEYS)
                        .setCountOnly(content == Content.COUNT));
    }

    public RangeQuery with(Consistency consistency) {
        return new RangeQuery(request, consistency);
    }

    /// Sorts in ascending order.
    public RangeQuery ascending(SortBy by) {
        return sorted(by, SortOrder.ASCEND);
    }

    /// Sorts in descending order.
    public RangeQuery descending(SortBy by) {
        return sorted(by, SortOrder.DESCEND);
    }

    private RangeQuery sorted(SortBy by, SortOrder order) {
        var target =
                switch (by) {
                    case KEY -> SortTarget.KEY;
                    case VALUE -> SortTarget.VALUE;
                    case VERSION -> SortTarget.VERSION;
                    case CREATE_REVISION -> SortTarget.CREATE;
                    case MOD_REVISION -> SortTarget.MOD;
                };
        return with(request.toBuilder().setSortTarget(target).setSortOrder(order));
    }

    /// Filters by create revision. Both bounds are inclusive; 0 means unbounded.
    public RangeQuery createdBetween(long first, long last) {
        return with(request.toBuilder().setMinCreateRevision(first).setMaxCreateRevision(last));
    }

    /// Filters by mod revision. Both bounds are inclusive; 0 means unbounded.
    public RangeQuery modifiedBetween(long first, long last) {
        return with(request.toBuilder().setMinModRevision(first).setMaxModRevision(last));
    }

    public Consistency consistency() {
        return consistency;
    }

    RangeRequest toProto() {
        return request.toBuilder().setSerializable(consistency == Consistency.LOCAL).build();
    }
}

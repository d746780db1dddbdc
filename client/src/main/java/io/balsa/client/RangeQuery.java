package io.balsa.client;

import io.balsa.wire.etcd.RangeRequest;
import io.balsa.wire.etcd.RangeRequest.SortOrder;
import io.balsa.wire.etcd.RangeRequest.SortTarget;

/// Which keys to read, and how. Each method returns a copy with one more wish.
public final class RangeQuery {
    private final RangeRequest request;
    private final Consistency consistency;

    private RangeQuery(RangeRequest request, Consistency consistency) {
        this.request = request;
        this.consistency = consistency;
    }

    /// What the answer contains for each key.
    public enum Content {
        KEY_VALUES,
        /// Pairs without their values.
        KEYS,
        /// Only the number of keys.
        COUNT
    }

    /// What the answer is sorted by.
    public enum SortBy {
        KEY,
        VALUE,
        VERSION,
        CREATE_REVISION,
        MOD_REVISION
    }

    /// All pairs of this range as they are now, in the order of their keys, linearizable.
    public static RangeQuery of(KeyRange keys) {
        return new RangeQuery(
                RangeRequest.newBuilder().setKey(keys.first()).setRangeEnd(keys.end()).build(),
                Consistency.LINEARIZABLE);
    }

    private RangeQuery with(RangeRequest.Builder changed) {
        return new RangeQuery(changed.build(), consistency);
    }

    /// At most this many pairs; 0 for no limit.
    ///
    /// @throws IllegalArgumentException if it is negative
    public RangeQuery limit(int limit) {
        if (limit < 0) {
            throw new IllegalArgumentException("a limit of %d: 0 stands for none".formatted(limit));
        }
        return with(request.toBuilder().setLimit(limit));
    }

    /// The keys as they were at a revision that is not compacted; 0 for now.
    ///
    /// @throws IllegalArgumentException if it is negative
    public RangeQuery at(long revision) {
        if (revision < 0) {
            throw new IllegalArgumentException(
                    "a revision of %d: 0 stands for now".formatted(revision));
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

    /// The smallest first.
    public RangeQuery ascending(SortBy by) {
        return sorted(by, SortOrder.ASCEND);
    }

    /// The largest first.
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

    /// Only keys that were created from one revision to another, both included; 0 for no limit.
    public RangeQuery createdBetween(long first, long last) {
        return with(request.toBuilder().setMinCreateRevision(first).setMaxCreateRevision(last));
    }

    /// Only keys whose latest write was from one revision to another, both included; 0 for no
    /// limit.
    public RangeQuery modifiedBetween(long first, long last) {
        return with(request.toBuilder().setMinModRevision(first).setMaxModRevision(last));
    }

    public Consistency consistency() {
        return consistency;
    }

    RangeRequest onWire() {
        return request.toBuilder().setSerializable(consistency == Consistency.LOCAL).build();
    }
}

package io.balsa.kv.store.model;

/// Reads the keys in a range at one revision.
///
/// @param revision the revision to read; 0 or less means the latest. A compacted one fails with
///   [Problem#COMPACTED], a future one with [Problem#FUTURE_REVISION].
/// @param filter excludes keys from the result, but not from its count
/// @param limit maximum number of keys to return; 0 or less means all. As in etcd, it applies
///   *before* sorting if the order is [Order#NONE] and there is no filter, and after sorting
///   otherwise.
/// @param projection which parts of each key-value to return
public record RangeQuery(
        KeyRange keys,
        long revision,
        RevisionFilter filter,
        Sort sort,
        long limit,
        Projection projection)
        implements Operation {

    /// All key-values in `keys`, in key order.
    public static RangeQuery of(KeyRange keys) {
        return new RangeQuery(keys, 0, RevisionFilter.NONE, Sort.NONE, 0, Projection.KEY_VALUES);
    }

    public RangeQuery at(long revision) {
        return new RangeQuery(keys, revision, filter, sort, limit, projection);
    }

    public RangeQuery filtered(RevisionFilter filter) {
        return new RangeQuery(keys, revision, filter, sort, limit, projection);
    }

    public RangeQuery sorted(SortBy by, Order order) {
        return new RangeQuery(keys, revision, filter, new Sort(by, order), limit, projection);
    }

    public RangeQuery limited(long limit) {
        return new RangeQuery(keys, revision, filter, sort, limit, projection);
    }

    public RangeQuery projected(Projection projection) {
        return new RangeQuery(keys, revision, filter, sort, limit, projection);
    }

    @Override
    public boolean isReadOnly() {
        return true;
    }

    /// Which parts of each key-value to return.
    public enum Projection {
        KEY_VALUES,
        /// Keys and metadata, with empty values.
        KEYS,
        /// Only the count; `limit` is ignored.
        COUNT
    }

    /// The sort target. Ties are broken by key.
    public enum SortBy {
        KEY,
        VERSION,
        CREATE_REVISION,
        MOD_REVISION,
        VALUE
    }

    /// The sort direction.
    public enum Order {
        /// Key order when sorting by key; otherwise the same as [#ASCENDING].
        NONE,
        ASCENDING,
        DESCENDING
    }

    public record Sort(SortBy by, Order order) {
        public static final Sort NONE = new Sort(SortBy.KEY, Order.NONE);
    }

    /// Filters keys by their mod and create revisions.
    public record RevisionFilter(Span mod, Span create) {
        public static final RevisionFilter NONE = new RevisionFilter(Span.ANY, Span.ANY);

        public boolean passes(KeyValue keyValue) {
            return mod.contains(keyValue.modRevision())
                    && create.contains(keyValue.createRevision());
        }
    }

    /// Revisions from `min` to `max` inclusive; 0 leaves that end open.
    public record Span(long min, long max) {
        public static final Span ANY = new Span(0, 0);

        boolean contains(long revision) {
            return (min == 0 || revision >= min) && (max == 0 || revision <= max);
        }
    }
}

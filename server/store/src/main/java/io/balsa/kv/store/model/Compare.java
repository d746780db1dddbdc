package io.balsa.kv.store.model;

/// A condition on one key, or on every key in a range. For a missing key, all numeric attributes
/// are 0.
public sealed interface Compare {
    KeyRange keys();

    /// Whether it may read a value that is larger than the request. A compare for equality reads
    /// only one of its operand's size.
    default boolean ordersValues() {
        return this instanceof OfValue(_, var relation, _)
                && (relation == Relation.LESS || relation == Relation.GREATER);
    }

    /// True if the key's `attribute` has this `relation` to `operand`.
    record OfNumber(KeyRange keys, Attribute attribute, Relation relation, long operand)
            implements Compare {}

    /// True if the key's value has this `relation` to `operand`, in the order of [Bytes]. Never
    /// true for a missing key, not even with [Relation#NOT_EQUAL].
    record OfValue(KeyRange keys, Relation relation, Bytes operand) implements Compare {}

    /// True if the key does not exist.
    static Compare absent(Bytes key) {
        return new OfNumber(KeyRange.of(key), Attribute.VERSION, Relation.EQUAL, 0);
    }

    /// True if the key was last written at `modRevision`.
    static Compare unchangedSince(Bytes key, long modRevision) {
        return new OfNumber(KeyRange.of(key), Attribute.MOD_REVISION, Relation.EQUAL, modRevision);
    }

    /// True if the key's value is `value`.
    static Compare valueIs(Bytes key, Bytes value) {
        return new OfValue(KeyRange.of(key), Relation.EQUAL, value);
    }

    /// The numeric attributes of a key.
    enum Attribute {
        VERSION,
        CREATE_REVISION,
        MOD_REVISION,
        /// The key's lease, 0 for none.
        LEASE
    }

    /// How the actual value must compare with the operand.
    enum Relation {
        EQUAL,
        GREATER,
        LESS,
        NOT_EQUAL;

        /// Whether the relation holds for the result of `compare(actual, operand)`.
        public boolean holds(int comparison) {
            return switch (this) {
                case EQUAL -> comparison == 0;
                case GREATER -> comparison > 0;
                case LESS -> comparison < 0;
                case NOT_EQUAL -> comparison != 0;
            };
        }
    }
}

package io.balsa.client;

import io.balsa.wire.etcd.Compare;
import io.balsa.wire.etcd.Compare.CompareResult;
import io.balsa.wire.etcd.Compare.CompareTarget;

import java.util.List;
import java.util.stream.Collectors;

/// A guard of a [Transaction], on a key or on all keys in a range; etcd's `Compare`. Immutable.
public final class Condition {
    private final List<Compare> compares;

    private Condition(Compare compare) {
        this(List.of(compare));
    }

    private Condition(List<Compare> compares) {
        this.compares = compares;
    }

    /// All of these conditions hold.
    public static Condition all(List<Condition> conditions) {
        return new Condition(conditions.stream().flatMap(each -> each.compares.stream()).toList());
    }

    /// The numeric attribute of a key to compare. All are 0 for a key that does not exist.
    public enum Attribute {
        VERSION,
        CREATE_REVISION,
        MOD_REVISION,
        LEASE
    }

    /// The comparison operator. The key is its left operand.
    public enum Relation {
        EQUAL,
        NOT_EQUAL,
        GREATER,
        LESS;

        private CompareResult toProto() {
            return CompareResult.valueOf(name());
        }
    }

    /// The key exists.
    public static Condition exists(String key) {
        return compare(KeyRange.of(key), Attribute.VERSION, Relation.GREATER, 0);
    }

    /// The key does not exist.
    public static Condition absent(String key) {
        return absent(Bytes.of(key));
    }

    /// The key does not exist.
    public static Condition absent(Bytes key) {
        return compare(KeyRange.of(key), Attribute.VERSION, Relation.EQUAL, 0);
    }

    /// The key has this value.
    public static Condition value(String key, String value) {
        return value(Bytes.of(key), Bytes.of(value));
    }

    /// The key has this value.
    public static Condition value(Bytes key, Bytes value) {
        return compareValue(KeyRange.of(key), Relation.EQUAL, value);
    }

    /// The key has not been modified or deleted since it was read.
    public static Condition unchanged(KeyValue read) {
        return unchangedSince(read.key(), read.modRevision());
    }

    /// The key was last modified at this revision; 0 if it must not exist.
    public static Condition unchangedSince(Bytes key, long modRevision) {
        return compare(KeyRange.of(key), Attribute.MOD_REVISION, Relation.EQUAL, modRevision);
    }

    /// Compares an attribute of each key in the range with a number.
    public static Condition compare(
            KeyRange keys, Attribute attribute, Relation relation, long number) {
        var compare = begin(keys, relation);
        switch (attribute) {
            case VERSION -> compare.setTarget(CompareTarget.VERSION).setVersion(number);
            case CREATE_REVISION ->
                    compare.setTarget(CompareTarget.CREATE).setCreateRevision(number);
            case MOD_REVISION -> compare.setTarget(CompareTarget.MOD).setModRevision(number);
            case LEASE -> compare.setTarget(CompareTarget.LEASE).setLease(number);
        }
        return new Condition(compare.build());
    }

    /// Compares the value of each key in the range with a given value. Always false for a key that
    /// does not exist.
    public static Condition compareValue(KeyRange keys, Relation relation, Bytes value) {
        return new Condition(
                begin(keys, relation)
                        .setTarget(CompareTarget.VALUE)
                        .setValue(value.toProto())
                        .build());
    }

    private static Compare.Builder begin(KeyRange keys, Relation relation) {
        return Compare.newBuilder()
                .setKey(keys.first().toProto())
                .setRangeEnd(keys.end().toProto())
                .setResult(relation.toProto());
    }

    List<Compare> toProto() {
        return compares;
    }

    @Override
    public String toString() {
        return compares.stream().map(Compare::toString).collect(Collectors.joining());
    }
}

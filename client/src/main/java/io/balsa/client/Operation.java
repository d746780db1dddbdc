package io.balsa.client;

import io.balsa.wire.etcd.DeleteRangeRequest;
import io.balsa.wire.etcd.PutRequest;
import io.balsa.wire.etcd.RequestOp;

/// An operation in a [Transaction]. Immutable.
///
/// Puts and deletes do not return previous key-values. To get them, add a [#get] or [#range] before
/// the write.
public final class Operation {
    private final RequestOp request;

    private Operation(RequestOp.Builder request) {
        this.request = request.build();
    }

    /// Writes a key without a lease.
    public static Operation put(String key, String value) {
        return put(Bytes.of(key), Bytes.of(value), 0);
    }

    /// Writes a key and attaches it to a lease.
    ///
    /// @param lease the lease id; 0 for none
    public static Operation put(Bytes key, Bytes value, long lease) {
        var put =
                PutRequest.newBuilder()
                        .setKey(key.toProto())
                        .setValue(value.toProto())
                        .setLease(lease);
        return new Operation(RequestOp.newBuilder().setRequestPut(put));
    }

    /// Updates an existing key and keeps its lease.
    public static Operation putKeepingLease(Bytes key, Bytes value) {
        var put =
                PutRequest.newBuilder()
                        .setKey(key.toProto())
                        .setValue(value.toProto())
                        .setIgnoreLease(true);
        return new Operation(RequestOp.newBuilder().setRequestPut(put));
    }

    /// Deletes a key.
    public static Operation delete(String key) {
        return delete(KeyRange.of(key));
    }

    /// Deletes all keys in a range.
    public static Operation delete(KeyRange keys) {
        var delete =
                DeleteRangeRequest.newBuilder()
                        .setKey(keys.first().toProto())
                        .setRangeEnd(keys.end().toProto());
        return new Operation(RequestOp.newBuilder().setRequestDeleteRange(delete));
    }

    /// Reads a key.
    public static Operation get(String key) {
        return range(RangeQuery.of(KeyRange.of(key)));
    }

    /// Reads a range.
    public static Operation range(RangeQuery query) {
        return new Operation(RequestOp.newBuilder().setRequestRange(query.toProto()));
    }

    /// Executes a nested transaction.
    public static Operation transaction(Transaction inner) {
        return new Operation(RequestOp.newBuilder().setRequestTxn(inner.toProto()));
    }

    RequestOp toProto() {
        return request;
    }

    @Override
    public String toString() {
        return request.toString();
    }
}

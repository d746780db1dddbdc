package io.balsa.simulator.workload.keys;

import com.google.protobuf.ByteString;

import io.balsa.simulator.workload.WorkloadContext;
import io.balsa.wire.etcd.Compare;
import io.balsa.wire.etcd.Compare.CompareResult;
import io.balsa.wire.etcd.Compare.CompareTarget;
import io.balsa.wire.etcd.DeleteRangeRequest;
import io.balsa.wire.etcd.PutRequest;
import io.balsa.wire.etcd.RangeRequest;
import io.balsa.wire.etcd.RequestOp;
import io.balsa.wire.etcd.TxnRequest;

/// Draws requests for a few keys. Every put has a value of its own.
final class RandomKvRequests {
    static final String PREFIX = "kv/";

    /// More than the first chunk of a streamed range holds.
    private static final int KEYS = 13;

    /// The keys that most requests use, so that they conflict.
    private static final int HOT_KEYS = 3;

    private final WorkloadContext context;
    private int puts;

    RandomKvRequests(WorkloadContext context) {
        this.context = context;
    }

    RequestOp write() {
        return switch (draw(10)) {
            case 0 -> delete(draw(HOT_KEYS), ByteString.EMPTY);
            case 1 -> delete(draw(HOT_KEYS), key(HOT_KEYS + draw(3)));
            case 2 -> putOfAll();
            case 3, 4, 5 -> conditionalWrite();
            default -> put();
        };
    }

    RequestOp put() {
        return put(draw(HOT_KEYS));
    }

    /// Any read, which may be serializable or of another revision than the latest.
    RequestOp read() {
        if (context.oneIn(6)) {
            return wrap(condition().addSuccess(get()).addSuccess(wrap(range())).addFailure(get()));
        }
        var read = context.oneIn(3) ? single() : range();
        return wrap(
                read.setSerializable(context.oneIn(3))
                        .setRevision(context.oneIn(3) ? recentRevision() : 0));
    }

    /// A linearizable read of one key.
    RequestOp get() {
        return wrap(single());
    }

    RequestOp serializableGet() {
        return wrap(single().setSerializable(true));
    }

    private RequestOp put(int key) {
        var value = ByteString.copyFromUtf8("v" + ++puts);
        var put =
                PutRequest.newBuilder()
                        .setKey(key(key))
                        .setValue(value)
                        .setPrevKv(context.oneIn(2));
        return RequestOp.newBuilder().setRequestPut(put).build();
    }

    private RequestOp delete(int key, ByteString end) {
        var delete =
                DeleteRangeRequest.newBuilder()
                        .setKey(key(key))
                        .setRangeEnd(end)
                        .setPrevKv(context.oneIn(2));
        return RequestOp.newBuilder().setRequestDeleteRange(delete).build();
    }

    private RequestOp putOfAll() {
        var txn = TxnRequest.newBuilder();
        for (var key = 0; key < KEYS; key++) {
            txn.addSuccess(put(key));
        }
        return wrap(txn);
    }

    private RequestOp conditionalWrite() {
        var one = draw(HOT_KEYS);
        var other = (one + 1) % HOT_KEYS;
        return wrap(
                condition()
                        .addSuccess(put(one))
                        .addSuccess(context.oneIn(2) ? put(other) : delete(other, ByteString.EMPTY))
                        .addSuccess(wrap(range()))
                        .addFailure(context.oneIn(2) ? put(other) : get()));
    }

    private TxnRequest.Builder condition() {
        var compare =
                Compare.newBuilder()
                        .setKey(key(draw(HOT_KEYS)))
                        .setResult(CompareResult.forNumber(draw(4)));
        switch (draw(3)) {
            case 0 -> compare.setTarget(CompareTarget.VERSION).setVersion(draw(3));
            case 1 -> compare.setTarget(CompareTarget.CREATE).setCreateRevision(0);
            default -> compare.setTarget(CompareTarget.MOD).setModRevision(recentRevision());
        }
        return TxnRequest.newBuilder().addCompare(compare);
    }

    private RangeRequest.Builder single() {
        return RangeRequest.newBuilder().setKey(key(draw(HOT_KEYS)));
    }

    private RangeRequest.Builder range() {
        return single().setRangeEnd(key(KEYS))
                .setLimit(context.oneIn(3) ? 1 + draw(KEYS) : 0)
                .setKeysOnly(context.oneIn(8))
                .setCountOnly(context.oneIn(8));
    }

    /// Occasionally the next one, which may exist by the time the request arrives.
    private long recentRevision() {
        return Math.max(1, context.ledger().revision() + 1 - draw(10));
    }

    private int draw(int bound) {
        return context.random().nextInt(bound);
    }

    private static ByteString key(int number) {
        return ByteString.copyFromUtf8(PREFIX + (char) ('a' + number));
    }

    private static RequestOp wrap(RangeRequest.Builder range) {
        return RequestOp.newBuilder().setRequestRange(range).build();
    }

    private static RequestOp wrap(TxnRequest.Builder txn) {
        return RequestOp.newBuilder().setRequestTxn(txn).build();
    }
}

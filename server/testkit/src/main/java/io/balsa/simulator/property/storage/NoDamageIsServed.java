package io.balsa.simulator.property.storage;

import io.balsa.kv.store.model.Bytes;
import io.balsa.simulator.cluster.SimulatedCluster;
import io.balsa.simulator.network.CallObserver;
import io.balsa.simulator.property.Property;
import io.balsa.wire.etcd.DeleteRangeResponse;
import io.balsa.wire.etcd.KeyValue;
import io.balsa.wire.etcd.PutResponse;
import io.balsa.wire.etcd.RangeResponse;
import io.balsa.wire.etcd.ResponseOp;
import io.balsa.wire.etcd.TxnResponse;
import io.balsa.wire.etcd.WatchResponse;

import java.util.stream.Stream;

/// Every value that a member sends is the one that was written, whatever its disk holds.
public record NoDamageIsServed(SimulatedCluster cluster) implements Property {
    /// Starts observing the calls of a cluster.
    public static NoDamageIsServed of(SimulatedCluster cluster) {
        var property = new NoDamageIsServed(cluster);
        cluster.clientNetwork()
                .observe(call ->
                        new CallObserver() {
                            @Override
                            public void onSent(Object response) {
                                keyValuesOf(response).forEach(each -> property.verify(call, each));
                            }
                        });
        return property;
    }

    private static Stream<KeyValue> keyValuesOf(Object response) {
        return switch (response) {
            case RangeResponse range -> range.getKvsList().stream();
            case PutResponse put -> Stream.of(put.getPrevKv());
            case DeleteRangeResponse delete -> delete.getPrevKvsList().stream();
            case TxnResponse txn ->
                    txn.getResponsesList().stream().flatMap(NoDamageIsServed::keyValuesOf);
            case ResponseOp result ->
                    Stream.of(
                                    result.getResponseRange(),
                                    result.getResponsePut(),
                                    result.getResponseDeleteRange(),
                                    result.getResponseTxn())
                            .flatMap(NoDamageIsServed::keyValuesOf);
            case WatchResponse watch ->
                    watch.getEventsList().stream()
                            .flatMap(event -> Stream.of(event.getKv(), event.getPrevKv()));
            default -> Stream.empty();
        };
    }

    private void verify(CallObserver.Start call, KeyValue sent) {
        if (sent.getValue().isEmpty()) {
            return;
        }
        var key = Bytes.owning(sent.getKey().toByteArray());
        var value = Bytes.owning(sent.getValue().toByteArray());
        var revision = sent.getModRevision();
        var wasWritten =
                revision <= cluster.ledger().revision()
                        && cluster.ledger().changesAt(revision).stream()
                                .filter(change -> change.key().equals(key))
                                .anyMatch(change -> change.keyValue().value().equals(value));
        if (!wasWritten) {
            cluster.world()
                    .fail(
                            getClass(),
                            "%s at %s returns a value of %s that revision %d did not write: %s"
                                    .formatted(
                                            call.method(), call.address(), key, revision, value));
        }
    }
}

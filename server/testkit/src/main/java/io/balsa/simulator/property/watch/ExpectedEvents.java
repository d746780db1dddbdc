package io.balsa.simulator.property.watch;

import com.google.protobuf.ByteString;

import io.balsa.kv.store.model.Bytes;
import io.balsa.kv.store.model.KeyRange;
import io.balsa.kv.store.model.RevisionChanges.KeyChange;
import io.balsa.simulator.cluster.Ledger;
import io.balsa.wire.etcd.Event;
import io.balsa.wire.etcd.Event.EventType;
import io.balsa.wire.etcd.KeyValue;
import io.balsa.wire.etcd.WatchCreateRequest;
import io.balsa.wire.etcd.WatchCreateRequest.FilterType;

import java.util.List;
import java.util.stream.LongStream;

/// The events that a watch must show, according to the ledger.
public record ExpectedEvents(Ledger ledger, WatchCreateRequest request) {
    /// The events of the revisions from `first` to `last`, as far as the cluster has come.
    public List<Event> between(long first, long last) {
        var key = request.getKey().isEmpty() ? new byte[1] : request.getKey().toByteArray();
        var keys =
                new KeyRange(Bytes.owning(key), Bytes.owning(request.getRangeEnd().toByteArray()));
        return LongStream.rangeClosed(first, Math.min(last, ledger.revision()))
                .mapToObj(ledger::changesAt)
                .flatMap(List::stream)
                .filter(change -> keys.contains(change.key()) && !isFiltered(change))
                .map(this::event)
                .toList();
    }

    private boolean isFiltered(KeyChange change) {
        return request.getFiltersList()
                .contains(change.isDelete() ? FilterType.NODELETE : FilterType.NOPUT);
    }

    private Event event(KeyChange change) {
        var event =
                Event.newBuilder()
                        .setType(change.isDelete() ? EventType.DELETE : EventType.PUT)
                        .setKv(onTheWire(change.keyValue()));
        var previous = change.previous();
        if (request.getPrevKv() && previous != null) {
            event.setPrevKv(onTheWire(previous));
        }
        return event.build();
    }

    private static KeyValue onTheWire(io.balsa.kv.store.model.KeyValue stored) {
        return KeyValue.newBuilder()
                .setKey(ByteString.copyFrom(stored.key().array()))
                .setValue(ByteString.copyFrom(stored.value().array()))
                .setCreateRevision(stored.createRevision())
                .setModRevision(stored.modRevision())
                .setVersion(stored.version())
                .setLease(stored.lease())
                .build();
    }
}

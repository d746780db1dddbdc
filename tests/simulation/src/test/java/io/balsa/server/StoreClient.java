package io.balsa.server;

import static com.google.protobuf.ByteString.copyFromUtf8;

import com.google.protobuf.ByteString;

import io.balsa.simulator.cluster.SimulatedServer;
import io.balsa.wire.etcd.CompactionRequest;
import io.balsa.wire.etcd.DeleteRangeRequest;
import io.balsa.wire.etcd.KVGrpc;
import io.balsa.wire.etcd.KVGrpc.KVBlockingStub;
import io.balsa.wire.etcd.PutRequest;
import io.balsa.wire.etcd.RangeRequest;
import io.balsa.wire.etcd.TxnRequest;

/// Short forms of the KV API's calls, for tests that fill and empty a store.
public final class StoreClient {
    private final KVBlockingStub kv;

    public StoreClient(VirtualMembers members, SimulatedServer server) {
        kv = KVGrpc.newBlockingStub(members.channel(server));
    }

    /// Returns the revision.
    public long put(String key, String value) {
        var put = PutRequest.newBuilder().setKey(copyFromUtf8(key)).setValue(copyFromUtf8(value));
        return kv.put(put.build()).getHeader().getRevision();
    }

    /// Puts this many keys in one transaction.
    public void putAtOnce(int keys) {
        var all = TxnRequest.newBuilder();
        for (var key = 0; key < keys; key++) {
            all.addSuccessBuilder().getRequestPutBuilder().setKey(copyFromUtf8("key " + key));
        }
        var _ = kv.txn(all.build());
    }

    /// The value of a key that must exist.
    ///
    /// @param revision 0 for the latest
    public String get(String key, long revision) {
        var range = RangeRequest.newBuilder().setKey(copyFromUtf8(key)).setRevision(revision);
        return kv.range(range.build()).getKvs(0).getValue().toStringUtf8();
    }

    /// Returns the revision.
    public long deleteAll() {
        var zero = ByteString.copyFrom(new byte[1]);
        var all = DeleteRangeRequest.newBuilder().setKey(zero).setRangeEnd(zero);
        return kv.deleteRange(all.build()).getHeader().getRevision();
    }

    public void compact(long revision) {
        var _ = kv.compact(CompactionRequest.newBuilder().setRevision(revision).build());
    }
}

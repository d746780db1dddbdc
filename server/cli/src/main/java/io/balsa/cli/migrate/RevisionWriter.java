package io.balsa.cli.migrate;

import com.google.protobuf.ByteString;

import io.balsa.cli.terminal.CommandLineFailure;
import io.balsa.wire.etcd.Compare;
import io.balsa.wire.etcd.Compare.CompareResult;
import io.balsa.wire.etcd.Compare.CompareTarget;
import io.balsa.wire.etcd.DeleteRangeRequest;
import io.balsa.wire.etcd.Event;
import io.balsa.wire.etcd.Event.EventType;
import io.balsa.wire.etcd.KVGrpc;
import io.balsa.wire.etcd.LeaseGrpc;
import io.balsa.wire.etcd.LeaseRevokeRequest;
import io.balsa.wire.etcd.LeaseTimeToLiveRequest;
import io.balsa.wire.etcd.PutRequest;
import io.balsa.wire.etcd.RangeRequest;
import io.balsa.wire.etcd.RangeResponse;
import io.balsa.wire.etcd.RequestOp;
import io.balsa.wire.etcd.TxnRequest;

import java.util.Comparator;
import java.util.HashSet;
import java.util.List;

/// Writes each etcd revision to the new cluster as one revision with the same number. Every request
/// is idempotent.
final class RevisionWriter {
    /// The default limit for operations in a transaction.
    private static final int OPERATIONS_MAX = 128;

    private static final Comparator<ByteString> ORDER =
            ByteString.unsignedLexicographicalComparator();

    private final EtcdConnection target;

    RevisionWriter(EtcdConnection target) {
        this.target = target;
    }

    /// Writes the changes of a revision.
    ///
    /// @throws CommandLineFailure if it got a different revision number, because another client is
    ///   writing
    void write(List<Event> changes) {
        var wanted = changes.getFirst().getKv().getModRevision();
        var got = changes.size() <= OPERATIONS_MAX ? inTransaction(changes) : many(changes);
        if (got != wanted) {
            throw CommandLineFailure.failed(
                    ("revision %d of etcd became revision %d: another client has written"
                                    + " to the new cluster. Start over from a new snapshot, and"
                                    + " keep clients away until the migration is complete")
                            .formatted(wanted, got));
        }
    }

    private long inTransaction(List<Event> changes) {
        var request = TxnRequest.newBuilder().addCompare(isNew(changes.getFirst()));
        changes.forEach(change -> request.addSuccess(operation(change)));
        return target.call(KVGrpc::newBlockingStub, keys -> keys.txn(request.build()))
                .getHeader()
                .getRevision();
    }

    /// Holds if the change has not been written yet.
    private static Compare isNew(Event change) {
        var compare = Compare.newBuilder().setKey(change.getKv().getKey());
        return change.getType() == EventType.DELETE
                ? compare.setTarget(CompareTarget.VERSION)
                        .setResult(CompareResult.GREATER)
                        .setVersion(0)
                        .build()
                : compare.setTarget(CompareTarget.MOD)
                        .setResult(CompareResult.LESS)
                        .setModRevision(change.getKv().getModRevision())
                        .build();
    }

    private static RequestOp operation(Event change) {
        var keyValue = change.getKv();
        return change.getType() == EventType.DELETE
                ? RequestOp.newBuilder()
                        .setRequestDeleteRange(
                                DeleteRangeRequest.newBuilder().setKey(keyValue.getKey()))
                        .build()
                : RequestOp.newBuilder()
                        .setRequestPut(
                                PutRequest.newBuilder()
                                        .setKey(keyValue.getKey())
                                        .setValue(keyValue.getValue())
                                        .setLease(keyValue.getLease()))
                        .build();
    }

    /// Revisions this large are usually deletions: of a range, or of the keys of a lease.
    private long many(List<Event> changes) {
        if (changes.stream().allMatch(change -> change.getType() == EventType.DELETE)) {
            var keys =
                    changes.stream().map(change -> change.getKv().getKey()).sorted(ORDER).toList();
            var first = keys.getFirst();
            var end = EtcdKeys.after(keys.getLast());
            var range = RangeRequest.newBuilder().setKey(first).setRangeEnd(end);
            var found = read(range.setCountOnly(true).build()).getCount();
            if (found == keys.size() || found == 0) {
                var deletion = DeleteRangeRequest.newBuilder().setKey(first).setRangeEnd(end);
                return target.call(
                                KVGrpc::newBlockingStub, all -> all.deleteRange(deletion.build()))
                        .getHeader()
                        .getRevision();
            }
            var keyValue = read(RangeRequest.newBuilder().setKey(first).build());
            var lease = keyValue.getKvsCount() == 0 ? 0 : keyValue.getKvs(0).getLease();
            if (lease != 0 && new HashSet<>(keysOf(lease)).equals(new HashSet<>(keys))) {
                return revoke(lease);
            }
        }
        return inTransaction(changes);
    }

    private RangeResponse read(RangeRequest request) {
        return target.call(KVGrpc::newBlockingStub, keys -> keys.range(request));
    }

    private List<ByteString> keysOf(long lease) {
        var request = LeaseTimeToLiveRequest.newBuilder().setID(lease).setKeys(true).build();
        return target.call(LeaseGrpc::newBlockingStub, leases -> leases.leaseTimeToLive(request))
                .getKeysList();
    }

    private long revoke(long lease) {
        var request = LeaseRevokeRequest.newBuilder().setID(lease).build();
        return target.call(LeaseGrpc::newBlockingStub, leases -> leases.leaseRevoke(request))
                .getHeader()
                .getRevision();
    }
}

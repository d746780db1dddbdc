package io.balsa.server.api.etcd;

import io.balsa.kv.store.KvStore;
import io.balsa.raft.Consistency;
import io.balsa.raft.model.MemberId;
import io.balsa.server.kernel.request.CallerContext;
import io.balsa.server.kernel.store.ReplicatedStore;
import io.balsa.server.kernel.store.StoreResult;
import io.balsa.wire.etcd.ResponseHeader;

import java.util.concurrent.CompletableFuture;

/// Creates the header of every response.
///
/// @param cluster the cluster id
/// @param member this member's id
public record ResponseHeaders(long cluster, MemberId member) {
    /// The header of a response of the store.
    ResponseHeader of(StoreResult reply) {
        return of(reply.term(), reply.result().revision());
    }

    ResponseHeader of(long term, long revision) {
        return ResponseHeader.newBuilder()
                .setClusterId(cluster)
                .setMemberId(member.value())
                .setRevision(revision)
                .setRaftTerm(term)
                .build();
    }

    /// The header of a response that does not depend on the store: it has this member's revision.
    CompletableFuture<ResponseHeader> latest(ReplicatedStore store, CallerContext caller) {
        return store.query(caller, (_, _) -> null, KvStore::revision, Consistency.LOCAL)
                .thenApply(revision -> of(store.state().term(), revision));
    }

    /// The header of a response without a revision.
    ResponseHeader of(long term) {
        return of(term, 0);
    }
}

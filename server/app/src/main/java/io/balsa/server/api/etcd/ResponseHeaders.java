package io.balsa.server.api.etcd;

import io.balsa.raft.core.MemberId;
import io.balsa.server.service.store.StoreResult;
import io.balsa.wire.etcd.ResponseHeader;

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

    /// The header of a response without a revision.
    ResponseHeader of(long term) {
        return of(term, 0);
    }
}

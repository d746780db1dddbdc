package io.balsa.client;

import io.balsa.wire.etcd.DeleteRangeResponse;
import io.balsa.wire.etcd.PutResponse;
import io.balsa.wire.etcd.RangeResponse;
import io.balsa.wire.etcd.ResponseHeader;
import io.balsa.wire.etcd.ResponseOp;
import io.balsa.wire.etcd.TxnResponse;

import java.util.List;
import java.util.Optional;

/// The responses to key-value requests.
public sealed interface KvResponse {
    /// The response header.
    Origin origin();

    /// The response header: which member responded, and at which revision.
    ///
    /// @param member the id of the member that responded
    /// @param term the Raft term in which the request was served
    /// @param revision the store's revision; each change has its own
    record Origin(long member, long term, long revision) {
        static Origin of(ResponseHeader header) {
            return new Origin(header.getMemberId(), header.getRaftTerm(), header.getRevision());
        }
    }

    /// The response to a put.
    record Put(Origin origin) implements KvResponse {}

    /// The response to [AsyncKeys#getAndPut].
    ///
    /// @param previous the key-value that was overwritten; empty if the key did not exist
    record PutWithPrevious(Origin origin, Optional<KeyValue> previous) implements KvResponse {
        static PutWithPrevious of(PutResponse response) {
            return new PutWithPrevious(
                    Origin.of(response.getHeader()),
                    response.hasPrevKv()
                            ? Optional.of(KeyValue.of(response.getPrevKv()))
                            : Optional.empty());
        }
    }

    /// The response to a delete.
    ///
    /// @param count the number of deleted keys
    record Deleted(Origin origin, long count) implements KvResponse {
        static Deleted of(DeleteRangeResponse response, Origin origin) {
            return new Deleted(origin, response.getDeleted());
        }
    }

    /// The response to a range query.
    ///
    /// @param keyValues in key order, or sorted as the query specifies
    /// @param more whether the limit truncated the result
    /// @param count the number of keys in the range, regardless of the limit
    record Page(Origin origin, List<KeyValue> keyValues, boolean more, long count)
            implements KvResponse {
        static Page of(RangeResponse response, Origin origin) {
            return new Page(
                    origin,
                    response.getKvsList().stream().map(KeyValue::of).toList(),
                    response.getMore(),
                    response.getCount());
        }

        /// The first key-value; empty if there is none.
        public Optional<KeyValue> first() {
            return keyValues.stream().findFirst();
        }
    }

    /// The response to a transaction.
    ///
    /// @param succeeded whether all conditions held
    /// @param results one for each executed operation, in order
    record Committed(Origin origin, boolean succeeded, List<KvResponse> results)
            implements KvResponse {
        static Committed of(TxnResponse response, Origin origin) {
            return new Committed(
                    origin,
                    response.getSucceeded(),
                    response.getResponsesList().stream().map(step -> step(step, origin)).toList());
        }

        private static KvResponse step(ResponseOp response, Origin origin) {
            return switch (response.getResponseCase()) {
                case RESPONSE_PUT -> new Put(origin);
                case RESPONSE_DELETE_RANGE -> Deleted.of(response.getResponseDeleteRange(), origin);
                case RESPONSE_TXN -> Committed.of(response.getResponseTxn(), origin);
                case RESPONSE_RANGE, RESPONSE_NOT_SET ->
                        Page.of(response.getResponseRange(), origin);
            };
        }

        /// The result of the read operation at this index.
        ///
        /// @throws ClassCastException if that operation was not a get or range
        public Page page(int step) {
            return (Page) results.get(step);
        }
    }

    /// The response to a compaction.
    record Compacted(Origin origin) implements KvResponse {}

    /// The response to a history request.
    ///
    /// @param changes the key-value after each change, newest first; a deletion has version 0
    /// @param more whether there are earlier changes that can still be read
    record History(Origin origin, List<KeyValue> changes, boolean more) implements KvResponse {}
}

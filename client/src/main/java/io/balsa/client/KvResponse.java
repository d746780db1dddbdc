package io.balsa.client;

import io.balsa.wire.etcd.DeleteRangeResponse;
import io.balsa.wire.etcd.PutResponse;
import io.balsa.wire.etcd.RangeResponse;
import io.balsa.wire.etcd.ResponseHeader;
import io.balsa.wire.etcd.ResponseOp;
import io.balsa.wire.etcd.TxnResponse;

import java.util.List;
import java.util.Optional;

/// The store's answer to each kind of request.
public sealed interface KvResponse {
    /// Which member answered, and at which revision.
    Origin origin();

    /// Which member answered, and at which revision.
    ///
    /// @param member the member that answered
    /// @param term the term in which it was decided
    /// @param revision the store's revision; each change has its own
    record Origin(long member, long term, long revision) {
        static Origin of(ResponseHeader header) {
            return new Origin(header.getMemberId(), header.getRaftTerm(), header.getRevision());
        }
    }

    /// The answer to a put.
    ///
    /// @param previous the pair that was overwritten
    record Put(Origin origin, Optional<KeyValue> previous) implements KvResponse {
        static Put of(PutResponse answer, Origin origin) {
            return new Put(
                    origin,
                    answer.hasPrevKv()
                            ? Optional.of(KeyValue.of(answer.getPrevKv()))
                            : Optional.empty());
        }
    }

    /// The answer to a delete.
    ///
    /// @param count the number of deleted keys
    record Deleted(Origin origin, long count) implements KvResponse {
        static Deleted of(DeleteRangeResponse answer, Origin origin) {
            return new Deleted(origin, answer.getDeleted());
        }
    }

    /// The answer to a range query.
    ///
    /// @param keyValues in the order of their keys, or as the query says
    /// @param more are there more pairs than the limit allowed?
    /// @param count all keys in the range, whatever the limit
    record Page(Origin origin, List<KeyValue> keyValues, boolean more, long count)
            implements KvResponse {
        static Page of(RangeResponse answer, Origin origin) {
            return new Page(
                    origin,
                    answer.getKvsList().stream().map(KeyValue::of).toList(),
                    answer.getMore(),
                    answer.getCount());
        }

        /// The first pair; empty if there is none.
        public Optional<KeyValue> first() {
            return keyValues.stream().findFirst();
        }
    }

    /// The answer to a transaction.
    ///
    /// @param succeeded were the conditions true?
    /// @param results one for each step that was carried out, in order
    record Committed(Origin origin, boolean succeeded, List<KvResponse> results)
            implements KvResponse {
        static Committed of(TxnResponse answer, Origin origin) {
            return new Committed(
                    origin,
                    answer.getSucceeded(),
                    answer.getResponsesList().stream().map(step -> step(step, origin)).toList());
        }

        private static KvResponse step(ResponseOp answer, Origin origin) {
            return switch (answer.getResponseCase()) {
                case RESPONSE_PUT -> Put.of(answer.getResponsePut(), origin);
                case RESPONSE_DELETE_RANGE -> Deleted.of(answer.getResponseDeleteRange(), origin);
                case RESPONSE_TXN -> Committed.of(answer.getResponseTxn(), origin);
                case RESPONSE_RANGE, RESPONSE_NOT_SET -> Page.of(answer.getResponseRange(), origin);
            };
        }

        /// What the step at this place has read.
        ///
        /// @throws ClassCastException if that step was no get or range
        public Page page(int step) {
            return (Page) results.get(step);
        }
    }

    /// The answer to a compaction.
    record Compacted(Origin origin) implements KvResponse {}

    /// The answer to a request for the history of a key.
    ///
    /// @param changes the key after each change, the latest first; a deletion has version 0
    /// @param more whether there are earlier changes that can still be read
    record History(Origin origin, List<KeyValue> changes, boolean more) implements KvResponse {}
}

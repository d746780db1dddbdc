package io.balsa.server.api.admin;

import static io.balsa.server.service.codec.ByteStrings.string;

import io.balsa.kv.store.model.KeyValue;
import io.balsa.kv.store.model.KvResult;
import io.balsa.kv.store.model.KvResult.DeleteResult;
import io.balsa.kv.store.model.KvResult.PutResult;
import io.balsa.kv.store.model.KvResult.RangeResult;
import io.balsa.server.net.large.LazyMessage;
import io.balsa.server.net.large.WireFields;
import io.balsa.wire.v1.ExecuteRequest.CommandCase;
import io.balsa.wire.v1.ExecuteResponse;
import io.balsa.wire.v1.GetResult;
import io.balsa.wire.v1.HistoryResult;
import io.balsa.wire.v1.OpenSessionResult;

import java.util.List;

/// Converts results of the store into messages.
final class KvResponses {
    private KvResponses() {}

    /// @param response has the fields that all responses have
    static ExecuteResponse of(
            ExecuteResponse.Builder response, CommandCase command, KvResult result) {
        switch (command) {
            case PUT -> response.setPut(put((PutResult) result));
            case DELETE -> response.setDelete(delete((DeleteResult) result));
            case GET -> response.setGet(get((RangeResult) result));
            case OPEN_SESSION -> response.setOpenSession(OpenSessionResult.getDefaultInstance());
            case HISTORY -> response.setHistory(history((RangeResult) result));
            case COMMAND_NOT_SET -> throw new IllegalArgumentException("rejected earlier");
        }
        return response.build();
    }

    /// The same for many key-values, which only a deletion and a history return.
    static LazyMessage large(ExecuteResponse.Builder response, KvResult result) {
        if (result instanceof DeleteResult(_, var deleted, var previous)) {
            var head = io.balsa.wire.v1.DeleteResult.newBuilder().setDeleted(deleted).build();
            var field = io.balsa.wire.v1.DeleteResult.PREVIOUS_FIELD_NUMBER;
            var delete = LazyMessage.of(head, field, previous, KvResponses::lazy);
            return LazyMessage.of(response.build(), ExecuteResponse.DELETE_FIELD_NUMBER, delete);
        }
        var changes = (RangeResult) result;
        var head = HistoryResult.newBuilder().setMore(changes.more()).build();
        var field = HistoryResult.CHANGES_FIELD_NUMBER;
        var history = LazyMessage.of(head, field, changes.keyValues(), KvResponses::lazy);
        return LazyMessage.of(response.build(), ExecuteResponse.HISTORY_FIELD_NUMBER, history);
    }

    private static LazyMessage lazy(KeyValue keyValue) {
        var field = io.balsa.wire.v1.KeyValue.VALUE_FIELD_NUMBER;
        var value = keyValue.valueSize();
        var size =
                keyValue(keyValue.withoutValue()).getSerializedSize()
                        + (value == 0 ? 0 : WireFields.size(field, value));
        return new LazyMessage.Leaf(size, () -> keyValue(keyValue));
    }

    private static io.balsa.wire.v1.PutResult put(PutResult result) {
        var builder = io.balsa.wire.v1.PutResult.newBuilder();
        var previous = result.previous();
        if (previous != null) {
            builder.setPrevious(keyValue(previous));
        }
        return builder.build();
    }

    private static io.balsa.wire.v1.DeleteResult delete(DeleteResult result) {
        return io.balsa.wire.v1.DeleteResult.newBuilder()
                .setDeleted(result.deleted())
                .addAllPrevious(keyValues(result.previous()))
                .build();
    }

    private static GetResult get(RangeResult result) {
        var builder = GetResult.newBuilder();
        result.keyValues().stream().findFirst().ifPresent(found -> builder.setKv(keyValue(found)));
        return builder.build();
    }

    private static HistoryResult history(RangeResult result) {
        return HistoryResult.newBuilder()
                .addAllChanges(keyValues(result.keyValues()))
                .setMore(result.more())
                .build();
    }

    private static List<io.balsa.wire.v1.KeyValue> keyValues(List<KeyValue> keyValues) {
        return keyValues.stream().map(KvResponses::keyValue).toList();
    }

    private static io.balsa.wire.v1.KeyValue keyValue(KeyValue keyValue) {
        return io.balsa.wire.v1.KeyValue.newBuilder()
                .setKey(string(keyValue.key()))
                .setValue(string(keyValue.value()))
                .setCreateRevision(keyValue.createRevision())
                .setModRevision(keyValue.modRevision())
                .setVersion(keyValue.version())
                .setLease(keyValue.lease())
                .build();
    }
}

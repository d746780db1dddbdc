package io.balsa.server.api.admin;

import static io.balsa.server.service.codec.ByteStrings.string;

import io.balsa.kv.store.model.KeyValue;
import io.balsa.kv.store.model.KvResult.DeleteResult;
import io.balsa.kv.store.model.KvResult.PutResult;
import io.balsa.kv.store.model.KvResult.RangeResult;
import io.balsa.server.service.store.StoreResult;
import io.balsa.wire.v1.ExecuteRequest.CommandCase;
import io.balsa.wire.v1.ExecuteResponse;
import io.balsa.wire.v1.GetResult;
import io.balsa.wire.v1.HistoryResult;
import io.balsa.wire.v1.OpenSessionResult;

import java.util.List;

/// Converts results of the store into messages.
final class KvResponses {
    private KvResponses() {}

    static ExecuteResponse.Builder of(CommandCase command, StoreResult builder) {
        var result = builder.result();
        var response =
                ExecuteResponse.newBuilder().setTerm(builder.term()).setRevision(result.revision());
        switch (command) {
            case PUT -> response.setPut(put((PutResult) result));
            case DELETE -> response.setDelete(delete((DeleteResult) result));
            case GET -> response.setGet(get((RangeResult) result));
            case OPEN_SESSION -> response.setOpenSession(OpenSessionResult.getDefaultInstance());
            case HISTORY -> response.setHistory(history((RangeResult) result));
            case COMMAND_NOT_SET -> throw new IllegalArgumentException("rejected earlier");
        }
        return response;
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

package io.balsa.scenarios.overload;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.util.stream.Collectors.joining;
import static java.util.stream.Collectors.toMap;

import com.google.protobuf.ByteString;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Descriptors.MethodDescriptor;
import com.google.protobuf.DynamicMessage;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Message;
import com.google.protobuf.UnknownFieldSet;
import com.google.protobuf.util.JsonFormat;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/// For any endpoint, requests that each push one dimension of a plausible request to its limit, or
/// beyond. Those of an RPC come from its schema, so a new field is covered without a change here.
///
/// Small values from `k` to `l` exist, and large ones from `l0` on. All that is written begins with
/// `x`.
final class ExtremeRequests {
    private static final int LARGE_BYTES = 1_400_000;
    private static final int FIELDS_MAX = 190_000;
    private static final AtomicLong UNIQUE = new AtomicLong();

    /// The requests of the endpoints that need more than an empty message. In Base64, `aw==` is
    /// `k`, `bA==` is `l`, `bDA=` is `l0`, `bQ==` is `m` and `eA==` is `x`.
    private static final Map<String, String> PLAUSIBLE =
            """
            etcdserverpb.KV/Range  {"key":"aw==","rangeEnd":"bA=="}  {"key":"bDA="}
            etcdserverpb.KV/RangeStream  {"key":"aw==","rangeEnd":"bA=="}  \
            {"key":"bA==","rangeEnd":"bQ=="}
            etcdserverpb.KV/Put  {"key":"eA==","prevKv":true}
            etcdserverpb.KV/DeleteRange  {"key":"eA==","prevKv":true}
            etcdserverpb.KV/Txn  {"compare":[{"key":"aw==","target":"VERSION","version":"0"}],\
            "failure":[{"requestPut":{"key":"eA=="}},\
            {"requestRange":{"key":"aw==","rangeEnd":"bA=="}},{"requestTxn":{}}]}
            etcdserverpb.Watch/Watch  {"createRequest":{"key":"aw==","rangeEnd":"bA==",\
            "startRevision":"1"}}
            etcdserverpb.Lease/LeaseGrant  {"TTL":"2"}
            etcdserverpb.Lease/LeaseKeepAlive  {"ID":"1"}
            etcdserverpb.Lease/LeaseTimeToLive  {"ID":"1","keys":true}
            etcdserverpb.Auth/Authenticate  {"name":"user","password":"wrong"}
            v3lockpb.Lock/Lock  {"name":"eA==","lease":"1"}  {"name":"eA=="}
            v3lockpb.Lock/Unlock  {"key":"eA=="}
            v3electionpb.Election/Campaign  {"name":"eA==","lease":"1"}  {"name":"eA=="}
            v3electionpb.Election/Proclaim  {"leader":{"key":"eA==","rev":"1"}}
            v3electionpb.Election/Resign  {"leader":{"key":"eA==","rev":"1"}}
            v3electionpb.Election/Leader  {"name":"eA=="}
            v3electionpb.Election/Observe  {"name":"eA=="}
            balsa.v1.KVService/Execute  {"history":{"key":"aw=="}}
            grpc.reflection.v1.ServerReflection/ServerReflectionInfo  {"listServices":""}
            POST /v3/{+path}  {"key":"aw==","range_end":"bA=="}
            POST /v3beta/{+path}  {"key":"eA==","value":"eA=="}
            POST /kv/write  {"key":"x","value":"x"}
            POST /kv/read  {"key":"k"}
            POST /write  {"Set":{"key":"x","value":"x"}}
            POST /read  "k"
            POST /consistent_read  "k"
            POST /linearizable_read  "k"
            POST /follower_read  "k"
            POST /storage/search  {"prefix":"aw=="}
            POST /storage/sizes  {"prefixes":["aw=="]}
            """
                    .lines()
                    .map(row -> row.split("  ", 2))
                    .collect(toMap(row -> row[0], row -> row[1]));

    private ExtremeRequests() {}

    static List<Message> plausible(MethodDescriptor method) throws InvalidProtocolBufferException {
        var name = method.getService().getFullName() + "/" + method.getName();
        var requests = new ArrayList<Message>();
        for (var json : PLAUSIBLE.getOrDefault(name, "{}").split("  ", -1)) {
            var request = DynamicMessage.newBuilder(method.getInputType());
            JsonFormat.parser().merge(json, request);
            requests.add(request.build());
        }
        return requests;
    }

    /// Each supplier returns other bytes every time, which no cache could share.
    static List<Supplier<Message>> of(Message plausible) {
        var all = variations(plausible, 0);
        all.add(() -> {
            var field = UnknownFieldSet.Field.newBuilder().addLengthDelimited(large()).build();
            var unknown = UnknownFieldSet.newBuilder().addField(999, field).build();
            return plausible.toBuilder().setUnknownFields(unknown).build();
        });
        return all;
    }

    private static List<Supplier<Message>> variations(Message message, int depth) {
        var all = new ArrayList<Supplier<Message>>();
        for (var field : message.getDescriptorForType().getFields()) {
            for (var value : values(message, field, depth)) {
                all.add(() -> {
                    var changed = message.toBuilder();
                    var extreme = value.get();
                    return changed.setField(field, field.isRepeated() ? list(extreme) : extreme)
                            .build();
                });
            }
        }
        return all;
    }

    private static List<?> list(Object value) {
        return value instanceof List<?> list ? list : List.of(value);
    }

    private static List<Supplier<?>> values(Message message, FieldDescriptor field, int depth) {
        var values = new ArrayList<Supplier<?>>();
        var usual = usual(message, field);
        switch (field.getJavaType()) {
            case BYTE_STRING -> values.add(ExtremeRequests::large);
            case STRING -> values.add(() -> large().toStringUtf8());
            case LONG -> values.add(() -> 100_000L);
            case INT -> values.add(() -> Integer.MAX_VALUE);
            case BOOLEAN -> values.add(() -> true);
            case ENUM -> values.add(() -> field.getEnumType().getValues().getLast());
            case MESSAGE -> {
                for (var inner : depth < 2 ? usual : List.of()) {
                    values.addAll(variations((Message) inner, depth + 1));
                }
                if (depth == 0) {
                    values.add(() -> nested(message, field));
                }
            }
            case FLOAT, DOUBLE -> {}
        }
        if (field.isRepeated()) {
            for (var each : usual) {
                var size = each instanceof Message inner ? inner.getSerializedSize() : 0;
                values.add(() -> Collections.nCopies(127, each));
                values.add(() -> Collections.nCopies(FIELDS_MAX / (1 + size), each));
            }
        }
        return values;
    }

    /// The values that a field has, or else one that is empty.
    private static List<?> usual(Message message, FieldDescriptor field) {
        if (!field.isRepeated() || message.getRepeatedFieldCount(field) > 0) {
            return list(message.getField(field));
        }
        return List.of(
                switch (field.getJavaType()) {
                    case MESSAGE -> DynamicMessage.getDefaultInstance(field.getMessageType());
                    case ENUM -> field.getEnumType().getValues().getFirst();
                    case BYTE_STRING -> ByteString.EMPTY;
                    case STRING -> "";
                    case INT -> 1;
                    default -> 1L;
                });
    }

    /// A value for `field` that contains `outer` again and again, if its schema allows that.
    private static Message nested(Message outer, FieldDescriptor field) {
        Message value = DynamicMessage.getDefaultInstance(field.getMessageType());
        for (var back : field.getMessageType().getFields()) {
            if (back.getJavaType() == FieldDescriptor.JavaType.MESSAGE
                    && back.getMessageType().equals(outer.getDescriptorForType())) {
                for (var level = 0; level < 45; level++) {
                    var inner = outer.toBuilder().setField(field, List.of(value)).build();
                    value = value.toBuilder().setField(back, inner).build();
                }
            }
        }
        return value;
    }

    private static ByteString large() {
        var start = "x" + UNIQUE.incrementAndGet();
        return ByteString.copyFrom(start + "x".repeat(LARGE_BYTES), ISO_8859_1);
    }

    /// An HTTP request without its credentials.
    ///
    /// @param target a method and a path
    record Http(String target, String headers, String body) {
        byte[] encode(String token) {
            var authorization = token.isEmpty() ? "" : "Authorization: " + token + "\r\n";
            return "%s HTTP/1.1\r\nHost: 127.0.0.1\r\n%s%sContent-Length: %d\r\n\r\n%s"
                    .formatted(target, authorization, headers, body.length(), body)
                    .getBytes(ISO_8859_1);
        }
    }

    static Http plausible(String route) {
        var key = route.startsWith("GET") ? "k" : "x";
        var target =
                route.replace("{key}", key)
                        .replace("v3/{+path}", "v3/kv/range")
                        .replace("{+path}", "kv/put")
                        .replace("{+file}", "main.js")
                        .replace("{check}", "serializable_read");
        return new Http(target, "", PLAUSIBLE.getOrDefault(route, "{}"));
    }

    static List<Supplier<Http>> of(Http plausible) {
        var target = plausible.target;
        var body = plausible.body;
        Supplier<String> large = () -> large().toStringUtf8();
        return List.of(
                () -> new Http(target + "?" + large.get().substring(0, 15_000), "", body),
                () -> new Http(target + "/" + large.get().substring(0, 15_000), "", body),
                () -> new Http(target, unique(95, "%s: x\r\n", ""), body),
                () -> new Http(target, "", large.get()),
                () ->
                        new Http(
                                target,
                                "",
                                body.replaceFirst("\"(x|k|..==)\"", '"' + large.get() + '"')),
                () ->
                        new Http(
                                target,
                                "",
                                body.replace("\"aw==\"]", "\"aw==\",".repeat(150_000) + "\"\"]")),
                () -> new Http(target, "", "{" + unique(100_000, "\"%s\":1", ",") + "}"),
                () -> new Http(target, "", "{" + unique(30, "\"%49000s\":1", ",") + "}"),
                () -> new Http(target, "", "[" + "{},".repeat(LARGE_BYTES / 3) + "{}]"),
                () -> new Http(target, "", "[".repeat(LARGE_BYTES)),
                () -> new Http(target, "", "{\"key\":" + "9".repeat(LARGE_BYTES) + "}"),
                () -> new Http(target, "", unique(100_000, "%s=1", "\n")),
                () -> new Http(target, "", body.repeat(LARGE_BYTES / body.length())));
    }

    private static String unique(int count, String format, String separator) {
        return IntStream.range(0, count)
                .mapToObj(_ -> Long.toString(UNIQUE.incrementAndGet(), Character.MAX_RADIX))
                .map(name ->
                        format.contains("%s") ? format.replace("%s", name) : format.formatted(name))
                .collect(joining(separator));
    }
}

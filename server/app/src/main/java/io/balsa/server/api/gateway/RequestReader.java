package io.balsa.server.api.gateway;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.joining;

import com.google.protobuf.ByteString;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.EnumDescriptor;
import com.google.protobuf.Descriptors.EnumValueDescriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import com.google.protobuf.UnsafeByteOperations;

import io.balsa.server.api.binding.Json;
import io.balsa.server.port.http.BadRequest;

import org.jspecify.annotations.Nullable;

import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.ObjectReadContext;
import tools.jackson.core.StreamReadFeature;
import tools.jackson.core.json.JsonFactory;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;

/// Reads protobuf messages from JSON, and reports the position of errors.
///
/// Like etcd, it accepts field names as in the .proto files or in camel case, numbers as strings,
/// and enums by name or number. It ignores unknown fields, and takes the last of duplicate ones.
/// Protobuf's own `JsonFormat` also accepts invalid JSON, and does not say which field is wrong.
final class RequestReader {
    /// The maximum number of tokens in a request; a transaction with 10,000 operations has fewer.
    /// Many empty messages would take much more memory than their JSON.
    private static final int TOKENS_MAX = 200_000;

    private static final int FIELD_BYTES = 128;

    private static final JsonFactory JSON =
            Json.parsers(TOKENS_MAX)
                    .rebuild()
                    .disable(StreamReadFeature.STRICT_DUPLICATE_DETECTION)
                    .build();

    private final JsonParser json;

    private RequestReader(JsonParser json) {
        this.json = json;
    }

    /// About how much memory the messages in a body take, without their strings.
    static long fieldBytes(ByteBuffer body) {
        var fields = 0;
        for (var i = body.position(); i < body.limit() && fields < TOKENS_MAX; i++) {
            fields += body.get(i) == '{' || body.get(i) == ',' ? 1 : 0;
        }
        return (long) FIELD_BYTES * fields;
    }

    /// The messages in a body, one after the other.
    ///
    /// @param onlyFirst whether to ignore all that follows the first
    static List<Message> read(ByteBuffer body, Message prototype, boolean onlyFirst)
            throws BadRequest {
        var messages = new ArrayList<Message>();
        try (var json = JSON.createParser(ObjectReadContext.empty(), Json.reader(body))) {
            var reader = new RequestReader(json);
            while ((messages.isEmpty() || !onlyFirst) && json.nextToken() != null) {
                var message = prototype.newBuilderForType();
                if (json.currentToken() != JsonToken.VALUE_NULL) {
                    reader.fill(message);
                }
                messages.add(message.build());
            }
            return messages;
        } catch (JacksonException broken) {
            throw Json.malformed(broken);
        }
    }

    private void fill(Message.Builder message) throws BadRequest {
        if (json.currentToken() != JsonToken.START_OBJECT) {
            throw wrong("an object");
        }
        while (json.nextToken() != JsonToken.END_OBJECT) {
            var field = field(message.getDescriptorForType(), json.currentName());
            json.nextToken();
            if (field == null) {
                json.skipChildren();
            } else if (json.currentToken() != JsonToken.VALUE_NULL) {
                set(message, field);
            }
        }
    }

    private static @Nullable FieldDescriptor field(Descriptor type, String name) {
        var field = type.findFieldByName(name);
        if (field != null) {
            return field;
        }
        for (var other : type.getFields()) {
            if (other.getJsonName().equals(name)) {
                return other;
            }
        }
        return null;
    }

    private void set(Message.Builder message, FieldDescriptor field) throws BadRequest {
        message.clearField(field);
        var choice = field.getContainingOneof();
        if (choice != null && message.hasOneof(choice)) {
            throw wrong(
                    "omitted, because \"%s\" is set"
                            .formatted(message.getOneofFieldDescriptor(choice).getName()));
        }
        if (!field.isRepeated()) {
            if (!isIgnoredName(field)) {
                message.setField(field, value(message, field));
            }
            return;
        }
        if (json.currentToken() != JsonToken.START_ARRAY) {
            throw wrong("an array");
        }
        while (json.nextToken() != JsonToken.END_ARRAY) {
            if (!isIgnoredName(field)) {
                message.addRepeatedField(field, value(message, field));
            }
        }
    }

    /// etcd ignores a name that its enum does not have. In a comparison, that could make a
    /// transaction overwrite what it should have kept.
    private boolean isIgnoredName(FieldDescriptor field) {
        return field.getJavaType() == FieldDescriptor.JavaType.ENUM
                && json.currentToken() == JsonToken.VALUE_STRING
                && field.getEnumType().findValueByName(json.getString()) == null
                && field.getFile().getPackage().matches("etcdserverpb|authpb")
                && !field.getContainingType().getName().equals("Compare");
    }

    private Object value(Message.Builder message, FieldDescriptor field) throws BadRequest {
        return switch (field.getJavaType()) {
            case INT -> (int) integer(Integer.MIN_VALUE, Integer.MAX_VALUE);
            case LONG ->
                    field.getType() == FieldDescriptor.Type.UINT64
                            ? unsigned()
                            : integer(Long.MIN_VALUE, Long.MAX_VALUE);
            case BOOLEAN -> flag();
            case STRING -> string();
            case BYTE_STRING -> bytes();
            case ENUM -> constant(field.getEnumType());
            case MESSAGE -> {
                var value = message.newBuilderForField(field);
                fill(value);
                yield value.build();
            }
            case FLOAT, DOUBLE ->
                    throw new IllegalStateException("etcd has no such field: " + field);
        };
    }

    private long integer(long min, long max) throws BadRequest {
        try {
            var value = Long.parseLong(digits());
            if (value >= min && value <= max) {
                return value;
            }
        } catch (NumberFormatException _) {
            // Not a number, or too many digits.
        }
        throw wrong("an integer from %d to %d".formatted(min, max));
    }

    private long unsigned() throws BadRequest {
        try {
            return Long.parseUnsignedLong(digits());
        } catch (NumberFormatException _) {
            throw wrong("an integer from 0 to " + Long.toUnsignedString(-1));
        }
    }

    /// Many languages cannot represent 64-bit integers as JSON numbers, so strings are accepted
    /// too.
    private String digits() throws BadRequest {
        return json.currentToken() == JsonToken.VALUE_NUMBER_INT
                ? json.getString()
                : text("an integer");
    }

    private boolean flag() throws BadRequest {
        return switch (json.currentToken()) {
            case VALUE_TRUE -> true;
            case VALUE_FALSE -> false;
            default -> throw wrong("true or false");
        };
    }

    private String text(String expected) throws BadRequest {
        if (json.currentToken() != JsonToken.VALUE_STRING) {
            throw wrong(expected);
        }
        return json.getString();
    }

    /// An unpaired surrogate cannot be encoded as UTF-8, and would become a question mark.
    private String string() throws BadRequest {
        var text = text("a string");
        if (!UTF_8.newEncoder().canEncode(text)) {
            throw wrong("valid Unicode");
        }
        return text;
    }

    /// Both alphabets are accepted, and the padding may be missing.
    private ByteString bytes() throws BadRequest {
        var text = text("a string in Base64");
        var isForUrls = text.indexOf('-') >= 0 || text.indexOf('_') >= 0;
        var alphabet = isForUrls ? Base64.getUrlDecoder() : Base64.getDecoder();
        try {
            return UnsafeByteOperations.unsafeWrap(alphabet.decode(text));
        } catch (IllegalArgumentException _) {
            throw wrong("a string in Base64");
        }
    }

    private EnumValueDescriptor constant(EnumDescriptor type) throws BadRequest {
        if (json.currentToken() == JsonToken.VALUE_NUMBER_INT) {
            return type.findValueByNumberCreatingIfUnknown(
                    (int) integer(Integer.MIN_VALUE, Integer.MAX_VALUE));
        }
        var names =
                type.getValues().stream().map(EnumValueDescriptor::getName).collect(joining(", "));
        var known = type.findValueByName(text("one of " + names));
        if (known == null) {
            throw wrong("one of " + names);
        }
        return known;
    }

    /// The error for a value that does not fit its field.
    private BadRequest wrong(String expected) {
        var location = json.currentTokenLocation();
        var name = json.streamReadContext().pathAsPointer().toString();
        return new BadRequest(
                "line %d, column %d: %s must be %s"
                        .formatted(
                                location.getLineNr(),
                                location.getColumnNr(),
                                name.isEmpty() ? "the body" : name,
                                expected));
    }
}
